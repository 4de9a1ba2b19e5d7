package etcdlock_test

import (
	"errors"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
)

// Setting a password voids the user's tokens, as their expiry does.
func TestWatch_expiredLogin(t *testing.T) {
	t.Parallel()
	w, ctx, sent := newRealTimeWorld(t), t.Context(), newWire()
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	must(w.client.UserAdd(ctx, "root", "secret"))
	must(w.client.UserGrantRole(ctx, "root", "root"))
	must(w.client.AuthEnable(ctx))
	client, err := clientv3.New(clientv3.Config{
		Endpoints: []string{w.server.Endpoint()}, Username: "root", Password: "secret",
		DialOptions: sent.options(), Logger: zap.NewNop(),
	})
	must(nil, err)
	defer client.Close()
	must(client.Put(ctx, "k", ""))

	const expiries = 3
	var watches []etcdlock.Watch // they keep their streams open
	store := etcdlock.NewStore(client)
	for round := range expiries {
		if round == expiries-1 { // a new Store must not find an old stream of its client
			store = etcdlock.NewStore(client)
		}
		for range 2 {
			watch, err := store.Watch(ctx, "k")
			must(nil, err)
			defer watch.Close()
			watches = append(watches, watch)
		}
		must(client.UserChangePassword(ctx, "root", "secret"))
	}
	must(client.Delete(ctx, "k"))
	for _, watch := range watches {
		must(nil, watch.WaitDeleted(ctx))
	}
	if streams := sent.counts["Watch"]; streams != expiries {
		t.Errorf("%d logins used %d streams, want one each", expiries, streams)
	}

	must(client.UserChangePassword(ctx, "root", "another"))
	if _, err := store.Watch(ctx, "k"); !errors.Is(err, etcdlock.ErrWatchLost) {
		t.Errorf("Watch with a wrong password = %v, want ErrWatchLost", err)
	}
}
