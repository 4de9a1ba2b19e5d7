// Package zkurl reads a zk:// URL, for both lock.Open and zklock.Open.
package zkurl

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/urlopt"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

const defaultPort = "2181"

// Settings are the contents of a URL.
type Settings struct {
	Conn           zkconn.Config
	Base           string
	RequestTimeout time.Duration
	// Warning is set if the URL has timeout without session. The two functions
	// read such a URL differently.
	Warning error
}

var errTimeoutAlone = errors.New("without session, the URL's timeout limits a request for lock.Open, but is the session timeout " +
	"for zklock.Open; write session=… for the session, and timeout limits a request for both")

// Parse reads a and checks its parameters. The error is lock.ErrInvalid.
func Parse(a lock.Address) (Settings, error) {
	p := a.Params
	servers, errHosts := a.HostPorts(defaultPort)
	secure, errTLS := urlopt.TLS(p, false)
	user, password, errLogin := urlopt.Login(a)
	s := Settings{
		Conn:           zkconn.Config{Servers: servers, SessionTimeout: urlopt.Session(p, 0), DialTimeout: p.Duration("dial", 0)},
		Base:           strings.TrimSuffix(a.Path, "/"),
		RequestTimeout: p.Duration("timeout", 0),
	}
	if s.RequestTimeout != 0 && s.Conn.SessionTimeout == 0 {
		s.Warning = errTimeoutAlone
	}
	if a.User != nil || user+password != "" {
		s.Conn.Auth = user + ":" + password
	}
	if secure != nil {
		s.Conn.Dialer = dialTLS(secure, servers)
	}
	return s, cmp.Or(errHosts, p.Err(), errLogin, errTLS)
}

// Dial connects and waits for a session.
func (s Settings) Dial(ctx context.Context) (*zkconn.Client, error) {
	var accepted atomic.Bool
	if s.Conn.Dialer == nil {
		s.Conn.Dialer = func(network, address string, timeout time.Duration) (net.Conn, error) {
			conn, err := net.DialTimeout(network, address, timeout)
			accepted.CompareAndSwap(false, err == nil)
			return conn, err
		}
	}
	client, err := zkconn.Dial(ctx, s.Conn)
	// When a server hangs up, the client retries and drops the cause.
	if accepted.Load() && (errors.Is(err, zkconn.ErrDisconnected) || errors.Is(err, context.DeadlineExceeded)) {
		return nil, urlopt.MayExpectTLS(err, "add tls=true")
	}
	return client, err
}

// dialTLS accepts a certificate for any of the servers, because the client resolves
// their names before it dials.
func dialTLS(cfg *tls.Config, servers []string) func(network, address string, timeout time.Duration) (net.Conn, error) {
	names := make([]string, len(servers))
	for i, server := range servers {
		names[i], _, _ = net.SplitHostPort(server) // lock.ParseAddress has checked it
	}
	urlopt.AcceptNames(cfg, names...)
	return func(network, address string, timeout time.Duration) (net.Conn, error) {
		const roundTrips = 3 // timeout covers only the TCP handshake
		conn, err := tls.DialWithDialer(&net.Dialer{Timeout: roundTrips * timeout}, network, address, cfg)
		if err != nil {
			return nil, err
		}
		return conn, nil
	}
}
