package scene

import (
	"github.com/lockstep-sim/lockstep/internal/model/sentence"
)

// Tag is a word beside a client's bar, at the step that it names.
type Tag struct {
	Step  int             `json:"step"`
	Kind  TagKind         `json:"kind"`
	Label sentence.Phrase `json:"-"`
}

// TagKind says where a tag goes. Where tags collide, the lower kind wins.
type TagKind uint8

// The kinds of tags.
const (
	TagEnd       TagKind = iota // below the bar: the end of a transaction
	TagBegin                    // below the bar: its beginning
	TagStatement                // below the bar
	TagLock                     // above the bar: the lock is taken or released
)
