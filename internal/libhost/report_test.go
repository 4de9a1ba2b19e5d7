package libhost_test

import (
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/internal/analysis/search"
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/sim/story"
)

// takesInTwoSteps returns a lock that leaves its key for ever if either of its requests fails.
func takesInTwoSteps() *host {
	return &host{ready: "ready 1 try\n", tweak: on("acquire", func(f *fake) {
		f.name = "job"
		f.request([]string{"SET", "lock:job", f.id, "NX"}, func(reply string) {
			if reply != "+OK" {
				f.say("no")
				return
			}
			f.request([]string{"PEXPIRE", "lock:job", f.px()}, func(reply string) {
				f.say(map[bool]string{true: "no", false: "ok"}[reply == ""])
			})
		})
	})}
}

// freesWhileHolding returns a lock whose holder removes its key after a second, with a check of the owner.
func freesWhileHolding() *host {
	return &host{tweak: func(f *fake, line []string) bool {
		if line[0] == "acquire" {
			f.after(time.Second, func() { f.request(f.ifOwner("'del',KEYS[1]"), func(string) {}) })
		}
		return false
	}}
}

func TestShort_libraries(t *testing.T) {
	sweep.Only(t)
	hidesError := withTTL(&host{}, always(20*time.Second)) // its release says "ok" after a lost request
	for name, c := range map[string]struct {
		host  *host
		class story.Class
		says  []string
	}{
		"a pass": {afterOutage(func(f *fake) { f.say("error down") }), story.Restart,
			[]string{
				"there is none. It was judged as a fixed lease", "--renews", "past its lease (unnoticed)",
				"fencing tokens (none seen)", "refuses a late write",
			}},
		"a holder that frees its lock": {freesWhileHolding(), story.Crash, []string{"and goes on working"}},
		"no key shows the owner": {expiryInValue(plainDelete), story.Delay,
			[]string{"B: acquire: granted", "C: acquire: granted"}},
		"two bugs with one name": {takesInTwoSteps(), story.Break, []string{
			"Finding name: no-orphan/break/acquire", "further findings (2 more)",
			"its SET took effect, unanswered",
		}},
		"a slow hand-over":       {hidesError, story.Break, []string{"A slow hand-over", "does not arrive"}},
		"renewals after release": {renewsAfterFailedRelease(), story.Break, []string{"does not arrive", "(pexpire)"}},
		"a late warning": {&host{renews: true, saysLost: true, every: 12 * time.Second}, story.Crash,
			[]string{"at 12"}},
		"no warning": {&host{renews: true}, story.Wipe, []string{"Send `lost`", "(pexpire) lock:job owner1 → 0"}},
	} {
		t.Run(name, func(t *testing.T) {
			const rows = 19
			r := mustSearch(t, mustOpen(t, c.host), search.Options{
				AfterCore: 1, FinishCore: true, Only: []story.Class{c.class},
			})
			en, zh := r.Short(i18n.English, 80, rows), r.Short(i18n.Chinese, 80, rows)
			if t.Log("\n" + en); max(search.Rows(en, 80), search.Rows(zh, 80)) > rows {
				t.Errorf("too long:\n%s", zh)
			}
			for _, want := range c.says {
				if !strings.Contains(strings.Join(strings.Fields(en), " "), want) {
					t.Errorf("the report lacks %q", want)
				}
			}
		})
	}
}

func TestText_twoBugsWithOneName(t *testing.T) {
	sweep.Only(t)
	opts := search.Options{AfterCore: 1, FinishCore: true, Only: []story.Class{story.Break}}
	text := mustSearch(t, mustOpen(t, takesInTwoSteps()), opts).Text(i18n.English)
	for _, bug := range []string{"its SET took effect, unanswered", "PEXPIRE is lost"} {
		if !strings.Contains(text, bug) {
			t.Errorf("the report lacks %q:\n%s", bug, text)
		}
	}
}
