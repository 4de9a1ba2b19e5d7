package scene_test

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/model/route"
)

func TestZDump(t *testing.T) {
	if os.Getenv("OUT") == "" {
		t.Skip()
	}
	lib := library.New(nil)
	f, _ := os.Create(os.Getenv("OUT"))
	for _, c := range lib.Chapters(i18n.English) {
		for _, l := range c.Lessons {
			for _, n := range route.Of(l) {
				rec, _ := lib.Open(t.Context(), l.ID, n)
				p := playRecording(t, l.Variants[0], rec)
				st := map[int]string{}
				for _, s := range p.Run.Stops {
					if !s.Aside {
						st[s.Step] = "*" + strings.Join(s.Marks, ",")
					}
				}
				for i, s := range p.Run.Steps {
					if i == 0 {
						continue
					}
					e := rec.Trace.Event(s.Event)
					o := e.Request()
					fmt.Fprintf(f, "%s %s %g %s %s %s>%s %s/%s/%s %s %s [%s] %.60s =%.30s\n", strings.ReplaceAll(strings.Split(l.ID, "-")[0], "/", ""), n, s.At, st[i], e.Kind, e.Actor, e.Peer, o.Purpose, o.Object, o.Detail, e.Effect, e.Outcome, e.Fact.ID(), e.Text, e.Reply)
				}
			}
		}
	}
}
