package survival

import (
	"testing"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// etcdGoesSilent mutes the connection of a holder whose URL has the default TTL.
func etcdGoesSilent(t *testing.T) {
	p := newProxy(t, startEtcd(t)[0].servers)
	client, err := lock.Open(t.Context(), "etcd://"+p.hosts()+"?dial=1m")
	must(t, err)
	holder := acquire(t, closeLater(t, client), "k").granted()
	p.lose(1, muted, func() {})
	if !holder.renewal() {
		t.Fatalf("the lease ended: %v", holder.lease.Err())
	}
	must(t, holder.release())
}
