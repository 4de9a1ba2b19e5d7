package lock

import "strings"

// Risk is a set of server settings that can give a lock two holders or repeat a token.
// A locker refuses such a server with [ErrUnsafeServer], unless the field Accept of its Config,
// or the parameter accept of its URL, names the risk:
//
//	redislock.Config{Accept: lock.RiskEviction | lock.RiskDataLoss}
//	redis://localhost?accept=eviction,data-loss
//
// A risk that does not apply to a backend has no effect there.
type Risk uint

// The risks that a locker can accept.
const (
	// RiskEviction ("eviction") is a server that may remove held locks when its memory is full.
	RiskEviction Risk = 1 << iota
	// RiskDataLoss ("data-loss") is a server that forgets acknowledged grants or tokens in a crash.
	RiskDataLoss
	// RiskReplica ("replica") is a writable replica, whose locks its primary does not see.
	RiskReplica
	// RiskSeveralServers ("several-servers") is a set of servers that do not share their locks, or
	// lock tables of one name in several schemas of PostgreSQL.
	RiskSeveralServers
	// RiskLockDelay ("lock-delay") is a Consul session whose lock-delay can end, or be skipped, while its holder works.
	RiskLockDelay
)

// riskNames has the spelling of each risk in a URL, in the order of the bits.
var riskNames = []string{"eviction", "data-loss", "replica", "several-servers", "lock-delay"}

// String returns the value of the parameter accept that names r, such as "eviction,data-loss".
func (r Risk) String() string {
	var names []string
	for i, name := range riskNames {
		if r&(1<<i) != 0 {
			names = append(names, name)
		}
	}
	return strings.Join(names, ",")
}
