package whatif

import (
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func join(en, zh string, parts ...i18n.Text) i18n.Text { return i18n.Join(i18n.New(en, zh), parts...) }

// rule quotes what an invariant demands, in the words of the lessons.
func rule(invariant string) i18n.Text {
	return i18n.Sprintf(`"%v"`, "“%v”", i18n.Of(func(lang i18n.Lang) string { return syllabus.Rule(invariant, lang) }))
}

// instant writes a duration for a fault or a parameter.
func instant(d time.Duration) string { return trace.Instant(int64(d)) }

func timeValue(d time.Duration) *script.Value { return &script.Value{Text: instant(d)} }
