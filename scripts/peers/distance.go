package main

import (
	"bytes"
	"io"
	"net"
	"os"
	"time"

	"golang.org/x/sys/unix"
)

// distance is the time that a delaying relay adds to a round trip, as in a data centre.
const distance = 500 * time.Microsecond

// startDelay returns a relay to addr that holds every reply back for distance. Closing it
// stops new connections; the others end with their clients.
func startDelay(addr string) (net.Listener, error) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return nil, err
	}
	go func() {
		for client, err := l.Accept(); err == nil; client, err = l.Accept() {
			go forward(client, addr)
		}
	}()
	return l, nil
}

// forward serves one connection. A failure closes it, which the measured client reports.
func forward(client net.Conn, addr string) {
	defer client.Close()
	server, err := net.Dial("tcp", addr)
	if err != nil {
		return
	}
	go func() {
		defer server.Close()
		_, _ = io.Copy(server, client)
	}()
	copyLate(client, server)
}

// copyLate copies until src ends. It keeps reading while earlier data waits, so the delays of
// pipelined replies overlap as on a wire. It waits on a timerfd, because Go's own timers round
// an idle process's wait up to a millisecond.
func copyLate(dst io.Writer, src io.Reader) {
	fd, err := unix.TimerfdCreate(unix.CLOCK_MONOTONIC, unix.TFD_NONBLOCK|unix.TFD_CLOEXEC)
	exitOn(err)
	timer := os.NewFile(uintptr(fd), "timer")
	defer timer.Close()
	type chunk struct {
		data []byte
		due  time.Time
	}
	chunks := make(chan chunk, 64)
	go func() {
		defer close(chunks)
		buf := make([]byte, 32<<10)
		for n, err := src.Read(buf); err == nil; n, err = src.Read(buf) {
			chunks <- chunk{bytes.Clone(buf[:n]), time.Now().Add(distance)}
		}
	}()
	for c := range chunks {
		wait := unix.NsecToTimespec(max(time.Until(c.due).Nanoseconds(), 1)) // 0 would stop the timer
		exitOn(unix.TimerfdSettime(fd, 0, &unix.ItimerSpec{Value: wait}, nil))
		_, err := timer.Read(make([]byte, 8))
		exitOn(err)
		_, _ = dst.Write(c.data) // once the client has gone, forward closes src
	}
}
