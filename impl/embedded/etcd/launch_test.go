package etcd

import (
	"errors"
	"net"
	"syscall"
	"testing"
)

// The repetition of a start hangs on this error being recognisable through
// everything that etcd wraps around it.
func TestATakenPortIsRecognised(t *testing.T) {
	at, err := reservePorts()
	if err != nil {
		t.Fatal(err)
	}
	defer at.release()
	taken, err := net.Listen("tcp", at.client.Host)
	if err != nil {
		t.Fatal(err)
	}
	defer taken.Close()
	run, err := launch(t.Context(), t.TempDir(), at)
	if run != nil {
		run.stop()
	}
	if !errors.Is(err, syscall.EADDRINUSE) {
		t.Fatalf("launch on a taken port = %v, want EADDRINUSE", err)
	}
}
