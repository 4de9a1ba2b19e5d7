package onetcd_test

import (
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/locktest"
	"github.com/lockstep-sim/lockstep/impl/textbook/onetcd"
	"github.com/lockstep-sim/lockstep/internal/dev/virtualetcd"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const key = "order:1"

func TestConformance(t *testing.T) {
	const ttl = etcdlock.MinTTL
	locktest.Run(t, locktest.Suite{
		Capabilities: locktest.Capabilities{
			TTL: ttl, Grace: 2 * ttl, SessionBound: true, Fencing: true, Fair: true, ReportsHeld: true, FinishesRelease: true,
		},
		In: synctest.Test,
		Start: func(t *testing.T) locktest.Backend {
			server := virtualetcd.Start(t)
			admin := connect(t, server)
			return locktest.Backend{
				Client: func(t *testing.T) (lock.Locker, func()) {
					client := connect(t, server)
					crash := func() { _ = client.ActiveConnection().Close() }
					return onetcd.Locker{Store: etcdlock.NewStore(client), TTL: ttl}, crash
				},
				Left:    func(t *testing.T) []string { return keys(t, admin, "") },
				Waiting: func(t *testing.T, key string) int { return len(keys(t, admin, key+"/")) - 1 },
			}
		},
	})
}

func TestLocker_defaults(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, virtualetcd.Start(t))
		l := onetcd.Locker{Store: etcdlock.NewStore(client)}
		before := time.Now()
		lease, err := l.Acquire(t.Context(), key)
		must(t, err)
		if from := lease.Deadline().Add(-30 * time.Second); from.Before(before) || from.After(time.Now()) {
			t.Errorf("the deadline is %v after the call, want 30 s", lease.Deadline().Sub(before))
		}
		if _, err := l.TryAcquire(t.Context(), key); !errors.Is(err, lock.ErrHeld) {
			t.Errorf("TryAcquire = %v, want ErrHeld", err)
		}

		leases, err := client.Leases(t.Context())
		must(t, err)
		if len(leases.Leases) != 1 {
			t.Fatalf("etcd has %d leases, want only the holder's", len(leases.Leases))
		}
		held, err := client.TimeToLive(t.Context(), leases.Leases[0].ID, clientv3.WithAttachedKeys())
		must(t, err)
		if held.GrantedTTL != 30 || len(held.Keys) != 1 || !strings.HasSuffix(string(held.Keys[0]), lease.Owner()) || len(lease.Owner()) != 26 {
			t.Errorf("the etcd lease lasts %d s and has the keys %q, want 30 s and the random owner %q", held.GrantedTTL, held.Keys, lease.Owner())
		}
		must(t, lease.Release(t.Context()))
	})
}

func TestTryAcquire_dataInQueue(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		client := connect(t, virtualetcd.Start(t))
		l := onetcd.Locker{Store: etcdlock.NewStore(client)}
		_, err := client.Put(t.Context(), "config/db", "data")
		must(t, err)
		lease, err := l.TryAcquire(t.Context(), "config")
		must(t, err)
		_, err = client.Put(t.Context(), "config/cache", "data")
		must(t, err)
		if _, err := l.TryAcquire(t.Context(), "config"); !errors.Is(err, lock.ErrHeld) {
			t.Errorf("TryAcquire with data after the holder's key = %v, want ErrHeld", err)
		}
		must(t, lease.Release(t.Context()))
		if left := keys(t, client, ""); len(left) != 2 {
			t.Errorf("the keys are %q, want the two with data", left)
		}
	})
}

// A request with an option is refused before anything is sent, so the Locker needs no Store.
func TestAcquire_options(t *testing.T) {
	for name, option := range map[string]lock.Option{
		"WithTTL": lock.WithTTL(time.Minute), "WithFixedLease": lock.WithFixedLease(time.Minute), "WithOwner": lock.WithOwner("me"),
	} {
		if _, err := (onetcd.Locker{}).Acquire(t.Context(), key, option); !errors.Is(err, lock.ErrInvalid) {
			t.Errorf("Acquire %s = %v, want ErrInvalid", name, err)
		}
	}
}

func connect(t *testing.T, server *virtualetcd.Server) *clientv3.Client {
	client, err := server.NewClient()
	must(t, err)
	t.Cleanup(func() { _ = client.Close() }) // it fails after a crash
	return client
}

func keys(t *testing.T, client *clientv3.Client, prefix string) (names []string) {
	got, err := client.Get(t.Context(), prefix, clientv3.WithPrefix())
	must(t, err)
	for _, kv := range got.Kvs {
		names = append(names, string(kv.Key))
	}
	return names
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
