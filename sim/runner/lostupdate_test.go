package runner

import (
	"strings"
	"testing"
)

// TestAnOverwrittenValueIsALostUpdate whatever keeps the resource, and whether or
// not a file that calls its violation harmless has asked for the check.
func TestAnOverwrittenValueIsALostUpdate(t *testing.T) {
	for name, variant := range map[string]string{
		"a service":           "expect violation no-lost-update",
		"a key of etcd":       "kind=etcd resource=etcd expect violation no-lost-update",
		"a row of a database": "kind=sqlite resource=unversioned expect violation no-lost-update",
		"with other checks":   "expect harmless-violation mutual-exclusion\ncheck mutual-exclusion",
	} {
		t.Run(name, func(t *testing.T) {
			sc := parse(t, `title test
store redis etcd sqlite
lock lock:x
resource s=5
client A: read s; work 100ms; write s=4
client B: read s; work 200ms; write s=3; write s=2
expect B.write = ok
variant v `+variant+"\n")
			r, err := Settings{Scenario: sc, Variant: "v"}.Run(t.Context())
			if err != nil {
				t.Fatal(err)
			}
			found := 0
			for _, v := range r.Trace.Violations() {
				if v.Invariant == "no-lost-update" {
					found++
					if want := "B made s 3 out of 5, and overwrote 4"; v.Reason != want {
						t.Errorf("%q, want %q", v.Reason, want)
					}
				}
			}
			if found != 1 {
				t.Errorf("%d updates were lost, want 1:\n%s", found, strings.Join(Golden(r.Trace), "\n"))
			}
		})
	}
}

// Both clients write in the transaction that holds the lock, so a write lasts only if its release commits.
func TestLostUpdate_rollback(t *testing.T) {
	const (
		afterA = "client A: acquire; change s=-1; work 1s; release\nclient B: at 100ms acquire; change s=-1; release\n"
		// B reads before it has the lock, and so before A's commit.
		stale = "client A: acquire; change s=-1; work 200ms; release\n" +
			"client B: at 100ms read s; acquire; write s=3; work 1s; release\n"
		oversold = "client A: acquire; write s=-1; work 1s; release\n"
	)
	for _, c := range []struct{ name, body, want string }{
		{"committed", afterA, ""},
		{"crash", afterA + "fault crash A at 500ms", ""},
		{"lost connection", afterA + "fault disconnect A at 500ms", ""},
		{"idle timeout", afterA + "param idle-timeout=2s\nfault pause A at 500ms for 5s", ""},
		{"stale and committed", stale, "no-lost-update"},
		{"stale and rolled back", stale + "fault crash B at 500ms", ""},
		{"oversold and committed", oversold, "no-oversell"},
		{"oversold and rolled back", oversold + "fault crash A at 500ms", ""},
	} {
		for _, lock := range []string{"kind=rowlock store=postgres", "kind=rowlock store=mysql", "kind=rowlock/plain store=postgres"} {
			text := "store postgres mysql\ncheck no-lost-update no-oversell\nresource s=5 min=0\n" +
				"param resource=stock-in-lock " + lock + "\n" + c.body + "\n"
			tr := runDefault(t, text, Settings{})
			if got := strings.Join(tr.Broken(), " "); got != c.want {
				t.Errorf("%s, %s: broke %q, want %q:\n%s", c.name, lock, got, c.want, strings.Join(Golden(tr), "\n"))
			}
		}
	}
}
