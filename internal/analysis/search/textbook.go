package search

import "strings"

// omissions is what a textbook lock leaves out, as far as a search can notice. Each entry
// must be admitted in the lock's package comment.
type omissions struct {
	polls   bool    // a waiter may have to poll for a hand-over
	limits  []Limit // that the production lock avoids in some stories
	without string  // a workload that the lock is known to fail
}

// textbooks lists the omissions by production lock. They hold for the wrong copies too. Without
// recovery from errors, an outage lasts longer.
var textbooks = map[string]omissions{
	"redis":     {polls: true, limits: []Limit{Outage}},
	"sqlite":    {polls: true, limits: []Limit{Outage}},
	"postgres":  {polls: true, limits: []Limit{Outage}},
	"rowlock":   {limits: []Limit{Revoked, Outage}},
	"zookeeper": {without: "old-queue", limits: []Limit{Outage}},
	"etcd":      {limits: []Limit{LostLease}},
	"consul":    {polls: true},
}

// fromTextbook reports whether kind is a textbook lock or one of its wrong copies.
func fromTextbook(kind string) bool { return strings.Contains(kind, "/textbook") }

// omissions returns the zero value unless the subject is a textbook lock.
func (s Subject) omissions() omissions {
	if kind := s.kind(); s.Own == "" && fromTextbook(kind) {
		return textbooks[ReferenceOf(kind)]
	}
	return omissions{}
}
