package plaintest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"path"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/consul/api"
	"github.com/hashicorp/consul/sdk/testutil"

	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/impl/plain/onconsul"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func embeddedConsul(t *testing.T) server {
	store := consul.NewStore(consul.Options{MinTTL: time.Second})
	t.Cleanup(store.Close)
	return consulServer(t, "in-memory", consul.Transport(store))
}

func realConsul(t *testing.T) server {
	s := realserver.Consul(t, func(c *testutil.TestServerConfig) {
		c.Args = append(c.Args, "-dev", "-hcl", `session_ttl_min = "1s"`) // -dev does not wait for the disk
	})
	network := new(http.Transport)
	t.Cleanup(network.CloseIdleConnections)
	return consulServer(t, s.Addr(), network)
}

func consulServer(t *testing.T, addr string, network http.RoundTripper) server {
	open := func(network http.RoundTripper) *api.Client {
		c, err := api.NewClient(&api.Config{Address: addr, HttpClient: &http.Client{Transport: network}})
		must(t, err)
		return c
	}
	admin := open(network)
	return server{
		connect: func(file string, w *wire) client {
			c := admin
			if w != nil {
				c = open(consulWire{w, network})
			}
			return func(s settings) do {
				return onconsulFile(file, onconsul.Lock{Consul: c, Key: s.Key, TTL: s.TTL, Wait: s.Wait})
			}
		},
		remove: func(key string) error {
			_, err := admin.KV().Delete(key, nil)
			return err
		},
		expire: func(key string) error {
			pair, _, err := admin.KV().Get(key, nil)
			if err == nil {
				_, err = admin.Session().Destroy(pair.Session, nil)
			}
			return err
		},
	}
}

// consulWire sends HTTP requests through a wire.
type consulWire struct {
	*wire
	next http.RoundTripper
}

func (w consulWire) RoundTrip(r *http.Request) (reply *http.Response, err error) {
	gaveUp := w.exchange(r.Context(), w.request(r), func() string {
		if reply, err = w.next.RoundTrip(r); err != nil {
			return err.Error()
		}
		return w.reply(r, reply)
	})
	if err = cmp.Or(gaveUp, err); err != nil {
		return nil, err
	}
	return reply, nil
}

func (w consulWire) session(id string) string { return w.alias(id, w.client+"-s") }

func (w consulWire) request(r *http.Request) string {
	query, last := r.URL.Query(), path.Base(r.URL.Path)
	switch {
	case last == "create":
		var session struct{ TTL, LockDelay string }
		peek(&r.Body, &session)
		delay, _ := time.ParseDuration(session.LockDelay) // a wrong one shows as 0s
		return fmt.Sprintf("CREATE session %s, lock-delay %v", session.TTL, delay)
	case strings.HasPrefix(r.URL.Path, "/v1/session/"):
		return strings.ToUpper(path.Base(path.Dir(r.URL.Path))) + " " + w.session(last)
	case query.Has("acquire"):
		return "ACQUIRE " + last + " by " + w.session(query.Get("acquire"))
	case query.Has("release"):
		return "RELEASE " + last + " by " + w.session(query.Get("release"))
	case query.Has("index"):
		return "GET " + last + " after " + query.Get("index")
	}
	return r.Method + " " + last
}

func (w consulWire) reply(r *http.Request, reply *http.Response) string {
	var one struct{ ID string }
	var list []struct {
		TTL, Session string
		ModifyIndex  int
	}
	text := peek(&reply.Body, &one)
	peek(&reply.Body, &list)
	switch {
	case reply.StatusCode == http.StatusNotFound && r.Method == http.MethodGet:
		return "none at " + reply.Header.Get("X-Consul-Index")
	case reply.StatusCode == http.StatusNotFound:
		return "no such session"
	case one.ID != "":
		return w.session(one.ID)
	case len(list) == 0:
		return text
	case list[0].TTL != "":
		return list[0].TTL
	case list[0].Session == "":
		return fmt.Sprintf("@%d (free)", list[0].ModifyIndex)
	}
	return fmt.Sprintf("@%d of %s", list[0].ModifyIndex, w.session(list[0].Session))
}

// peek returns a body's text and leaves it unread. It decodes the text into v, if that fits.
func peek(body *io.ReadCloser, v any) string {
	text, _ := io.ReadAll(*body) // it is in memory
	*body = io.NopCloser(bytes.NewReader(text))
	_ = json.Unmarshal(text, v)
	return strings.TrimSpace(string(text))
}
