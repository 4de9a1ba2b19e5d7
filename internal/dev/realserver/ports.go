package realserver

import (
	"errors"
	"fmt"
	"net"
	"testing"
)

// onFreePort calls start with a loopback port that is reserved until the test ends.
// It tries another port if the server exits at once, as it does when a port that it
// needs is taken.
func onFreePort(t testing.TB, start func(port int) error) error {
	for try := 1; ; try++ {
		port, err := reservePort(t)
		if err != nil {
			return fmt.Errorf("find a free port: %w", err)
		}
		if err = start(port); !errors.Is(err, errExited) || try == portTries {
			return err
		}
	}
}

// reservePort returns a loopback port on which nobody listens. An accepted connection
// keeps the system from giving the port to another test between a Kill and a Restart.
// The server can still bind it, with SO_REUSEADDR.
func reservePort(t testing.TB) (int, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return 0, err
	}
	defer l.Close()
	near, err := net.Dial("tcp", l.Addr().String())
	if err != nil {
		return 0, err
	}
	t.Cleanup(func() { _ = near.Close() })
	far, err := l.Accept()
	if err != nil {
		return 0, err
	}
	t.Cleanup(func() { _ = far.Close() })
	return l.Addr().(*net.TCPAddr).Port, nil
}
