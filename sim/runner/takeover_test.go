package runner

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/internal/dev/homegrown"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// killedAfterGrant kills the store at 90 ms, soon after A's grant. B asks after the takeover.
const killedAfterGrant = `store %s
check mutual-exclusion
param takeover=2s ttl=15s quorum-lag=10ms %s
until 6s
client A: try; work 5s
client B: at 3s try; work 1s
fault kill %[1]s at 90ms
`

// factAt returns the first event with a fact, and fails the test if there is none.
func factAt(t *testing.T, tr *trace.Trace, id string) *trace.Event {
	t.Helper()
	for step := 1; step <= tr.Len(); step++ {
		if e := tr.Event(step); e.Fact.ID() == id {
			return e
		}
	}
	t.Fatalf("the run has no %q", id)
	return nil
}

func TestTakeover_whatTheSuccessorKnows(t *testing.T) {
	for _, c := range []struct {
		store, params, fact string
		owner, b            string // after the takeover, and B's outcome
		twoHolders          bool
	}{
		{"etcd", "kind=etcd/plain", "new-leader-leases", "A", "not-acquired", false},
		{"etcd", "kind=etcd", "new-leader-leases", "A", "not-acquired", false},
		{"consul", "kind=consul/plain", "new-leader-sessions", "A", "not-acquired", false},
		{"consul", "kind=consul", "new-leader-sessions", "A", "not-acquired", false},
		{"postgres", "kind=postgres/plain", "standby-promoted-behind", "", "granted as B#1, token 1", true},
		{"postgres", "kind=postgres", "standby-promoted-behind", "", "granted as B#1, token 1", true},
		{"postgres", "kind=postgres/plain lag=80ms", "standby-promoted", "A", "not-acquired", false},
		{"postgres", "kind=postgres lag=0s", "standby-promoted", "A", "not-acquired", false},
		{"postgres", "kind=rowlock/plain", "standby-promoted", "", "granted", false},
		{"postgres", "kind=rowlock lag=0s", "standby-promoted", "", "granted", false},
	} {
		t.Run(c.params, func(t *testing.T) {
			text := fmt.Sprintf(killedAfterGrant, c.store, c.params)
			tr := runDefault(t, text, Settings{})
			e := factAt(t, tr, c.fact)
			if owner := tr.At(e.Step).Truth[tr.Header().Lock].Owner; owner != c.owner || e.At != int64(2090*time.Millisecond) {
				t.Errorf("at %s the successor's owner is %q, want %q at 2.09s", trace.Instant(e.At), owner, c.owner)
			}
			if got := ends(t, text, "B")[0]; !strings.Contains(got, "try: "+c.b) {
				t.Errorf("B ends with %q, want %q", got, c.b)
			}
			if got := slices.Contains(tr.Broken(), "mutual-exclusion"); got != c.twoHolders {
				t.Errorf("two holders is %v, want %v", got, c.twoHolders)
			}
		})
	}
}

// A's TTL runs out during the election, but only a leader can end a lease or a session.
func TestTakeover_countdownStartsAgain(t *testing.T) {
	const story = "store %s\nparam kind=%[1]s/plain takeover=30s ttl=10s\nuntil 60s\n" +
		"client A: try; crash\nfault kill %[1]s at 1s\n"
	for _, c := range []struct {
		store, fact string
		at          time.Duration
	}{
		{"etcd", "leases-expire", (31 + 10 + 1) * time.Second},
		{"consul", "invalidates-delay", (31 + 2*10) * time.Second},
	} {
		e := factAt(t, runDefault(t, fmt.Sprintf(story, c.store), Settings{}), c.fact)
		if e.At != int64(c.at) {
			t.Errorf("%s frees the lock at %s, want %v", c.store, trace.Instant(e.At), c.at)
		}
	}
}

