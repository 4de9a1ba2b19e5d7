package etcd

import (
	"errors"
	"net/netip"
	"syscall"
	"testing"
)

// Linux only chooses ports that could be bound without SO_REUSEADDR.
func TestAStoppedServerKeepsItsPorts(t *testing.T) {
	s, err := Start(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	if err := s.Stop(); err != nil {
		t.Fatal(err)
	}
	for _, host := range []string{s.ports.client.Host, s.ports.peer.Host} {
		socket, err := syscall.Socket(syscall.AF_INET, syscall.SOCK_STREAM, 0)
		if err != nil {
			t.Fatal(err)
		}
		defer syscall.Close(socket)
		at := netip.MustParseAddrPort(host)
		err = syscall.Bind(socket, &syscall.SockaddrInet4{Addr: at.Addr().As4(), Port: int(at.Port())})
		if !errors.Is(err, syscall.EADDRINUSE) {
			t.Errorf("binding %s = %v, want EADDRINUSE", host, err)
		}
	}
}
