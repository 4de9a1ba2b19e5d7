// Three workers compete for the plain ZooKeeper lock. Without an address, a server runs in this process.
//
//	go run ./examples/plain/zookeeper [localhost:2181]
package main

import (
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/lockstep-sim/lockstep/examples/plain/internal/example"
	embedded "github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/plain/onzookeeper"
)

func main() { example.Main("localhost:2181", run) }

func run(address string) error {
	if address == "" {
		server, err := embedded.Listen(embedded.Options{})
		if err != nil {
			return err
		}
		defer server.Close()
		address = server.Addr()
	}
	connect := func(timeout time.Duration) (*zk.Conn, error) {
		conn, _, err := zk.Connect([]string{address}, timeout, zk.WithLogInfo(false))
		return conn, err
	}

	lock := onzookeeper.Lock{
		Connect: connect,
		Key:     "/" + example.Key,
		TTL:     30 * time.Second,
		Wait:    time.Minute,
	}
	return example.Compete(lock.Do)
}
