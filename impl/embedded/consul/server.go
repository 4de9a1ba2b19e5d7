package consul

import (
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync"

	"github.com/hashicorp/consul/api"
)

// Server serves a Store on a TCP port.
type Server struct {
	store    *Store
	owned    bool // Close closes the Store too
	listener net.Listener
	http     *http.Server
	running  sync.WaitGroup // the accept loop and every connection
	serveErr error
}

// Start starts an empty server on a free loopback port.
func Start(opts Options) (*Server, error) {
	store := NewStore(opts)
	s, err := Serve(store, "127.0.0.1:0")
	if err != nil {
		store.Close()
		return nil, err
	}
	s.owned = true
	return s, nil
}

// Serve starts a server for an existing Store. Close leaves the Store open, so a second
// Serve simulates a restart.
func Serve(store *Store, addr string) (*Server, error) {
	l, err := net.Listen("tcp", addr)
	if err != nil {
		return nil, fmt.Errorf("embedded consul: %w", err)
	}
	s := &Server{store: store, listener: l}
	s.http = &http.Server{Handler: Handler(store), ConnState: s.count}
	s.running.Go(func() {
		if err := s.http.Serve(l); !errors.Is(err, http.ErrServerClosed) {
			s.serveErr = err
		}
	})
	return s, nil
}

// count lets Close wait for the goroutines of all connections. The accept loop reports
// new ones, so none is added after it has ended.
func (s *Server) count(_ net.Conn, state http.ConnState) {
	switch state {
	case http.StateNew:
		s.running.Add(1)
	case http.StateClosed, http.StateHijacked:
		s.running.Done()
	}
}

// Addr returns the server's host:port.
func (s *Server) Addr() string { return s.listener.Addr().String() }

// Store returns the server's state.
func (s *Server) Store() *Store { return s.store }

// Client returns a client of the server. Its connections end with the server.
func (s *Server) Client() (*api.Client, error) {
	return api.NewClient(&api.Config{Address: s.Addr()})
}

// Close closes all connections, including those of blocking queries, and waits for the
// server's goroutines.
func (s *Server) Close() error {
	err := s.http.Close()
	s.running.Wait()
	if s.owned {
		s.store.Close()
	}
	return errors.Join(err, s.serveErr)
}
