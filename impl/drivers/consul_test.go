package drivers_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/hashicorp/consul/api"
	"github.com/hashicorp/consul/sdk/testutil"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// restrictedConsul starts a real server, and returns its address and a token for keys below locks/.
func restrictedConsul(t *testing.T) (addr, token string) {
	const root = "root"
	addr = realserver.Consul(t, func(c *testutil.TestServerConfig) {
		c.ACL.Enabled, c.ACL.DefaultPolicy = true, "deny"
		c.ACL.Tokens.InitialManagement, c.ACL.Tokens.Agent = root, root
	}).Addr()
	admin, err := api.NewClient(&api.Config{Address: addr, Token: root})
	must(t, err)
	policy, _, err := admin.ACL().PolicyCreate(&api.ACLPolicy{Name: "locks", Rules: `
		key_prefix "locks/" { policy = "write" }
		session_prefix "" { policy = "write" }`}, nil)
	must(t, err)
	created, _, err := admin.ACL().TokenCreate(&api.ACLToken{Policies: []*api.ACLLink{{ID: policy.ID}}}, nil)
	must(t, err)
	return addr, created.SecretID
}

func TestOpen_consulRestrictedUser(t *testing.T) {
	t.Parallel()
	addr, token := restrictedConsul(t)
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	refused := func(want string, err error) {
		t.Helper()
		if err == nil || !strings.Contains(err.Error(), want) || errors.Is(err, lock.ErrUnknownOutcome) || ctx.Err() != nil {
			t.Errorf("error = %v, want %q at once", err, want)
		}
	}
	_, err := lock.Open(ctx, "consul://:wrong@"+addr)
	refused("ACL not found", err)
	client, err := lock.Open(ctx, "consul://:"+token+"@"+addr+"?ttl=10s&minttl=1s")
	must(t, err)
	defer client.Close()
	_, err = client.Acquire(ctx, "other")
	refused("Permission denied", err)
	_, err = client.Acquire(ctx, "locks/k", lock.WithTTL(9*time.Second))
	refused("Invalid Session TTL", err)

	lease, err := client.Acquire(ctx, "locks/k")
	must(t, err)
	var waiters sync.WaitGroup
	for range 210 { // more than the server allows connections
		waiters.Go(func() {
			if err := lock.Do(ctx, client, "locks/k", func(context.Context) error { return nil }); err != nil {
				t.Error(err)
			}
		})
	}
	defer waiters.Wait()
	state, err := client.(lock.Inspector).Inspect(ctx, "locks/k")
	must(t, err)
	must(t, client.(lock.Inspector).Free(ctx, "locks/k", state.Holders[0]))
	select {
	case <-lease.Done():
	case <-ctx.Done():
	}
	refused("key was deleted", lease.Err())
}
