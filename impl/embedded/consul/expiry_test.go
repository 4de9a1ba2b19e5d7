package consul_test

import (
	"testing"
	"time"

	"github.com/hashicorp/consul/api"
	"github.com/hashicorp/consul/sdk/testutil"

	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// The documentation promises no more than that a session lives for its TTL. Locks
// are free only when the server has given it twice that time.
func TestASessionThatIsNotRenewedEndsAfterTwoTTLs(t *testing.T) {
	const ttl = time.Second
	for name, start := range map[string]func(t *testing.T) *api.Client{
		"embedded": func(t *testing.T) *api.Client { return embedded(t, consul.Options{MinTTL: ttl}) },
		"consul": func(t *testing.T) *api.Client {
			return clientAt(t, realserver.Consul(t, func(c *testutil.TestServerConfig) {
				c.Args = append(c.Args, "-hcl", `session_ttl_min = "`+ttl.String()+`"`)
			}).Addr())
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			d := &dialogue{Client: start(t)}
			var said string
			before := time.Now()
			if d.a, said = d.session(api.SessionEntry{TTL: ttl.String()}); said != "created" {
				t.Fatal("no session")
			}
			if ok, _, err := d.KV().Acquire(pair(d.a, "", 0), nil); !ok || err != nil {
				t.Fatal(ok, err)
			}
			_, meta, err := d.KV().Get("o/k", nil)
			if err != nil {
				t.Fatal(err)
			}
			e, _, err := d.KV().Get("o/k", &api.QueryOptions{WaitIndex: meta.LastIndex, WaitTime: 10 * ttl})
			if err != nil || e.Session != "" {
				t.Fatalf("after %v: %+v, %v, want a key that nobody holds", time.Since(before), e, err)
			}
			if lived := time.Since(before); lived < 2*ttl {
				t.Errorf("the session lived for %v, want %v", lived, 2*ttl)
			}
		})
	}
}
