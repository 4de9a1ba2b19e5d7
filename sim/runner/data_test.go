package runner

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/sim/internal/testbed"
)

// resourceHomes lists the locks and stores with which each value of the parameter resource is tested.
// A value that is missing here runs beside a lock on Redis.
var resourceHomes = func() map[string][]string {
	plainTables := []string{"sqlite kind=sqlite", "postgres kind=postgres", "redis,postgres kind=redis fencing=on"}
	tables := append([]string{"mysql kind=mysql", "redis,mysql kind=redis"}, plainTables...)
	pool := []string{"postgres kind=rowlock/plain"}
	inLock := append([]string{"postgres kind=rowlock", "mysql kind=rowlock"}, pool...)
	etcd := []string{"etcd kind=etcd", "etcd kind=etcd/plain"}
	return map[string][]string{
		"etcd": append([]string{"redis,etcd kind=redis"}, etcd...), "etcd-guarded": etcd, "etcd-check-lock": etcd[1:],
		"versioned": tables, "unversioned": tables, "version-elsewhere": tables, "upsert": tables,
		"row": plainTables, "row-fenced": plainTables, "row-check-token": plainTables, "row-versioned": plainTables,
		"row-check-lock": {"sqlite kind=sqlite/plain", "postgres kind=postgres/plain"},
		"stock":          append([]string{"redis,postgres kind=redis", "redis,mysql kind=redis", "mysql kind=sessionlock"}, inLock...),
		"stock-in-lock":  inLock, "stock-check-lock": pool, "stock-on-pool": pool,
	}
}()

// runOn runs the lines with a resource of one kind. home is the stores, and then the parameters.
func runOn(t *testing.T, resource, home, lines string) (*Result, error) {
	t.Helper()
	stores, params, _ := strings.Cut(home, " ")
	text := fmt.Sprintf("store %s\nparam resource=%s %s\n%s\n", strings.ReplaceAll(stores, ",", " "), resource, params, lines)
	return Settings{Scenario: parse(t, text), NoSource: true}.Run(t.Context())
}

// Each story damages the resource unless the resource refuses B's last write. So its rule must break exactly
// if that write succeeds, which the step's outcome says independently of the rule.
func TestDataRules_everyResource(t *testing.T) {
	const first = "client A: acquire; read n; write n=4; release\n"
	stories := []struct {
		name, rule, clients string
		harmless            bool
	}{
		{"write below the bound", "no-oversell", "client B: acquire; read n; write n=-1; release", false},
		{"change below the bound", "no-oversell", "client B: acquire; read n; change n=-6; release", false},
		{"write at the bound", "no-oversell", "client B: acquire; read n; write n=0; release", true},
		{"outdated value", "no-lost-update",
			"client A: at 1s acquire; read n; write n=4; release\nclient B: read n; at 2s acquire; write n=3; release", false},
		{"same value twice", "no-lost-update",
			"client A: at 1s acquire; read n; write n=4; release\nclient B: read n; at 2s acquire; write n=4; release", false},
		{"after a change", "no-lost-update",
			"client A: at 1s acquire; read n; take n; release\nclient B: read n; at 2s acquire; write n=4; release", false},
		{"fresh value", "no-lost-update", first + "client B: at 1s acquire; read n; write n=3; release", true},
		{"after its own change", "no-lost-update", "client B: acquire; read n; take n; write n=3; release", true},
		{"earlier grant", "no-stale-write",
			"client B: acquire; read n; release; at 2s write n=3\nclient A: at 1s acquire; read n; write n=4; release", false},
		{"change of an earlier grant", "no-stale-write",
			"client B: acquire; read n; release; at 2s change n=1\nclient A: at 1s acquire; read n; write n=4; release", false},
		{"later grant", "no-stale-write", first + "client B: at 1s acquire; read n; write n=3; release", true},
	}
	i := slices.IndexFunc(testbed.Params, func(p testbed.Param) bool { return p.Name == "resource" })
	for _, resource := range testbed.Params[i].Choices {
		homes := resourceHomes[resource]
		if homes == nil {
			homes = []string{"redis kind=redis fencing=on"}
		}
		for _, home := range homes {
			t.Run(resource+"/"+home, func(t *testing.T) {
				for _, s := range stories {
					verb := "write"
					if strings.Contains(s.clients, "change n") {
						verb = "change"
					}
					r, err := runOn(t, resource, home, fmt.Sprintf(
						"resource n=5 min=0\ncheck %s\n%s\nexpect B.%s = ok", s.rule, s.clients, verb))
					if err != nil {
						if !strings.Contains(err.Error(), "add to a") { // etcd and logs have no such request
							t.Errorf("%s: %v", s.name, err)
						}
						continue
					}
					written, broken := r.OK(), len(r.Trace.Broken()) > 0
					alone := s.rule == "no-oversell" // nobody else writes, so no resource has a reason to refuse
					if alone && !written || broken != (written && !s.harmless) {
						t.Errorf("%s: written is %v, and %s broken is %v", s.name, written, s.rule, broken)
					}
				}
			})
		}
	}
}

func TestDataRules_stockServices(t *testing.T) {
	for _, step := range []string{
		"buy n", "buy n in-one", "buy n one-answer", "buy n work=1ms", "buy-either n m", "buy-either n m no-savepoint",
		"move n m", "move n m call-order",
	} {
		for clients, want := range map[string]string{
			"client A: %s; %[1]s": "no-oversell",
			"client A: at 1s %s\nclient B: read n; at 2s write n=4":                             "no-lost-update",
			"client A: acquire; release; at 2s %s\nclient B: at 1s acquire; write n=9; release": "no-stale-write",
			"client A: read n; %s; write n=9":                                                   "",
		} {
			for _, home := range []string{"postgres kind=rowlock", "mysql kind=rowlock"} {
				lines := "resource n=5 min=4\nresource m=5\n" + fmt.Sprintf(clients, step)
				r, err := runOn(t, "stock", home, lines)
				if err != nil {
					t.Fatal(err)
				}
				if got := strings.Join(r.Trace.Broken(), " "); got != want {
					t.Errorf("%s\non %s: broken %q, want %q", lines, home, got, want)
				}
			}
		}
	}
}

