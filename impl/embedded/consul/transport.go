package consul

import (
	"net/http"
	"net/http/httptest"
)

// Transport serves the HTTP API of s without a network: each request is answered
// in the goroutine that sends it, and a blocking query blocks that goroutine on
// the clock of s. It starts no goroutine of its own.
//
// Give it to a client as api.Config{HttpClient: &http.Client{Transport: t}}.
func Transport(s *Store) http.RoundTripper { return transport{Handler(s)} }

type transport struct{ handler http.Handler }

func (t transport) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Body != nil {
		defer r.Body.Close()
	}
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	answer := httptest.NewRecorder()
	t.handler.ServeHTTP(answer, r)
	// As on a network, a caller that has given up does not get the answer.
	if err := r.Context().Err(); err != nil {
		return nil, err
	}
	resp := answer.Result()
	resp.Request, resp.ContentLength = r, int64(answer.Body.Len())
	return resp, nil
}
