package engine

import (
	"crypto/rand"
	"time"

	"github.com/redis/go-redis/v9"
)

const (
	// probeEvery is the time between two probes, and the time that each has to return.
	probeEvery   = 500 * time.Millisecond
	probeMessage = "probe"
)

// followsSentinel reports whether the client may get its primary from sentinels.
func (p pubsub) followsSentinel() bool {
	switch r := p.rdb.(type) {
	case interface{ Options() *redis.Options }:
		return r.Options().Addr == "FailoverClient" // go-redis has no other indicator
	case interface{ Options() *redis.ClusterOptions }:
		return r.Options().ClusterSlots != nil
	}
	return false
}

// probe publishes to the primary, and closes the connection if the message does not arrive
// on it. After a failover go-redis moves all connections except those of subscribers, and
// the old primary can stay up for seconds.
//
// The probes have their own channel, named after a lock's so that the same ACL covers it.
func (s *subscriber) probe(lockChannel string) {
	channel, subscribed := lockChannel+":"+rand.Text(), false
	for s.clk.Sleep(s.ctx, probeEvery) == nil {
		if !s.anyLive() {
			continue // the waiters are already polling
		}
		switch err := s.publish(channel); {
		case redis.IsPermissionError(err):
			return
		case err != nil: // an outage says nothing about the connection
		case !subscribed:
			subscribed = true
			s.mu.Lock()
			s.enqueue(subCommand{channels: []string{channel}})
			s.mu.Unlock()
		case s.echo.Wait(s.ctx, probeEvery) != nil:
			s.shutDown()
		}
	}
}

func (s *subscriber) anyLive() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, sub := range s.subs {
		if sub.live {
			return true
		}
	}
	return false
}

func (s *subscriber) publish(channel string) error {
	ctx, cancel := s.clk.WithTimeout(s.ctx, s.timeout)
	defer cancel()
	return s.rdb.Process(ctx, redis.NewCmd(ctx, "PUBLISH", channel, probeMessage))
}
