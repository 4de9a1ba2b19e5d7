package scene

import (
	"github.com/lockstep-sim/lockstep/lessons/engine/view/sentence"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Tag is a word beside a client's bar, at the step that it names.
type Tag struct {
	Step  int             `json:"step"`
	Kind  TagKind         `json:"kind"`
	Label sentence.Phrase `json:"-"`
}

// TagKind says what a tag names.
type TagKind uint8

// The kinds of tags.
const (
	TagEnd       TagKind = iota // the end of a transaction
	TagBegin                    // its beginning
	TagStatement                // a statement of no other kind
	TagLock                     // the lock is taken or released
	TagWrite                    // a statement that changes rows
	TagResult                   // a query whose answer the client keeps, or one that takes a fateful snapshot
	TagMiss                     // a query whose answer leaves out another client's change
	TagFailure                  // a statement that fails
)

// transactions holds the statements and transactions of a run's clients, by lane.
type transactions struct {
	tags        [][]Tag
	open        []Track[bool]   // see [Lane.Transaction]
	uncommitted Track[[]string] // the clients whose open transaction has inserted a like
}

func transactionsOf(x *index, about topic) transactions {
	t := transactions{tags: make([][]Tag, len(x.lanes)), open: make([]Track[bool], len(x.lanes))}
	if about.database != "" {
		t.addOwn(x, about.used)
	} else {
		t.addLikes(x, about)
	}
	return t
}

// isTagged reports whether a tag names the request of e, so that it needs no other sign.
func isTagged(about topic, e *trace.Event) bool {
	if about.database == "" {
		return likeStatement(about, e) != nil
	}
	return e.Op != nil && e.Kind != trace.KindLost && (e.Actor == about.database || e.Peer == about.database)
}
