package redisstore

import (
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/kernel"
)

// readCommands are the commands that a server still executes while it refuses
// writes. Any other command counts as a write, so none can slip through halfway
// into a script.
var readCommands = strings.Fields(`AUTH CLIENT ECHO EVAL EVALSHA HELLO INFO PING SCRIPT SELECT TIME WAIT
	PUBLISH SUBSCRIBE UNSUBSCRIBE EXISTS KEYS PTTL SCAN TTL TYPE GET MGET
	HEXISTS HGET HGETALL HKEYS HLEN HMGET LINDEX LLEN LRANGE ZCARD ZCOUNT ZRANGE ZRANGEBYSCORE ZRANK ZREVRANGE ZSCORE`)

// refusal returns the error for a write that the member must refuse, or "".
func (m *member) refusal(command string) string {
	switch {
	case slices.Contains(readCommands, command):
		return ""
	case m.primary != nil:
		return "READONLY You can't write against a read only replica."
	case m.group.cfg.MinReplicas > m.healthy():
		return "NOREPLICAS Not enough good replicas to write."
	}
	return ""
}

// healthy counts the replicas that have reported recently. A primary that is cut off does not know
// that they may follow another primary.
func (m *member) healthy() int {
	recent := func(heard kernel.Time) bool { return m.group.k.Now()-heard <= kernel.Time(m.group.cfg.MaxLag) }
	return slicex.Count(slices.Collect(maps.Values(m.heard)), recent)
}

// hangUp removes a dead member from its primary's count of healthy replicas.
func (m *member) hangUp() {
	for _, o := range m.group.members {
		delete(o.heard, m)
	}
}
