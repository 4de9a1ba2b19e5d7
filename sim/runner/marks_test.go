package runner

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/sim/script"
)

func TestAMarkIsOfTheStepThatItNames(t *testing.T) {
	r := mustRun(t, `
variant v expect no-violation
client A: acquire; release
mark granted at 2ms on A acquire
mark asked at 1ms on redis SET
expect A.release = ok
`)
	for i, want := range []string{"SET lock:x", "acquire: granted"} {
		m := r.Trace.Marks()[i]
		if e := r.Trace.Event(m.Step); !strings.HasPrefix(e.Text, want) {
			t.Errorf("mark %s is at %q, want %q", m.Name, e.Text, want)
		}
	}
}

func TestRun_strayMarks(t *testing.T) {
	for mark, want := range map[string]string{
		"mark asked at 1ms on redis GET": `8:22: move this mark: variant v has no step with "GET" of redis at 1ms; ` +
			"there are: redis SET lock:x A#1 NX PX 1000",
		"mark late at 1h": "8:14: move this mark: variant v never reaches 1h: everything has come to rest at 4ms",
	} {
		sc := parse(t, head+"\nvariant v expect no-violation\nclient A: acquire; release\n"+mark+"\nexpect A.release = ok\n")
		r, err := Run(t.Context(), sc, "v", Options{})
		if err != nil {
			t.Fatal(err)
		}
		if !r.OK() || len(r.StrayMarks) != 1 || r.StrayMarks.Error() != "test.scn:"+want {
			t.Errorf("OK = %v, stray marks:\n%v\nwant\n%s", r.OK(), r.StrayMarks, want)
		}
		r, err = Run(t.Context(), sc, "v", Options{Set: map[string]string{"ttl": "2s"}})
		if err != nil || len(r.StrayMarks) > 0 {
			t.Errorf("with other parameters a run may take another course: %v, %v", r, err)
		}
	}
}

func TestRun_reportsAllUnreachedPlaces(t *testing.T) {
	sc := parse(t, head+`
variant v expect no-violation
client A: acquire; release
fault crash A before GET
fault pause A after PTTL for 1s
expect ttl at 1h = gone
expect A.release = ok
`)
	_, err := Run(t.Context(), sc, "v", Options{})
	if errs, ok := err.(script.Errors); !ok || len(errs) != 3 {
		t.Errorf("got %v, want script.Errors with three mistakes", err)
	}
}
