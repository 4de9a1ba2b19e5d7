package listing

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// anchor identifies the first line of a file that contains a text. A step gets one if the code
// worth showing is not the line that the trace records.
type anchor struct{ file, text string }

// guards holds the line that decides on a write, by the parameter resource. The resources that are
// missing here send requests, whose lines the trace records.
var guards = map[string]anchor{
	"plain":            {"impl/fencing/antipattern/unfenced.go", ") Write("},
	"fenced":           {"impl/fencing/resource.go", "token < seen"},
	"fenced-by-grant":  {"impl/fencing/bygrant.go", ") updateAs("},
	"fenced-by-mark":   {"impl/fencing/bymark.go", ") check("},
	"check-then-write": {"impl/fencing/antipattern/checkthenwrite.go", ") Write("},
}

// nestings holds the function that orders lock and transaction, by the parameter order.
var nestings = map[string]anchor{
	"outside":        {"impl/apps/likes/locked.go", ") LikeLocked("},
	"inside":         {"impl/apps/likes/antipattern/antipattern.go", "func ReleaseInside("},
	"declarative":    {"impl/apps/likes/antipattern/antipattern.go", "func lockAndLike("},
	"early-snapshot": {"impl/apps/likes/antipattern/antipattern.go", "s.Total("},
	"plain-outside":  {"impl/plain/internal/like/like.go", ") Like("},
	"plain-inside":   {"impl/plain/internal/like-unlock-first/like.go", ") Like("},
	"plain-helper":   {"impl/plain/internal/like-helper/like.go", ") insertLocked("},
}

// watchdogLoop is the line in which a plain lock's watchdog waits.
const watchdogLoop = "for sleepUntil("

// Redlock sends its requests through the lock for one server, whose lines the trace records.
const (
	oneServerFile = "impl/redislock/internal/engine/mutex.go"
	redlockFile   = "impl/redislock/redlock_protocol.go"
)

// redlockCalls holds Redlock's line that calls each method of that lock.
var redlockCalls = map[string]string{
	"Grant": "n.Grant(ctx, s)", "Renew": "s, engine.Mutex.Renew)", "Release": "p.ask(ctx, s, engine.Mutex.Release)",
}

// redlockCaller returns the line of Redlock to show in place of the lock for one server, or the zero value.
func (l *Listing) redlockCaller(step int) anchor {
	f, _ := l.At(step)
	if f == nil || f.Path != oneServerFile {
		return anchor{}
	}
	for _, fold := range f.Folds {
		for method, call := range redlockCalls {
			if fold.Has(f.Near) && strings.HasSuffix(fold.Title, method) {
				return anchor{redlockFile, call}
			}
		}
	}
	return anchor{}
}

// findAnchors chooses the code to show for each step that needs an anchor.
func (l *Listing) findAnchors(rec *catalog.Recording, source func(string) (string, error)) {
	if rec.Params == nil {
		return
	}
	found, resource := map[anchor]*File{{}: nil}, cmp.Or(rec.Params["resource"], "plain")
	narration, nests := catalog.TextIn(rec, i18n.English).Narration, false
	namesWatchdog := func(m trace.Mark) bool { return strings.Contains(narration[m.Name].Body, "watchdog") }
	for step := 1; step <= l.tl.Len(); step++ {
		var s anchor
		e := l.tl.Trace.Event(step)
		nests = nests || verbs.Is(e.Act().Verb, verbs.LockAndLike)
		switch {
		case nests:
			s = nestings[cmp.Or(rec.Params["order"], "outside")]
		case e.Write != nil && e.Request().Detail == trace.DetailAdd && resource == "plain":
			// The unguarded write sets a value, which would misexplain a sale.
		case e.Write != nil && e.Source.File == "":
			s = guards[resource]
		case rec.Params["kind"] == "redis/redlock":
			s = l.redlockCaller(step)
		case l.lock != nil && slices.ContainsFunc(l.tl.MarksOn(step), namesWatchdog):
			s = anchor{l.lock.Path, watchdogLoop}
		}
		if _, known := found[s]; !known {
			found[s] = l.read(s.file, source).nearText(s.text)
		}
		if found[s] != nil {
			l.anchors[step] = found[s]
		}
	}
}

// nearText returns a copy of the file positioned at the first line whose code contains text, or nil.
func (f *File) nearText(text string) *File {
	if f == nil {
		return nil
	}
	near := *f
	near.Near = 1 + slices.IndexFunc(f.Lines, func(l Line) bool { return strings.Contains(l.code(), text) })
	if near.Near == 0 {
		return nil
	}
	f.use(near.Near)
	return &near
}
