package runner

import (
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/internal/testbed"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func TestSettingsNotices(t *testing.T) {
	const cut = "request-timeout=3s is cut to 1s, a third of the TTL of 3s, so that a lost request leaves time for another"
	for head, want := range map[string]string{
		"store etcd\nparam lag=1s":                           "2:7: lag=1s is ignored by etcd: it counts only for redis, and with takeover for postgres",
		"store postgres\nparam quorum-lag=1s":                "2:7: quorum-lag=1s is ignored by postgres (lock table): it counts only for zookeeper, and with takeover for etcd, consul",
		"store etcd\nparam sentinels=3\nvariant v":           "2:7: sentinels=3 is ignored by etcd: it counts only for redis",
		"store postgres\nvariant v pool=2":                   "2:11: pool=2 is ignored by postgres (lock table): it counts only for postgres (row locks), mysql (row locks)",
		"variant v kind=etcd lag=1s\nvariant w":              "1:21: lag=1s is ignored by etcd: it counts only for redis, and with takeover for postgres",
		"param lag=1s\nvariant v kind=etcd\nvariant w":       "",
		"store etcd\nparam lag=1s\nclient B: work $lag":      "",
		"param request-timeout=3s ttl=3s":                    "1:7: " + cut,
		"param request-timeout=3s\nclient B: try lease=3s":   "1:7: " + cut,
		"param idle-timeout=3s kind=sessionlock pooler=on":   "1:7: idle-timeout=3s ends only idle transactions with pooler=on, not the pooler's sessions",
		"store etcd\nparam resource=versioned\nresource n=1": `2:7: resource=versioned is a plain key in etcd: add a store for the data, as in "store etcd postgres"`,
		"param request-timeout=3s ttl=9s":                    "",
	} {
		s := Settings{Scenario: parse(t, head+"\nclient A: acquire; release\n")}
		got := ""
		for _, n := range s.Notices() {
			got += strings.TrimPrefix(n.String(), "test.scn:")
		}
		if _, err := s.Run(t.Context()); err != nil || got != want {
			t.Errorf("%q: got %q, %v; want %q", head, got, err, want)
		}
	}
}

func TestSettingsNotices_dataInAnotherStore(t *testing.T) {
	const (
		like = "\nclient A: lock-and-like"
		buy  = "\nparam resource=stock\nresource n=1\nclient A: acquire; buy n; release"
		book = "\nresource n=0\nclient A: book n 1s"
	)
	for _, c := range []struct{ text, want string }{
		{"store redis mysql\nparam isolation=repeatable-read" + like,
			"isolation=repeatable-read is ignored by mysql (lock table), which keeps the data, " +
				"and by redis, which keeps the locks: it counts only for postgres (lock table), your own SQL"},
		{"store redis postgres\nparam isolation=repeatable-read" + like, ""},
		{"store postgres mysql\nparam isolation=repeatable-read" + buy,
			"isolation=repeatable-read counts only for the locks: " +
				"it is ignored by mysql (row locks), which keeps the data"},
		{"store redis mysql\nparam pool=2 index=off" + buy, ""},
		{"store redis mysql\nparam defence=unique" + buy,
			"defence=unique is ignored by mysql (row locks), which keeps the data: " +
				"it counts only for postgres (lock table), mysql (lock table), sqlite"},
		{"store mysql sqlite\nparam index=off" + like,
			"index=off is ignored by sqlite, which keeps the data: " +
				"it counts only for postgres (row locks), mysql (row locks)"},
		{"store mysql sqlite\nparam renew=off" + like,
			"renew=off is ignored by mysql (row locks), which keeps the locks: " +
				"it counts only for redis, postgres (lock table), mysql (lock table), sqlite"},
		{"store mysql sqlite\nparam ttl=5s" + like, "ttl=5s is ignored by kind=rowlock"},
		{"store mysql sqlite\nparam ttl=5s" + book, ""},
	} {
		s := Settings{Scenario: parse(t, c.text)}
		got := ""
		for _, n := range s.Notices() {
			got += n.Text
		}
		if _, err := s.Run(t.Context()); err != nil || got != c.want {
			t.Errorf("%q: got %q, %v; want %q", c.text, got, err, c.want)
		}
	}
}

