package lessons

import (
	_ "embed"
	"slices"
	"strings"
	"sync"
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
}

// RouteOf returns the route of a lesson, or the zero Route for an unknown ID.
func RouteOf(id string) Route {
	number, _, _ := strings.Cut(id, "-")
	if !exists(id) {
		return Route{}
	}
	r := routes()[number]
	r.Variants, r.Pair = slices.Clone(r.Variants), slices.Clone(r.Pair)
	return r
}

func exists(id string) bool {
	f, err := texts.Open("en/" + id + ext)
	return err == nil && f.Close() == nil
}

// routes returns the table by the lessons' numbers, such as redis/02.
var routes = sync.OnceValue(func() map[string]Route {
	all := map[string]Route{}
	for line := range strings.Lines(routeTable) {
		if words := strings.Fields(line); len(words) > 3 && words[0] != "#" {
			all[words[0]] = parseRoute(words[1], words[2], words[3:])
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
