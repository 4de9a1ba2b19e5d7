package zklock_test

import (
	"sync/atomic"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// closingConn closes its client as soon as a lock stops listening, as a concurrent Close could.
type closingConn struct{ *zkconn.Client }

func (c closingConn) OnSessionEnd(f func(int64)) func() {
	stop := c.Client.OnSessionEnd(f)
	return func() {
		stop()
		c.Close()
	}
}

func TestClose_endsLeasesFirst(t *testing.T) {
	for _, closed := range []string{"client", "mutex", "both"} {
		t.Run(closed, func(t *testing.T) {
			inBubble(t, func(t *testing.T, w world) {
				p := w.process()
				if closed == "both" {
					p.Mutex = must(zklock.New(closingConn{p.conn}, zklock.Config{}))
				}
				lease := w.acquire(p, "k")
				var early atomic.Bool
				w.srv.SetFault(func(_ int64, req state.Request) zk.Action {
					if (req.Has(state.OpCloseSession) || req.Has(state.OpDelete)) && lease.Err() == nil {
						early.Store(true)
					}
					return zk.Pass
				})
				if closed == "client" {
					p.conn.Close()
				} else if err := p.Close(); err != nil {
					t.Error(err)
				}
				w.wantQueue("k", 0)
				if early.Load() {
					t.Error("the server freed the node while the lease was live")
				}
			})
		})
	}
}
