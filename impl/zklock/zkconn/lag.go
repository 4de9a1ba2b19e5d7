package zkconn

import (
	"slices"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// Ensemble reports whether the session belongs to a [Client] whose server may be
// a follower.
func (s Session) Ensemble() bool { return s.traffic != nil }

// Lag returns how long before an answered request the session's timeout may have
// started to run. The request was sent age ago, and must be a sync or a write: a
// follower answers a read even if it is cut off. Lag is zero on a standalone server.
//
// A forwarded request does not extend a session. The leader asks its followers for
// the active sessions every half tick (Leader.lead and LearnerHandler.run in
// ZooKeeper's source), and a follower may die before it answers. So only a request
// or ping that is half a tick older is sure to count. Clients are not told the
// tick; Lag assumes a session of at least two ticks, the servers' default minimum.
func (s Session) Lag(age time.Duration) time.Duration {
	if s.traffic == nil {
		return 0
	}
	sent := s.traffic.clk.Now().Add(-age)
	return max(0, sent.Sub(s.traffic.lastAnsweredBy(sent.Add(-s.Timeout/4))))
}

// samples is the most exchanges that traffic records within one session timeout.
const samples = 32

// traffic remembers when the server has heard from the client.
type traffic struct {
	clk clock.Clock

	mu        sync.Mutex
	connected time.Time     // a handshake extends the session on the leader itself
	spacing   time.Duration // between two exchanges
	pending   []time.Time   // when each unanswered frame was sent; zero if it does not count
	exchanges []exchange    // oldest first
}

type exchange struct{ sent, answered time.Time }

// restart begins the record of a connection whose handshake was sent after dialled.
func (t *traffic) restart(dialled time.Time, timeout time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.connected, t.spacing, t.pending, t.exchanges = dialled, timeout/samples, nil, nil
}

// sending records a frame, and whether the server counts it as a sign of life.
func (t *traffic) sending(extendsSession bool) {
	t.mu.Lock()
	defer t.mu.Unlock()
	var sent time.Time
	if extendsSession {
		sent = t.clk.Now()
	}
	t.pending = append(t.pending, sent)
}

// answered records an answer. The nth answer proves that the nth frame has arrived.
func (t *traffic) answered() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.pending) == 0 {
		return
	}
	sent := t.pending[0]
	t.pending = slices.Delete(t.pending, 0, 1)
	if sent.IsZero() {
		return
	}
	if n := len(t.exchanges); n == 0 || sent.Sub(t.exchanges[n-1].sent) >= t.spacing {
		t.exchanges = append(t.exchanges[max(0, n-samples):], exchange{sent, t.clk.Now()})
	}
}

// lastAnsweredBy returns when the last frame was sent whose answer had come by
// limit, or else the handshake.
func (t *traffic) lastAnsweredBy(limit time.Time) time.Time {
	t.mu.Lock()
	defer t.mu.Unlock()
	for _, x := range slices.Backward(t.exchanges) {
		if !x.answered.After(limit) {
			return x.sent
		}
	}
	return t.connected
}
