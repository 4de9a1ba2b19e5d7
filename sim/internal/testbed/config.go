package testbed

import (
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/impl/apps/likes"
	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/sim/store/redisstore"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqlstore"
)

// config holds the parameters of a run in the form that stores and locks take. Only the
// rows of [Params] write to it.
type config struct {
	latency, ttl, poll, bound time.Duration
	noRenew, reentry          bool
	permits                   int
	resource                  string
	keyTemplate               string // empty: join the parts without escaping

	redis                 redislock.Config
	group                 redisstore.GroupConfig
	fsync                 redisstore.Fsync
	independent, replicas bool
	sentinels, waitFor    int
	earlierGrants         int64

	wrap         state.Wrap
	sequence     int32
	quorumLag    time.Duration
	skipList     bool
	checkRelease bool

	consul       consullock.Config
	shareSession bool

	defence   likes.Defence
	order     likeOrder
	isolation sqlstore.Isolation
	matched   bool // MySQL counts the rows that a write finds

	pool, coupons int
	index, pooler bool
	idleTimeout   time.Duration
}

// configure applies the parameters that the run's backends use.
func (x *Testbed) configure() error {
	for i := range Params {
		p := &Params[i]
		if p.refuse != nil {
			if err := p.refuse(x.model.id, x.Params[p.Name]); err != nil {
				return err
			}
		}
		if p.apply != nil && !x.Ignores(p) {
			p.apply(&x.cfg, x.Params[p.Name])
		}
	}
	return nil
}

// Ignores reports whether the run's stores, or its kind of lock, ignore the parameter.
func (x *Testbed) Ignores(p *Param) bool {
	return !x.storeUses(p) || slices.Contains(x.kind.ignores, p.Name) || p.ignored != nil && p.ignored(x)
}

// lockDefaults has the defaults of the production locks that differ from those of the language, by kind and
// parameter. The language keeps its own, because stored scenarios depend on their times.
var lockDefaults = map[string]map[string]string{
	"redis/fair":           {"poll": "1s"},
	"redis/read-write":     {"poll": "1s"}, // only for writers that are preferred
	"redis/redlock":        {"poll": "100ms"},
	"zookeeper":            {"ttl": "10s"},
	"zookeeper/read-write": {"ttl": "10s"},
	"etcd":                 {"ttl": "10s"},
	"consul":               {"ttl": "15s", "poll": "1m"},
}

// LockDefault returns the value that the run's production lock has by default for a parameter. It returns "" if
// that is the language's default too, or if no client asks for the lock.
func (x *Testbed) LockDefault(p *Param) string {
	if !x.asksForLocks() || x.kind.Name == "redis/read-write" && !x.cfg.redis.PreferWriters {
		return ""
	}
	return lockDefaults[x.kind.Name][p.Name]
}

// storeUses reports whether a store in the parameter's scope uses it.
func (x *Testbed) storeUses(p *Param) bool {
	switch p.scope {
	case forLocks:
		return p.On.has(x.model.id) || p.withTakeover.has(x.model.id) && x.Takeover() > 0
	case forData:
		return p.On.has(x.dataModel.id)
	}
	return p.On.has(x.model.id | x.dataModel.id)
}

// storesOf names the stores in a parameter's scope. If the run has two, it says what each one keeps.
func (x *Testbed) storesOf(p *Param) string {
	if !x.dataApart() {
		return x.model.id.String()
	}
	locks := fmt.Sprintf("%v, which keeps the locks", x.model.id)
	data := fmt.Sprintf("%v, which keeps the data", x.dataModel.id)
	switch {
	case x.model.id == inProcess && p.scope == forLocks:
		return x.model.id.String()
	case x.model.id == inProcess, p.scope == forData:
		return data
	case p.scope == forLocks:
		return locks
	}
	return data + ", and by " + locks
}

// Caveat returns a sentence that explains why the run does not use the parameter's value
// as written, or "" if it does.
func (x *Testbed) Caveat(p *Param) string {
	why := ""
	switch {
	case !x.storeUses(p) && p.withTakeover.has(x.model.id):
		why = fmt.Sprintf("is ignored by %s, unless takeover is set", x.storesOf(p))
	case !x.storeUses(p):
		why = fmt.Sprintf("is ignored by %s: it counts only for %v", x.storesOf(p), p.On)
		if p.withTakeover != 0 {
			why += fmt.Sprintf(", and with takeover for %v", p.withTakeover)
		}
	case x.Ignores(p):
		why = "is ignored by kind=" + x.kind.Name
	case p.caveat != nil:
		why = p.caveat(x)
	}
	if why == "" {
		return ""
	}
	return fmt.Sprintf("%s=%s %s", p.Name, x.Params[p.Name], why)
}