func TestTakeover_lockDelayGoesOn(t *testing.T) {
	const story = `store consul
param kind=consul takeover=2s lock-delay=15s
until 20s
client A: try; crash
client B: at 15s try
client C: at 17s try
fault expire A at 1s
fault kill consul at 2s
`
	for client, want := range map[string]string{"B": "not-acquired", "C": "granted"} {
		if got := ends(t, story, client)[0]; !strings.Contains(got, want) {
			t.Errorf("%s ends with %q, want %s", client, got, want)
		}
	}
}

func TestTakeover_requestsDuringTheElection(t *testing.T) {
	const story = "store %s\nparam kind=%[1]s/plain ttl=30s takeover=%s\nuntil 40s\n" +
		"client A: at %s try\nfault kill %[1]s at 0s\n"
	for _, c := range []struct{ store, takeover, at, want string }{
		{"etcd", "2s", "500ms", "7.502s try: not-acquired"}, // forwarded to the dead leader
		{"etcd", "2s", "1500ms", "2.005s try: granted"},
		{"etcd", "20s", "2s", "9.002s try: not-acquired"},
		{"consul", "11s", "4s", "4.002s try: not-acquired"},
		{"consul", "11s", "6s", "11.005s try: granted"},
		{"consul", "20s", "6s", "13.002s try: not-acquired"},
	} {
		if got := ends(t, fmt.Sprintf(story, c.store, c.takeover, c.at), "A")[0]; !strings.HasPrefix(got, c.want) {
			t.Errorf("%s, takeover of %s, request at %s: %q, want %q", c.store, c.takeover, c.at, got, c.want)
		}
	}
}

// A's request for the lock reaches the leader at 203 ms, and its copy reaches the followers at 303 ms.
func TestTakeover_writeUnderWay(t *testing.T) {
	const story = "store %s\nparam kind=%[1]s/plain takeover=2s quorum-lag=100ms\nuntil 2500ms\n" +
		"client A: try; work 9s\nfault kill %[1]s at %s\n"
	for _, store := range []string{"etcd", "consul"} {
		for kill, want := range map[string]string{"300ms": "", "310ms": "A"} {
			tr := runDefault(t, fmt.Sprintf(story, store, kill), Settings{})
			if got := tr.At(tr.Len()).Truth[tr.Header().Lock].Owner; got != want {
				t.Errorf("%s is killed at %s: the owner is %q, want %q", store, kill, got, want)
			}
		}
	}
}

func TestTakeover_waiterGetsItsTurn(t *testing.T) {
	const story = "store %s\nparam kind=%s takeover=2s\nuntil 20s\n" +
		"client A: acquire; work 8s; release\nclient B: at 100ms acquire; release\nfault kill %[1]s at 1s\n"
	for _, kind := range []string{"etcd", "etcd/plain", "consul"} {
		store, _, _ := strings.Cut(kind, "/")
		if got := ends(t, fmt.Sprintf(story, store, kind), "B")[0]; !strings.HasPrefix(got, "8.0") || !strings.Contains(got, "granted") {
			t.Errorf("%s: B ends with %q, want a grant just after 8s", kind, got)
		}
	}
}

func TestTakeover_refused(t *testing.T) {
	const onEtcd = "store etcd\nparam kind=etcd takeover=2s\nclient A: try; release\nfault kill etcd at 1s\n"
	for text, want := range map[string]string{
		onEtcd + "fault restart etcd at 2s from log\n":                                   "serves by itself",
		onEtcd + "fault kill etcd at 9s\n":                                               "only once",
		onEtcd + "fault pause etcd at 9s for 1s\n":                                       "several servers",
		onEtcd + "fault expire A at 2s\n":                                                "during its takeover",
		"store mysql\nparam kind=rowlock takeover=2s\nclient A: try\n":                   "not on mysql",
		"store postgres\nparam takeover=2s\nclient A: SELECT 1\n":                        "your own SQL",
		"store postgres\nparam kind=rowlock pooler=on takeover=2s\nclient A: try\n":      "pooler=on",
		"store postgres\nparam kind=rowlock\nclient A: try\nfault kill postgres at 1s\n": "cannot suffer",
		"store postgres\nparam kind=rowlock takeover=2s resource=stock\nresource n=5\nuntil 5s\n" +
			"client A: write n=4\nfault kill postgres at 50ms\n": "cannot take back",
	} {
		_, err := Settings{Scenario: parse(t, text)}.Run(t.Context())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v, want %q", text, err, want)
		}
	}
}

