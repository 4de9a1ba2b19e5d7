package backend

import (
	"context"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// meter counts requests.
type meter struct {
	requests, renewals atomic.Int64
}

func (m *meter) count(renewal bool) {
	m.requests.Add(1)
	if renewal {
		m.renewals.Add(1)
	}
}

func (m *meter) traffic() Traffic {
	return Traffic{Requests: m.requests.Load(), Renewals: m.renewals.Load()}
}

// countRenewals returns l with its renewals counted, for a lock whose renewal looks
// like any other request. Each has been counted as a request before.
func (m *meter) countRenewals(l lock.Locker) lock.Locker {
	return lock.Observe(l, lock.ObserverFunc(func(_ context.Context, e lock.Event) {
		if e.Kind == lock.EventRenewed {
			m.renewals.Add(1)
		}
	}))
}
