package etcd

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"syscall"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.etcd.io/etcd/server/v3/etcdserver"
	"google.golang.org/grpc"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

const clusterSize = 3

// Timing of a cluster in milliseconds. The election timeout is long, so that a busy
// machine causes few elections, but still allows leases of [MinTTL].
const (
	clusterTickMs     = 60
	clusterElectionMs = 600
)

// Cluster is three etcd members in this process. Its methods are safe for concurrent use.
type Cluster struct {
	dir       string
	endpoints []string
	members   []*instance
	relays    []*relay
	stop      sync.Once
}

// StartCluster starts a cluster and waits until all members answer, or until ctx
// ends. The caller must Close it.
func StartCluster(ctx context.Context) (*Cluster, error) {
	for try := 1; ; try++ {
		dir, err := os.MkdirTemp("", "lockstep-etcd-")
		if err != nil {
			return nil, fmt.Errorf("embedded etcd: make the data folder: %w", err)
		}
		c := &Cluster{dir: dir}
		if err = c.start(ctx); err == nil {
			return c, nil
		}
		if err = errors.Join(err, c.Close()); try == portTries || !errors.Is(err, syscall.EADDRINUSE) {
			return nil, fmt.Errorf("embedded etcd: start a cluster: %w", err)
		}
	}
}

// start starts all members before it waits for any, since none is ready without a majority.
func (c *Cluster) start(ctx context.Context) error {
	name := func(i int) string { return fmt.Sprint("member", i) }
	var initial []string
	var reserved []*ports
	for i := range clusterSize {
		at, err := reservePorts()
		if err != nil {
			return err
		}
		defer at.release() // a member never restarts
		reserved = append(reserved, at)
		r, err := startRelay(at.peer.Host)
		if err != nil {
			return err
		}
		c.relays = append(c.relays, r)
		initial = append(initial, name(i)+"=http://"+r.url().Host)
	}
	for i, at := range reserved {
		cfg := config(filepath.Join(c.dir, name(i)), at)
		cfg.Name, cfg.InitialCluster = name(i), strings.Join(initial, ",")
		cfg.AdvertisePeerUrls = []url.URL{c.relays[i].url()}
		cfg.TickMs, cfg.ElectionMs = clusterTickMs, clusterElectionMs
		m, err := startMember(cfg)
		if err != nil {
			return err
		}
		c.members, c.endpoints = append(c.members, m), append(c.endpoints, at.client.String())
	}
	for _, m := range c.members {
		if err := m.ready(ctx); err != nil {
			return err
		}
	}
	return nil
}

// Endpoints returns the members' URLs for clients.
func (c *Cluster) Endpoints() []string { return slices.Clone(c.endpoints) }

// NewClient returns a client of all members, like [Server.NewClient].
func (c *Cluster) NewClient(opts ...grpc.DialOption) (*clientv3.Client, error) {
	return newClient(c.Endpoints(), opts)
}

// CutOffFollower drops all Raft messages between one follower and its peers, until
// heal is called. Clients still reach that member. It returns once the member has
// noticed that it has no leader, or with the error of ctx.
func (c *Cluster) CutOffFollower(ctx context.Context) (heal func(), err error) {
	// Disconnected members may all believe that they lead; then the first one is used.
	follower := c.members[max(0, slices.IndexFunc(c.members, follows))].etcd.Server
	c.links(follower, func(from, to *etcdserver.EtcdServer) { from.CutPeer(to.MemberID()) })
	heal = func() {
		c.links(follower, func(from, to *etcdserver.EtcdServer) { from.MendPeer(to.MemberID()) })
	}
	for follower.Leader() != 0 {
		if err := clock.Real().Sleep(ctx, clusterTickMs*time.Millisecond); err != nil {
			heal()
			return nil, err
		}
	}
	return heal, nil
}

func follows(m *instance) bool { return m.etcd.Server.Leader() != m.etcd.Server.MemberID() }

// links calls f for both directions between a member and each of its peers.
func (c *Cluster) links(member *etcdserver.EtcdServer, f func(from, to *etcdserver.EtcdServer)) {
	for _, m := range c.members {
		if peer := m.etcd.Server; peer != member {
			f(member, peer)
			f(peer, member)
		}
	}
}

// Close stops the members and removes their data. Closing again does nothing.
func (c *Cluster) Close() error {
	c.stop.Do(func() {
		for _, m := range c.members {
			m.etcd.Server.HardStop() // a leader would first try to hand over, for seconds
		}
		for _, r := range c.relays {
			r.close()
		}
		for _, m := range c.members {
			m.stop()
		}
	})
	return os.RemoveAll(c.dir)
}
