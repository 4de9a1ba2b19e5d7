package lessons

import (
	_ "embed"
	"math"
	"slices"
	"strings"
	"sync"

	"github.com/lockstep-sim/lockstep/internal/base/lessonid"
)

//go:embed routes.txt
var routeTable string

// Route is the way through a lesson, and what its screens emphasise.
type Route struct {
	Variants []string // those that make the lesson's point, in order
	Pair     []string // the two that the ending compares; nil means the first wrong one and the last
	// Headline and Ending name a kind, optionally with a client or a resource: "wait:B".
	// An empty Ending asks the headline's question.
	Headline, Ending string
	Messages         bool // the order of commands is the point
	// BreakAt is always empty: moves have replaced the invitation to break the last variant from this mark.
	BreakAt string
}

// RouteOf returns the route of a lesson, or the zero Route for an unknown ID.
func RouteOf(id string) Route {
	r := listingOf(id).route
	r.Variants, r.Pair = slices.Clone(r.Variants), slices.Clone(r.Pair)
	return r
}

func exists(id string) bool {
	f, err := texts.Open("en/" + id + ext)
	return err == nil && f.Close() == nil
}

// listing is a line of routes.txt.
type listing struct {
	line  int
	level Stage
	route Route
}

// listingOf returns a lesson's line. A lesson without one comes after all others.
func listingOf(id string) listing {
	if r, ok := listings()[lessonid.Short(id)]; ok && exists(id) {
		return r
	}
	return listing{line: math.MaxInt}
}

// listings returns the table by the lessons' numbers, such as redis/02.
var listings = sync.OnceValue(func() map[string]listing {
	all := map[string]listing{}
	for i, line := range strings.Split(routeTable, "\n") {
		if words := strings.Fields(line); len(words) > 4 && words[0] != "#" {
			all[words[0]] = listing{i, Stage(words[1]), parseRoute(words[2], words[3], words[4:])}
		}
	}
	return all
})

func parseRoute(headline, ending string, words []string) Route {
	r := Route{Headline: headline, Ending: strings.TrimPrefix(ending, "-")}
	for _, word := range words {
		switch name := strings.Trim(word, "[]"); {
		case word == "+messages":
			r.Messages = true
		case name != word:
			r.Variants, r.Pair = append(r.Variants, name), append(r.Pair, name)
		default:
			r.Variants = append(r.Variants, name)
		}
	}
	return r
}
