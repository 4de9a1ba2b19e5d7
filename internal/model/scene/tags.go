package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// Tag is a word beside a client's bar, at the step that it names.
type Tag struct {
	Step int       `json:"step"`
	Kind TagKind   `json:"kind"`
	Text i18n.Text `json:"text"`
}

// TagKind says where a tag goes. Where tags collide, the lower kind wins.
type TagKind uint8

// The kinds of tags.
const (
	TagEnd       TagKind = iota // below the bar: the end of a transaction
	TagBegin                    // below the bar: its beginning
	TagStatement                // below the bar
	TagLock                     // above the bar: the lock is taken or released
	TagRenewal                  // above the bar, with a sign on the lock's line
)

// tagsOf returns [Lane.Tags]: the statements of a like, and the renewals.
func tagsOf(lane int, likes transactions, incidents []Incident) []Tag {
	tags := slices.Clone(likes.tags[lane])
	for _, in := range incidents {
		if in.Lane == lane && in.Kind == IncidentRenewal {
			tags = append(tags, Tag{in.Step, TagRenewal, renewsLabel})
		}
	}
	slices.SortStableFunc(tags, func(a, b Tag) int { return a.Step - b.Step })
	return tags
}
