package consul_test

import (
	"testing"
	"time"

	"github.com/hashicorp/consul/api"
	"github.com/hashicorp/consul/sdk/testutil"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// A cluster that is rebuilt from a backup begins again with smaller indexes, and
// who waits is not told so: only the next query shows it. That is what Store.Restore
// does, and its tests expect.
func TestARealConsulAnswersBlockedQueriesWithTheStateBeforeARestore(t *testing.T) {
	c := clientAt(t, realserver.Consul(t, func(c *testutil.TestServerConfig) {
		// The only number that is needed: a server that has just started answers with
		// an error to the question for all, because some are none yet (NaN).
		c.Args = append(c.Args, "-hcl", `telemetry { filter_default = false, prefix_filter = ["+`+blockedQueries+`"] }`)
	}).Addr())
	old := put(t, c, "old")
	backup, _, err := c.Snapshot().Save(nil)
	if err != nil {
		t.Fatal(err)
	}
	for range 10 { // a restore writes to the log as well
		put(t, c, "between")
		put(t, c, "young")
	}
	young := put(t, c, "youngest")

	before, answer := blocked(t, c), make(chan *api.KVPair, 1)
	go func() {
		e, _, err := c.KV().Get("o/k", &api.QueryOptions{WaitIndex: young, WaitTime: time.Minute})
		if err != nil {
			t.Error(err)
		}
		answer <- e
	}()
	for blocked(t, c) <= before {
		time.Sleep(10 * time.Millisecond)
	}
	if err := c.Snapshot().Restore(nil, backup); err != nil {
		t.Fatal(err)
	}
	if e := <-answer; e == nil || e.ModifyIndex != young {
		t.Errorf("the query that was blocked is answered with %+v, want index %d", e, young)
	}
	e, _, err := c.KV().Get("o/k", &api.QueryOptions{WaitIndex: young, WaitTime: 200 * time.Millisecond})
	if err != nil || e == nil || e.ModifyIndex != old {
		t.Errorf("the next one with %+v, %v, want index %d", e, err, old)
	}
}

// put writes the key and returns its index.
func put(t *testing.T, c *api.Client, value string) uint64 {
	t.Helper()
	if _, err := c.KV().Put(pair("", value, 0), nil); err != nil {
		t.Fatal(err)
	}
	e, _, err := c.KV().Get("o/k", nil)
	if err != nil {
		t.Fatal(err)
	}
	return e.ModifyIndex
}

const blockedQueries = "consul.rpc.queries_blocking"

// blocked is how many queries wait at the server.
func blocked(t *testing.T, c *api.Client) float32 {
	t.Helper()
	m, err := c.Agent().Metrics()
	if err != nil {
		t.Fatal(err)
	}
	for _, g := range m.Gauges {
		if g.Name == blockedQueries {
			return g.Value
		}
	}
	return 0
}
