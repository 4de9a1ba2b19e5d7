package drivers_test

import (
	"context"
	"encoding/pem"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/consul/api"
	"github.com/hashicorp/consul/sdk/testutil"

	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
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

func TestOpen_consulEnvironment(t *testing.T) {
	store := consul.NewStore(consul.Options{})
	defer store.Close()
	var plainTokens, logins atomic.Int32
	handler := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.TLS == nil && r.Header.Get("X-Consul-Token") != "" {
			plainTokens.Add(1)
		}
		if user, password, _ := r.BasicAuth(); user == "me" && password == "s3cret" {
			logins.Add(1)
		}
		consul.Handler(store).ServeHTTP(w, r)
	})
	plain, secure := httptest.NewServer(handler), httptest.NewTLSServer(handler)
	defer plain.Close()
	defer secure.Close()
	ca := filepath.Join(t.TempDir(), "ca.pem")
	must(t, os.WriteFile(ca, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: secure.Certificate().Raw}), 0o600))
	plainURL, secureURL := "consul://"+plain.Listener.Addr().String()+patient, "consul://"+secure.Listener.Addr().String()+patient
	t.Setenv("CONSUL_HTTP_TOKEN", "Qx7aZk9w")
	t.Setenv("CONSUL_CACERT", ca)

	for name, value := range map[string]string{"CONSUL_HTTP_SSL": "true", "CONSUL_HTTP_ADDR": secure.URL} {
		t.Run(name, func(t *testing.T) {
			t.Setenv(name, value)
			plainTokens.Store(0)
			refused(t, plainURL, name+" asks for TLS")
			if n := plainTokens.Load(); n > 0 {
				t.Errorf("the token went out in plain text %d times", n)
			}
			works(t, secureURL)
			works(t, plainURL+"&tls=false")
		})
	}
	for _, name := range []string{"CONSUL_HTTP_SSL", "CONSUL_HTTP_SSL_VERIFY"} {
		t.Run(name+"=yes", func(t *testing.T) {
			t.Setenv(name, "yes")
			refused(t, secureURL+"&tls=true", name+" must be true or false")
		})
	}
	t.Run("CONSUL_HTTP_AUTH", func(t *testing.T) {
		t.Setenv("CONSUL_HTTP_AUTH", "me:s3cret")
		works(t, secureURL+"&tls=true")
		if logins.Load() == 0 {
			t.Error("no request had the login")
		}
	})
}

func TestOpen_consulDevAgent(t *testing.T) {
	t.Parallel()
	server := realserver.Consul(t, func(c *testutil.TestServerConfig) { c.Args = append(c.Args, "-dev") })
	url := "consul://" + server.Addr() + patient
	works(t, url)
	unsafeAtOpen(t, url+"&fencing=true")
	works(t, url+"&fencing=true&accept=data-loss")
}
