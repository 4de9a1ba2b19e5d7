package realserver

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/consul/sdk/testutil"
)

// consulReady is what Consul logs once it has elected itself.
const consulReady = "cluster leadership acquired"

// ConsulServer is a running Consul: one agent in server mode, alone.
type ConsulServer struct{ addr string }

// Consul starts a Consul for the length of a test and waits until it grants sessions.
// configure may change its settings and add to Args. The SDK's own launcher is not
// used, because it gives a busy machine only two seconds.
//
// Distributions do not package Consul; .ci/consul builds one.
func Consul(t testing.TB, configure ...func(*testutil.TestServerConfig)) *ConsulServer {
	t.Helper()
	find(t, "consul", "consul")
	cfg := &testutil.TestServerConfig{
		NodeName: "test", Bind: "127.0.0.1", Server: true, Bootstrap: true, DisableCheckpoint: true,
		Performance: &testutil.TestPerformanceConfig{RaftMultiplier: 1},
	}
	for _, change := range configure {
		change(cfg)
	}
	s := new(ConsulServer)
	err := onFreePort(t, func(port int) error { return s.start(t, cfg, port) })
	if err == nil {
		err = s.awaitHealth(t.Context(), cfg)
	}
	if err != nil {
		t.Fatalf("consul: %v", err)
	}
	return s
}

// Addr is the host and port of the HTTP API.
func (s *ConsulServer) Addr() string { return s.addr }

func (s *ConsulServer) start(t testing.TB, cfg *testutil.TestServerConfig, port int) (err error) {
	const off = -1
	cfg.Ports = &testutil.TestPortConfig{HTTP: port, DNS: off, SerfWan: off, GRPCTLS: off}
	for _, p := range []*int{&cfg.Ports.SerfLan, &cfg.Ports.Server} {
		if *p, err = freePort(); err != nil {
			return err
		}
	}
	cfg.DataDir = t.TempDir()
	file := filepath.Join(cfg.DataDir, "config.json")
	text, err := json.Marshal(cfg)
	if err != nil {
		return err
	}
	if err := os.WriteFile(file, text, 0o600); err != nil {
		return err
	}
	args := append([]string{"agent", "-config-file", file}, cfg.Args...)
	running, err := launch(t.Context(), exec.Command("consul", args...), consulReady)
	if err != nil {
		return err
	}
	t.Cleanup(running.kill)
	s.addr = net.JoinHostPort("127.0.0.1", strconv.Itoa(port))
	return nil
}

// awaitHealth waits for the node's health check, which sessions depend on.
func (s *ConsulServer) awaitHealth(ctx context.Context, cfg *testutil.TestServerConfig) error {
	ctx, cancel := context.WithTimeout(ctx, startLimit)
	defer cancel()
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://"+s.addr+"/v1/health/node/"+cfg.NodeName, nil)
	if err != nil {
		return err
	}
	req.Close = true
	req.Header.Set("X-Consul-Token", cfg.ACL.Tokens.InitialManagement)
	for ; ctx.Err() == nil; time.Sleep(25 * time.Millisecond) {
		if resp, err := http.DefaultClient.Do(req); err == nil {
			checks, _ := io.ReadAll(resp.Body) // a failure means another try
			resp.Body.Close()
			if strings.Contains(string(checks), "serfHealth") {
				return nil
			}
		}
	}
	return fmt.Errorf("the node has no health check: %w", ctx.Err())
}
