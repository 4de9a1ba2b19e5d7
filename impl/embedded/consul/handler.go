package consul

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// handler serves the HTTP API over a Store.
type handler struct{ store *Store }

// endpoint serves one route. An error becomes the status of its httpError, or 500.
type endpoint func(w http.ResponseWriter, r *http.Request) error

// Handler returns the HTTP API of s. A blocking query ends when the context of its
// request does.
func Handler(s *Store) http.Handler {
	h := handler{store: s}
	mux := http.NewServeMux()
	for pattern, serve := range map[string]endpoint{
		"GET /v1/kv/{key...}":          h.readKV,
		"PUT /v1/kv/{key...}":          h.putKV,
		"DELETE /v1/kv/{key...}":       h.deleteKV,
		"PUT /v1/txn":                  h.txn,
		"PUT /v1/session/create":       h.createSession,
		"PUT /v1/session/renew/{id}":   h.renewSession,
		"PUT /v1/session/destroy/{id}": h.destroySession,
		"GET /v1/session/info/{id}":    h.sessions,
		"GET /v1/session/list":         h.sessions,
		"GET /v1/session/node/{node}":  h.sessions,
		"GET /v1/agent/self":           h.agentSelf,
		"GET /v1/status/leader":        constant(raftAddr),
		"GET /v1/status/peers":         constant([]string{raftAddr}),
	} {
		mux.Handle(pattern, h.wrap(serve))
	}
	return mux
}

// httpError is the status and body of an answer that reports a failure.
type httpError struct {
	status int
	body   string
}

func (e httpError) Error() string { return e.body }

func statusError(status int, format string, args ...any) error {
	return httpError{status, fmt.Sprintf(format, args...)}
}

func badRequest(format string, args ...any) error {
	return statusError(http.StatusBadRequest, format, args...)
}

func (h handler) wrap(serve endpoint) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		err := cmp.Or(checkPath(r.URL.Path), h.checkScope(r.URL.Query()))
		if err == nil {
			err = serve(w, r)
		}
		if err != nil {
			writeError(w, err)
		}
	}
}

// writeError is http.Error without the final newline, which the real server does not send.
func writeError(w http.ResponseWriter, err error) {
	status := http.StatusInternalServerError
	if known, ok := errors.AsType[httpError](err); ok {
		status = known.status
	}
	w.Header().Set("Content-Type", "text/plain; charset=utf-8")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.WriteHeader(status)
	_, _ = io.WriteString(w, err.Error()) // fails only if the client has gone
}

// checkPath refuses unprintable characters. Like the real server, it gives no reason.
func checkPath(path string) error {
	if strings.ContainsFunc(path, func(r rune) bool { return !unicode.IsPrint(r) }) {
		return httpError{status: http.StatusBadRequest}
	}
	return nil
}

// checkScope refuses namespaces, partitions, peers and other datacenters.
func (h handler) checkScope(params url.Values) error {
	for _, name := range []string{"ns", "namespace", "partition", "peer"} {
		if params.Get(name) != "" {
			return badRequest("%s=%s: not supported by the embedded server", name, params.Get(name))
		}
	}
	if dc := params.Get("dc"); dc != "" && dc != h.store.opts.Datacenter {
		return statusError(http.StatusInternalServerError, "No path to datacenter")
	}
	return nil
}

// query reads the parameters of a blocking query.
func query(params url.Values) (Query, error) {
	if params.Has("stale") && params.Has("consistent") {
		return Query{}, badRequest("stale and consistent exclude each other")
	}
	var q Query
	var err error
	if text := params.Get("index"); text != "" {
		if q.Index, err = strconv.ParseUint(text, 10, 64); err != nil {
			return q, badRequest("index=%s: not a number", text)
		}
	}
	if text := params.Get("wait"); text != "" {
		if q.Wait, err = time.ParseDuration(text); err != nil {
			return q, badRequest("wait=%s: not a duration such as 10s", text)
		}
	}
	return q, nil
}

func setMeta(w http.ResponseWriter, index uint64) {
	w.Header().Set("X-Consul-Index", strconv.FormatUint(index, 10))
	w.Header().Set("X-Consul-Knownleader", "true")
	w.Header().Set("X-Consul-Lastcontact", "0")
}

func writeJSON(w http.ResponseWriter, status int, v any) error {
	body, err := json.Marshal(v)
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_, err = w.Write(body)
	return err
}
