package feed

import (
	"crypto/rand"
	"time"

	"github.com/redis/go-redis/v9"
)

const (
	// probeEvery is the time between two probes, and the time that each has to come back.
	probeEvery   = 500 * time.Millisecond
	probeMessage = "probe"
)

// followsSentinel reports whether the client may get its primary from sentinels.
func (s Source) followsSentinel() bool {
	switch r := s.rdb.(type) {
	case interface{ Options() *redis.Options }:
		return r.Options().Addr == "FailoverClient" // go-redis has no other mark
	case interface{ Options() *redis.ClusterOptions }:
		return r.Options().ClusterSlots != nil
	}
	return false
}

// probe gives the connection up once messages to the primary stop arriving on it. After
// a failover go-redis moves all connections but those of subscribers, and the old primary
// can stay up for seconds without a sign.
//
// The probes use a channel of their own. It is named after a lock's, so that the same
// rights cover it.
func (f *feed) probe(lockChannel string) {
	channel, subscribed := lockChannel+":"+rand.Text(), false
	for f.clk.Sleep(f.ctx, probeEvery) == nil {
		if !f.anyLive() {
			continue // the waiters know that they hear nothing
		}
		switch err := f.publish(channel); {
		case redis.IsPermissionError(err):
			return
		case err != nil: // an outage says nothing about the connection
		case !subscribed:
			subscribed = true
			f.mu.Lock()
			f.enqueue(command{channels: []string{channel}})
			f.mu.Unlock()
		case f.echo.Wait(f.ctx, probeEvery) != nil:
			f.retire()
		}
	}
}

func (f *feed) anyLive() bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, t := range f.topics {
		if t.live {
			return true
		}
	}
	return false
}

func (f *feed) publish(channel string) error {
	ctx, cancel := f.clk.WithTimeout(f.ctx, f.timeout)
	defer cancel()
	return f.rdb.Process(ctx, redis.NewCmd(ctx, "PUBLISH", channel, probeMessage))
}