// The notice repeats a rule of impl/redislock, so the two must agree.
func TestRun_requestTimeoutIsCut(t *testing.T) {
	mustRun(t, `variant v ttl=3s request-timeout=3s expect no-violation
client A: try
fault drop request of A SET
expect A.try.took >= 1s
expect A.try.took < 1100ms
`)
}

func TestRun_redisTopologyOnEtcd(t *testing.T) {
	tr := runDefault(t, "store etcd\nparam replicas=1 sentinels=3\nclient A: try; release\n", Settings{})
	if got := tr.Header().Actors; len(got) != 2 || got[1].Role != trace.RoleStore {
		t.Errorf("actors: %v", got)
	}
}

func TestRun_atInAGroup(t *testing.T) {
	mustRun(t, `variant v expect no-violation
client A[3] every 1s: at 500ms try; release
expect A1.try.start = 500ms
expect A3.try.start = 2.5s
`)
}

func TestRun_storeDecidesKind(t *testing.T) {
	for head, want := range map[string]string{
		"store redis postgres\nvariant default store=postgres": "postgres",
		"store postgres mysql\nparam store=mysql":              "rowlock",
		"store mysql postgres\nvariant default store=postgres": "rowlock", // the first store's lock fits
	} {
		text := head + "\nclient A: acquire; release\n"
		if got := Golden(runDefault(t, text, Settings{})); !slices.Equal(got, Golden(runDefault(t, text+"param kind="+want, Settings{}))) {
			t.Errorf("%q does not run kind=%s: %q", head, want, got)
		}
	}
	tr := runDefault(t, "store redis etcd\nparam store=any\nclient A: try; release\n", Settings{Params: map[string]string{"store": "etcd"}})
	if got := tr.Header().Actors[1].Name; got != "etcd" {
		t.Errorf("--set store=etcd runs on %s", got)
	}
}

func TestVerbs_eachCanBePerformed(t *testing.T) {
	for _, v := range verbs.All() {
		if row := testbed.FindVerb(v.Name); row == nil || row.On == 0 {
			t.Errorf("%s needs a row with its stores in sim/internal/testbed/verbs.go", v.Name)
		}
	}
}

// The reference lists a store for a verb only if some kind of lock supports it there.
func TestVerbs_listedStores(t *testing.T) {
	for _, v := range testbed.Verbs {
		if v.Has(verbs.SQL) { // it needs no lock
			continue
		}
		for _, store := range v.On.Stores() {
			if !slices.ContainsFunc(testbed.Kinds, func(k testbed.Kind) bool {
				return slices.Contains((k.On&v.On).Stores(), store) && performs(t, store, k.Name, v.Example)
			}) {
				t.Errorf("no lock on %s can %s", store, v.Name)
			}
		}
	}
}

// performs reports whether a client begins the step, and the run accepts it.
func performs(t *testing.T, store, kind, step string) bool {
	t.Helper()
	text := "store " + store + "\nresource stock=1\nuntil 2s\nparam coupons=1 kind=" + kind
	if kind == "rowlock" {
		text += " resource=stock"
	}
	if kind != "redis/latch" {
		step = "try; " + step
	}
	r, err := Settings{Scenario: parse(t, text+"\nclient A: "+step)}.Run(t.Context())
	return err == nil && !strings.Contains(strings.Join(Golden(r.Trace), "\n"), "skipped")
}

// A waiting statement and its duplicate are both answered. The session has one idle timer all the same.
func TestRun_duplicateStartsNoSecondIdleTimer(t *testing.T) {
	r, err := Settings{Scenario: parse(t, `store postgres
param kind=rowlock ttl=6s idle-timeout=5s
client A: at 1s acquire; work 8s; release
client B: acquire; work 2s; release
fault duplicate request of A SELECT#1
`)}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	for step := 1; step <= r.Trace.Len(); step++ {
		if e := r.Trace.Event(step); e.Fact.ID() == "session-ended" {
			t.Errorf("step %d: %s", step, e.Text)
		}
	}
}