func TestDataRules_lockNamedLikeResource(t *testing.T) {
	const lines = "lock n\nresource n=5 min=0\ncheck no-oversell no-lost-sale\nclient A: acquire; take n; change n=-6; release"
	for _, tc := range [][2]string{
		{"plain", "redis kind=redis"}, {"stock", "postgres kind=rowlock"}, {"stock", "mysql kind=sessionlock"},
	} {
		r, err := runOn(t, tc[0], tc[1], lines)
		if err != nil {
			t.Fatal(err)
		}
		if got := r.Trace.Broken(); len(got) != 2 {
			t.Errorf("%v: only %v broke", tc, got)
		}
	}
	if _, err := runOn(t, "row", "sqlite kind=sqlite", lines); err == nil || !strings.Contains(err.Error(), "the lock n hides") {
		t.Errorf("in a lock table: got %v", err)
	}
}

func TestRun_ruleCannotSeeData(t *testing.T) {
	const (
		sql = "store redis postgres\nsql CREATE TABLE t (n INT)\n" +
			"client A[2]: acquire; INSERT INTO t VALUES (1); release\n"
		resource = "resource n=0\nclient A[2]: acquire; change n=-1; release\n"
		useRule  = " cannot judge variant default: it sees only resources, not the tables of your own SQL"
	)
	for text, want := range map[string]string{
		sql + "check no-lost-update":                            "test.scn:4:7: no-lost-update" + useRule,
		sql + "check mutual-exclusion no-stale-write":           "no-stale-write" + useRule,
		sql + "puzzle goal no-oversell\npuzzle moves: order":    "test.scn:4:13: no-oversell" + useRule,
		sql + "check no-duplicates":                             "",
		sql + "check no-stale-write no-oversell no-lost-update": "", // as in a saved run
		sql:                            "",
		resource + "check no-oversell": "no resource has a lower bound",
		"resource n=2\nclient A[2]: change n=-1\ncheck no-oversell": "",
		resource + "puzzle goal no-oversell\npuzzle moves: order":   "no resource has a lower bound",
		resource + "check no-lost-sale":                             "no resource has a lower bound",
		resource + "check no-duplicates":                            "it sees only the rows of tables, and no step adds any",
		"client A: try\ncheck no-duplicates\nuntil 1s":              "",
	} {
		_, err := Settings{Scenario: parse(t, text)}.Run(t.Context())
		if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%s\ngot %v, want %q", text, err, want)
		}
	}
}

func TestRun_lockNeverTaken(t *testing.T) {
	const (
		clients  = "\nclient A[2]: acquire; work 1s; release\n"
		noOwner  = `test.scn:2:14: variant default cannot acquire: redislock: acquire "lock": invalid lock request`
		shortTTL = "param kind=consul/plain ttl=3s"
	)
	for text, want := range map[string]string{
		"param reentry=on" + clients:                                     noOwner,
		"param reentry=on" + clients + "fault offset A1 by 1s":           noOwner,
		"param reentry=on" + clients + "expect A1.acquire = ok":          noOwner,
		"param reentry=on" + clients + "expect A1.acquire = error":       "",
		"param reentry=on" + clients + "expect A2.acquire != ok":         "",
		"store zookeeper\nclient A: do 1s\nclient B: try ttl=1s or-stop": "cannot try: zklock",
		"store consul\nclient A: got = try ttl=1s":                       "TTL 1s is not between",
		shortTTL + clients: "Invalid Session TTL",
		shortTTL + clients + "fault pause A1 at 1s for 1s": "Invalid Session TTL",
		"param kind=redis/replicated" + clients:            "too few replicas",

		"store mysql sqlite\nclient A: lock-and-like\nclient B: press 1 1s":           "",
		"client A: do 1s\nclient B: try":                                              "",
		"param latency=1s\nclient A: acquire timeout=1ms":                             "",
		"client A: at 1s try\nfault kill redis at 0s":                                 "",
		"client A: try\nclient B: try\nfault crash A after SET":                       "",
		"param kind=redis/read-write reentry=on\nclient A: try read; try write; exit": "",
	} {
		_, err := Settings{Scenario: parse(t, text)}.Run(t.Context())
		if (err == nil) != (want == "") || err != nil && (!strings.Contains(err.Error(), want) || strings.Contains(err.Error(), "\n")) {
			t.Errorf("%s\ngot %v, want %q", text, err, want)
		}
	}
}

func TestRun_nullVariable(t *testing.T) {
	for store, step := range map[string]string{
		"mysql": "UPDATE t SET n = 1 WHERE id = $v", "postgres": "UPDATE t SET n = $v + $v WHERE id = 1",
	} {
		text := "store " + store + "\nsql CREATE TABLE t (id INT PRIMARY KEY, n INT)\nclient A: v = SELECT id FROM t; "
		_, err := Settings{Scenario: parse(t, text+step)}.Run(t.Context())
		if err == nil || !strings.Contains(err.Error(), "$v is NULL") || strings.Contains(err.Error(), "primary key") {
			t.Errorf("%s: got %v", store, err)
		}
		if _, err := (Settings{Scenario: parse(t, text+"if v IS NOT NULL "+step)}).Run(t.Context()); err != nil {
			t.Errorf("%s, as advised: %v", store, err)
		}
	}
}
