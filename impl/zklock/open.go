package zklock

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// Scheme is the scheme of the URLs that [Open] takes.
const Scheme = "zk"

// Owned is a [Mutex] together with its client.
type Owned struct {
	*Mutex
	client *zkconn.Client
}

// Open connects to ZooKeeper and makes a mutex there. The URL names the servers
// of one ensemble, and where wanted a user, the base path and the session
// timeout:
//
//	zk://[user:password@]host[:port][,host[:port]...][/base][?timeout=10s]
//
// A URL of another form is lock.ErrInvalid. The caller must Close the result,
// which closes the client too.
func Open(ctx context.Context, rawURL string) (*Owned, error) {
	a, err := lock.ParseAddress(rawURL)
	if err != nil {
		return nil, fmt.Errorf("zklock: open: %w", err)
	}
	o, err := open(ctx, a)
	if err != nil {
		return nil, fmt.Errorf("zklock: open: %w", a.Redact(err))
	}
	return o, nil
}

func open(ctx context.Context, a lock.Address) (*Owned, error) {
	if a.Scheme != Scheme {
		return nil, fmt.Errorf("%w: the URL does not begin with %s://", lock.ErrInvalid, Scheme)
	}
	servers, err := a.HostPorts("2181")
	dial := zkconn.Config{Servers: servers, SessionTimeout: a.Params.Duration("timeout", 0)}
	if a.User != nil {
		password, _ := a.User.Password()
		dial.Auth = a.User.Username() + ":" + password
	}
	cfg := Config{Base: strings.TrimSuffix(a.Path, "/")}
	_, invalid := engine.Config(cfg).WithDefaults()
	if err := cmp.Or(err, a.Params.Err(), invalid); err != nil {
		return nil, err
	}
	client, err := zkconn.Dial(ctx, dial)
	if err != nil {
		return nil, err
	}
	m, err := New(client, cfg)
	if err != nil {
		client.Close()
		return nil, err
	}
	return &Owned{Mutex: m, client: client}, nil
}

// Close closes the mutex and then its client.
func (o *Owned) Close() error {
	err := o.Mutex.Close()
	o.client.Close()
	return err
}
