package apicheck

import (
	"fmt"
	"maps"
	"strings"
)

// Release is the whole API at a released commit.
type Release struct {
	Commit string
	API    API
}

const (
	// heading begins a release's section, and is followed by the commit.
	heading = "# "
	// unlisted describes a symbol that only earlier releases list. Those releases still protect it.
	unlisted = "unlisted"
)

// Section returns the text that appends a release to a history: a heading, and the lines that
// differ from the previous release.
func Section(previous API, next Release) string {
	changes := Additions(previous, next.API)
	for symbol := range previous {
		if !next.API.has(symbol) {
			changes[symbol] = unlisted
		}
	}
	return heading + next.Commit + "\n" + changes.String()
}

// ParseHistory reads the sections that [Section] wrote, and returns the releases, oldest first.
func ParseHistory(text string) ([]Release, error) {
	if !strings.HasPrefix(text, heading) {
		return nil, fmt.Errorf("the first line is not of the form %q", heading+"COMMIT")
	}
	var releases []Release
	api := API{}
	for section := range strings.SplitSeq(text[len(heading):], "\n"+heading) {
		commit, lines, _ := strings.Cut(section, "\n")
		changes, err := Parse(lines)
		if err != nil {
			return nil, fmt.Errorf("release %s: %w", commit, err)
		}
		maps.Copy(api, changes)
		maps.DeleteFunc(api, func(_, description string) bool { return description == unlisted })
		releases = append(releases, Release{strings.TrimSpace(commit), maps.Clone(api)})
	}
	return releases, nil
}

// Breaks returns the messages of [Breaks] for each release, without repeating one. A single merged
// list would not do: a symbol's description, and the names of hidden types, vary between releases.
func (m Module) Breaks(releases []Release) []string {
	var breaks []string
	seen := map[string]bool{}
	for _, r := range releases {
		for _, message := range Breaks(r.API, m.Describe(r.API)) {
			if !seen[message] {
				seen[message] = true
				breaks = append(breaks, message+"\n\tsince:    "+r.Commit)
			}
		}
	}
	return breaks
}
