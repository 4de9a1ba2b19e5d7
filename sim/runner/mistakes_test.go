package runner

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"testing"
)

func TestWrongChoicesAreExplained(t *testing.T) {
	sc := parse(t, twoVariants)
	for _, tc := range []struct {
		variant string
		set     map[string]string
		want    string
	}{
		{"x", nil, `has no variant "x"`},
		{"v", map[string]string{"wrok": "1s"}, `did you mean "work"?`},
		{"v", map[string]string{"work": "soon"}, `bad duration "soon"`},
		{"v", map[string]string{"latency": "soon"}, "--set latency=soon: "},
	} {
		err := Settings{Scenario: sc, Variant: tc.variant, Params: tc.set}.CheckFlags()
		var usage *UsageError
		if !errors.As(err, &usage) || !strings.Contains(err.Error(), tc.want) {
			t.Errorf("%v %v: got %v, want %q", tc.variant, tc.set, err, tc.want)
		}
	}
}

func TestAPlaceThatIsNeverReachedIsAnError(t *testing.T) {
	sc := parse(t, head+`
variant v expect no-violation
client A: acquire; release
fault crash A before SETNX
expect A.release = ok
`)
	_, err := Settings{Scenario: sc, Variant: "v"}.Run(t.Context())
	want := `test.scn:8:22: variant v never reaches this place: A does not send SETNX; it sends SET, release.lua: did you mean "SET"?`
	if err == nil || err.Error() != want {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestAFaultOfAStoreThatIsNotThereIsAnError(t *testing.T) {
	for fault, col := range map[string]string{"jump redis by 5s at 1s": "12", "offset redis by 5s": "14", "partition A redis from 1s to 2s": "19"} {
		sc := parse(t, head+`
variant v kind=local-mutex expect no-violation
client A: acquire; work 100ms; release
fault `+fault+`
expect A.release = ok
`)
		_, err := Settings{Scenario: sc, Variant: "v"}.Run(t.Context())
		if want := "test.scn:8:" + col + ": variant v has no redis: its lock does not live in a store"; err == nil || err.Error() != want {
			t.Errorf("%s: got %v, want %s", fault, err, want)
		}
	}
}

func TestWhatALockWithoutAStoreDoesNotHaveIsAnError(t *testing.T) {
	for name, tc := range map[string]struct{ lines, want string }{
		"a time to live": {
			"expect ttl at 10ms = gone",
			"test.scn:8:8: variant v has no time to live: its lock does not live in a store",
		},
		"a time to live in a measure": {
			"measure left = ttl at 10ms - A.acquire.took",
			"test.scn:8:16: variant v has no time to live: its lock does not live in a store",
		},
		"a resource that the store keeps": {
			"resource stock=1\nparam resource=versioned",
			"test.scn:8:10: variant v has no store that keeps stock: its lock does not live in a store",
		},
	} {
		t.Run(name, func(t *testing.T) {
			sc := parse(t, head+`
variant v kind=local-mutex expect no-violation
client A: acquire; work 100ms; release
`+tc.lines+`
expect A.release = ok
`)
			if _, err := (Settings{Scenario: sc, Variant: "v"}).Run(t.Context()); err == nil || err.Error() != tc.want {
				t.Errorf("got %v, want %s", err, tc.want)
			}
		})
	}
}

func TestASessionCannotEndWhereNobodyKeepsSessions(t *testing.T) {
	sc := parse(t, head+`
variant v expect no-violation
client A: acquire; work 100ms; release
fault expire A at 10ms
expect A.release = ok
`)
	_, err := Settings{Scenario: sc, Variant: "v"}.Run(t.Context())
	want := `test.scn:8:7: A cannot suffer the fault "expire": a lock of kind=redis has no session; "remove lock:x from redis at 10ms" takes it away`
	if err == nil || !strings.HasSuffix(err.Error(), want) {
		t.Errorf("got %v, want %s", err, want)
	}
}

func TestAClockDriftsWithinReason(t *testing.T) {
	for rate, want := range map[string]string{
		"0s every 0s":     "",
		"1s every 1s":     "",
		"1001ms every 1s": "test.scn:8:7: a clock cannot gain 1.001s every 1s: at most as much again",
		"1ms every 0s":    "test.scn:8:7: a clock cannot gain 1ms every 0s: at most as much again",
	} {
		for _, actor := range []string{"A", "redis"} {
			sc := parse(t, head+`
variant v expect no-violation
client A: acquire; work 100ms; release
fault drift `+actor+` by `+rate+`
expect A.release = ok
`)
			_, err := Settings{Scenario: sc, Variant: "v"}.Run(t.Context())
			if want == "" && err != nil || want != "" && (err == nil || err.Error() != want) {
				t.Errorf("%s by %s: got %v, want %q", actor, rate, err, want)
			}
		}
	}
}

func TestAStepThatCannotBeDoneIsAnError(t *testing.T) {
	const addStore = `; add a store for the data, as in "store redis postgres"`
	for _, tt := range []struct{ where, step, why string }{
		{"redis", "enter x once", "this store keeps no ledger" + addStore},
		{"redis", "like", "this store keeps no likes" + addStore},
		{"redis", "lock-and-like", "this store keeps no likes" + addStore},
		{"redis", "claim", "this store locks no rows" + addStore},
		{"redis", "take-coupons 1", "this store locks no rows" + addStore},
		{"redis", "buy s", "this store locks no rows" + addStore},
		{"redis", "latch 3", "this kind of lock is no latch"},
		{"redis", "acquire read", "this lock cannot be acquired for reading"},
		{"redis kind=redis/latch", "try", "a latch is set, counted down and waited for, not acquired"},
		{"etcd kind=etcd resource=etcd", "change s=1", "etcd does not add to a key: read and write it"},
		{"sqlite kind=sqlite/insert-only", "clean-up 1m", "this kind of lock has nothing to clean up"},
		{"postgres kind=rowlock", "enter x", "this store keeps no ledger; use kind=postgres, or add another database to the store line"},
		{"postgres kind=rowlock", "buy s", "the resources are not in this store: resource=stock puts them there"},
		{"mysql kind=rowlock", "take-coupons 1", "there are none: the parameter coupons says how many"},
	} {
		store, settings, _ := strings.Cut(tt.where, " ")
		// The second step of the two clients is a mistake of its own, but one only.
		sc := parse(t, "title test\nstore "+store+"\nlock x\nresource s=1\nvariant v "+settings+" expect no-violation\n"+
			"client A[2]: "+tt.step+"; "+tt.step+"\nexpect owner at end = none\n")
		_, err := Settings{Scenario: sc, Variant: "v"}.Run(t.Context())
		verb, _, _ := strings.Cut(tt.step, " ")
		msg := ": variant v cannot " + verb + ": " + tt.why
		want := "test.scn:6:14" + msg + "\ntest.scn:6:" + strconv.Itoa(16+len(tt.step)) + msg
		if err == nil || err.Error() != want {
			t.Errorf("%s on %s: got %v, want %s", tt.step, tt.where, err, want)
		}
	}
}

func TestAFaultThatANodeCannotSufferIsAnError(t *testing.T) {
	const rest = "\nlock x\nvariant v kind=%s expect no-violation\nclient A: acquire; release\nexpect A.acquire = ok\n"
	for _, tt := range []struct{ store, kind, faults, want string }{
		{"postgres", "rowlock", "fault kill postgres at 1ms",
			`test.scn:7:7: postgres cannot suffer the fault "kill", only: block, drift, jump, offset, partition, pause, set-back`},
		{"postgres", "sessionlock", "fault expire A at 1ms",
			`test.scn:7:7: A cannot suffer the fault "expire": a lock of kind=sessionlock lasts as long as its connection; "disconnect A at 1ms" ends that`},
		{"zookeeper", "zookeeper servers=3", "fault pause zk1 at 1ms for 1s",
			`test.scn:7:7: zk1 cannot suffer the fault "pause", only: block, jump, kill, offset, partition, remove, restart, set-back`},
		{"sqlite", "sqlite", "fault kill sqlite at 1ms\nfault restart sqlite at 2ms from snapshot\nfault restart sqlite at 3ms from empty",
			"test.scn:8:7: a database starts from its log, not from \"snapshot\"\n" +
				"test.scn:9:7: a database starts from its log, not from \"empty\""},
	} {
		sc := parse(t, "title test\nstore "+tt.store+fmt.Sprintf(rest, tt.kind)+tt.faults+"\n")
		if _, err := (Settings{Scenario: sc, Variant: "v"}).Run(t.Context()); err == nil || err.Error() != tt.want {
			t.Errorf("%s: got %v, want %s", tt.faults, err, tt.want)
		}
	}
}
