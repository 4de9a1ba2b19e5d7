package main

import (
	"io"
	"net"
	"slices"
	"testing"
	"time"
)

// A busy machine only adds time, so the fastest round trip shows the relay's own delay.
func TestStartDelay_addsHalfAMillisecond(t *testing.T) {
	echo, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer echo.Close()
	go func() {
		if conn, err := echo.Accept(); err == nil {
			defer conn.Close()
			_, _ = io.Copy(conn, conn)
		}
	}()
	relay, err := startDelay(echo.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer relay.Close()
	conn, err := net.Dial("tcp", relay.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	trips, err := timeFor(t.Context(), 300*time.Millisecond, func() error {
		_, _ = conn.Write([]byte{1}) // the read reports a broken connection
		_, err := conn.Read(make([]byte, 1))
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("fastest %v, median %v", slices.Min(trips), quantile(trips, 0.5))
	if fastest := slices.Min(trips); fastest < distance || fastest > distance*3/2 {
		t.Errorf("the fastest round trip took %v, want little more than %v", fastest, distance)
	}
}
