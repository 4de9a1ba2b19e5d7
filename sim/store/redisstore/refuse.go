package redisstore

import (
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/trace"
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
	n := 0
	for _, heard := range m.heard {
		if m.group.k.Now()-heard <= kernel.Time(m.group.cfg.MaxLag) {
			n++
		}
	}
	return n
}

// noteSilence records for how long a primary has not heard from the replicas that it needs, if it has them.
func (m *member) noteSilence() {
	cfg := m.group.cfg
	if m.primary != nil || cfg.MinReplicas <= 0 || cfg.MinReplicas > len(m.heard) {
		return
	}
	heard := slices.Sorted(maps.Values(m.heard))[len(m.heard)-cfg.MinReplicas]
	m.rec.SetReading(trace.Reading{
		Actor: m.Name(), Meter: trace.MeterSilence, Value: int64(m.group.k.Now() - heard), Limit: int64(cfg.MaxLag),
	})
}

// hangUp removes a dead member from its primary's count of healthy replicas.
func (m *member) hangUp() {
	for _, o := range m.group.members {
		delete(o.heard, m)
	}
}
