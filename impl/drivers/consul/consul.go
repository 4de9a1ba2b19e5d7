// Package consul is the lock.Open driver for Consul: it registers the scheme consul, which opens a
// lock of package consullock. Import it for its side effect.
//
//	consul://[:token@]host[:port]
//
// The default port is 8500. Parameters, besides those of package drivers:
//
//	session    the session's TTL, 15s; from minttl to 24h
//	ttl        another name for session
//	minttl     the session_ttl_min of the server, 10s
//	lockdelay  session, within 15s to 60s; 0s means none, and needs accept=lock-delay
//	wait       limit of one blocking query, 1m; see consullock.Config.Wait
//	timeout    see consullock.Config.RequestTimeout
//	tls        whether to connect over TLS, as the environment says
//	token      alternative to the token before the @
//
// fencing=true refuses an agent that runs with -dev, unless the URL has accept=data-loss.
//
// A path is ignored with a warning; prefix separates keys.
//
// The variables of Consul's own command line apply where the URL is silent. CONSUL_HTTP_SSL=true
// turns TLS on, and so does a CONSUL_HTTP_ADDR with https://, whose host is not used. If the URL names
// a PEM file, the variables for certificates and their verification are ignored.
package consul

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/consulurl"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/internal/urlopt"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

const defaultPort = "8500"

func init() { handle.Register("consul", open) }

func open(ctx context.Context, a lock.Address) (lock.Client, error) {
	cfg := consulurl.Config(a.Params)
	host, errHost := a.HostPort(defaultPort)
	variable, errEnv := tlsVariable()
	secure, errTLS := readTLS(a.Params, variable != "")
	token, errToken := readToken(a)
	if err := cmp.Or(errHost, a.Params.Err(), errToken, errTLS, errEnv); err != nil {
		return nil, err
	}
	env := api.DefaultConfig()
	transport := env.Transport
	conn := &api.Config{Scheme: "http", Address: host, Token: token, HttpAuth: env.HttpAuth, Transport: transport}
	if secure != nil {
		conn.Scheme = "https"
	}
	if urlopt.TLSFiles(a.Params).Given() { // otherwise the client reads CONSUL_CACERT and the like
		transport.TLSClientConfig = secure
	}
	client, err := api.NewClient(conn)
	if err != nil {
		return nil, err
	}
	c, err := consulurl.Open(ctx, client, cfg, transport.CloseIdleConnections)
	if variable != "" && errors.Is(err, http.ErrSchemeMismatch) {
		return nil, fmt.Errorf("%w; %s asks for TLS: use the agent's HTTPS port, or add tls=false", err, variable)
	}
	if err != nil {
		return nil, urlopt.SuggestTLS(err, secure, "add tls=true")
	}
	return handle.Warn(c, urlopt.IgnoredPath(a)), nil
}

// readToken refuses a user name without a token, which Consul would treat as anonymous.
func readToken(a lock.Address) (string, error) {
	a.Params.Alias("password", "token")
	user, token, err := urlopt.Login(a)
	if user != "" && token == "" {
		return "", fmt.Errorf("%w: Consul needs a token, not a name: write consul://:TOKEN@host", lock.ErrInvalid)
	}
	return token, err
}
