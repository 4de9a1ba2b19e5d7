package drivers_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func TestOpen_etcdRestrictedUser(t *testing.T) {
	t.Parallel()
	ctx := t.Context()
	must := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	server, err := etcd.Start(ctx)
	must(nil, err)
	defer server.Close()
	admin, err := server.NewClient()
	must(nil, err)
	defer admin.Close()
	for _, name := range []string{"root", "app"} {
		must(admin.UserAdd(ctx, name, "secret"))
		must(admin.RoleAdd(ctx, name))
		must(admin.UserGrantRole(ctx, name, name))
	}
	must(admin.RoleGrantPermission(ctx, "app", "k/", "k0", clientv3.PermissionType(clientv3.PermReadWrite)))
	must(admin.AuthEnable(ctx))
	host := strings.TrimPrefix(server.Endpoint(), "http://") + "?dial=1m"

	for url, want := range map[string]string{
		host:                               "user name is empty",
		"app:wrong@" + host:                "authentication failed",
		"app:secret@" + host + "&tls=true": "handshake",
	} {
		_, err := lock.Open(ctx, "etcd://"+url)
		if err == nil || !strings.Contains(err.Error(), want) || errors.Is(err, context.DeadlineExceeded) {
			t.Errorf("Open(%s) = %v, want %q at once", url, err, want)
		}
	}

	client, err := lock.Open(ctx, "etcd://app:secret@"+host+"&ttl=6s&timeout=5s")
	must(nil, err)
	defer client.Close()
	if _, err := client.Acquire(ctx, "other"); !errors.Is(err, etcdlock.ErrRefused) || errors.Is(err, lock.ErrUnknownOutcome) {
		t.Errorf("Acquire without the right = %v", err)
	}
	events := make(chan lock.Event, 100)
	must(client.Acquire(ctx, "k", lock.WithObserver(lock.ObserverFunc(func(_ context.Context, e lock.Event) { events <- e }))))
	for e := <-events; e.Kind != lock.EventRenewed; e = <-events {
		if e.Kind == lock.EventLost || errors.Is(e.Err, etcdlock.ErrRefused) {
			t.Fatalf("event %+v", e)
		}
	}
	state, err := client.(lock.Inspector).Inspect(ctx, "k")
	must(nil, err)
	must(nil, client.(lock.Inspector).Free(ctx, "k", state.Holders[0]))
	must(nil, client.Close())
}

func TestOpen_etcdNamesAreNotCleaned(t *testing.T) {
	t.Parallel()
	server, err := etcd.Start(t.Context())
	must(t, err)
	t.Cleanup(func() { must(t, server.Close()) })
	c := open(t, "etcd://"+strings.TrimPrefix(server.Endpoint(), "http://")+"?ttl=1h&dial=30s&timeout=30s")
	names := []string{"a/b", "a/", "a", "/a"}
	for _, want := range []error{nil, lock.ErrHeld} {
		for _, name := range names {
			if _, err := c.TryAcquire(t.Context(), name); !errors.Is(err, want) {
				t.Errorf("TryAcquire(%q) = %v, want %v", name, err, want)
			}
		}
	}
}
