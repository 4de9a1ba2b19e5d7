package truth

import (
	"fmt"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// The random scenarios have neither offsets nor re-entry, and the lessons only their plainest cases.
func TestSigns_rareRows(t *testing.T) {
	const (
		header = "title T\nstore %s\nlock a\nparam ttl=6s %s\nvariant v\n"
		rivals = "client A: acquire; work 9s; release\nclient B: at 1s acquire timeout=20s; work 1s; release\n"
		nested = "client A: acquire; acquire; acquire; work 9s; release; release; release\n" +
			"client B: at 1s acquire timeout=20s; release\n"
	)
	for name, c := range map[string]struct{ store, params, story string }{
		"behind":       {"sqlite", "kind=sqlite/application-clock", rivals + "fault set-back B by 20s at 500ms"},
		"clientJumps":  {"sqlite", "kind=sqlite/application-clock", rivals + "fault jump B by 30s at 2s"},
		"serverAhead":  {"sqlite", "kind=sqlite/application-clock", rivals + "fault offset sqlite by 20s"},
		"setRight":     {"redis", "kind=redis", rivals + "fault offset B by 3s\nfault set-back B by 3s at 2s"},
		"recordPaused": {"etcd", "kind=etcd/cas", rivals + "fault offset A by 3s\nfault pause A at 1s for 9s"},
		"deadWaiter":   {"redis", "kind=redis/fair", rivals + "fault crash B at 2s"},
		"holdsExpire":  {"redis", "kind=redis/reentrant reentry=on", nested + "fault pause A at 1s for 9s"},
		"holdsInTable": {"sqlite", "kind=sqlite/record reentry=on", nested + "fault crash A at 2s"},
	} {
		t.Run(name, func(t *testing.T) {
			text := fmt.Sprintf(header, c.store, c.params) + c.story
			sc, err := script.Parse(name, []byte(text))
			if err != nil {
				t.Fatal(err)
			}
			result, err := runner.Settings{Scenario: sc, Variant: "v"}.Run(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			r := runOf(t, &catalog.Recording{Trace: result.Trace}, timeline.New(result.Trace))
			if len(r.Scene.Rows) == 0 {
				t.Error("the picture has no row")
			}
			v := evidenceOf(r)
			for _, lie := range append(v.lies(signsOf(r.Scene)), v.wrongGists(r)...) {
				t.Error(lie)
			}
		})
	}
}