func TestTakeover_refusedForOwnLock(t *testing.T) {
	sc := parse(t, "store etcd\nparam kind=own takeover=2s\nclient A: try")
	_, err := Settings{Scenario: sc, Lock: homegrown.Lock("etcd", "")}.Run(t.Context())
	if err == nil || !strings.Contains(err.Error(), "not for your own lock") {
		t.Errorf("the error is %v, want a refusal", err)
	}
}

func TestTakeover_tooLong(t *testing.T) {
	for _, store := range []string{"postgres", "etcd", "consul"} {
		sc := parse(t, fmt.Sprintf("store %[1]s\nparam takeover=25h\nclient A: acquire; work 1s; release\nfault kill %[1]s at 100ms\n", store))
		_, err := Settings{Scenario: sc, Limits: kernel.Limits{Time: time.Hour}}.Run(t.Context())
		if err == nil || !strings.Contains(err.Error(), "takeover=25h is too long") || strings.Contains(err.Error(), "release") {
			t.Errorf("%s: %v", store, err)
		}
	}
}

func TestRun_endlessAfterAFailedRelease(t *testing.T) {
	sc := parse(t, "store postgres\nclient A: acquire; work 1s; release\nfault kill postgres at 100ms\nfault restart postgres at 23h from log\n")
	_, err := Settings{Scenario: sc, Limits: kernel.Limits{Time: time.Hour}}.Run(t.Context())
	if err == nil || strings.Contains(err.Error(), `add "release"`) {
		t.Errorf("got %v, want a limit without advice to release", err)
	}
}

func TestConsul_lockDelayFollowsTheTTL(t *testing.T) {
	for _, c := range []struct{ params, option, want, param string }{
		{"ttl=10s", "", "15s", "15s"},
		{"", "", "30s", "30s"},
		{"ttl=60s", "", "60s", "60s"},
		{"ttl=5m", "", "60s", "60s"},
		{"ttl=10s", "ttl=40s", "40s", "15s"},
		{"ttl=60s lock-delay=15s", "", "15s", "15s"},
		{"ttl=60s kind=consul/stuck-index", "", "15s", "15s"},
	} {
		sc := parse(t, "store consul\nparam latency=1ms "+c.params+"\nclient A: acquire "+c.option+"; release\n")
		r, err := Settings{Scenario: sc}.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		got, param := strings.Join(Golden(r.Trace), "\n"), sc.ParamsOf(&sc.Variants[0])["lock-delay"]
		if !strings.Contains(got, "lock-delay "+c.want) || param != c.param {
			t.Errorf("%+v: $lock-delay is %s, and the run is\n%s", c, param, got)
		}
	}
}

func TestTakeover_consulWithALongTTL(t *testing.T) {
	const text = `store consul
param takeover=15s
check no-lost-lease
client A: acquire; work 50s until-lost; release
fault kill consul at 4s
`
	for lockDelay, lost := range map[string]bool{"": false, "60s": false, "15s": true} {
		s := Settings{Scenario: parse(t, text), Params: map[string]string{"ttl": "60s"}}
		if lockDelay != "" {
			s.Params["lock-delay"] = lockDelay
		}
		if err := s.CheckFlags(); err != nil {
			t.Fatal(err)
		}
		r, err := s.Run(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		if broken := r.Trace.Broken(); (len(broken) > 0) != lost {
			t.Errorf("lock-delay=%q breaks %v", lockDelay, broken)
		}
	}
}
