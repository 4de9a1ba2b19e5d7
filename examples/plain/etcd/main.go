// Three workers compete for the plain etcd lock. Without an address, etcd runs in this process.
//
//	go run ./examples/plain/etcd [localhost:2379]
package main

import (
	"context"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"

	"github.com/lockstep-sim/lockstep/examples/plain/internal/example"
	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/impl/plain/onetcd"
)

func main() { example.Main("localhost:2379", run) }

func run(address string) error {
	if address == "" {
		server, err := etcd.Start(context.Background())
		if err != nil {
			return err
		}
		defer server.Close()
		address = server.Endpoint()
	}
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{address}, Logger: zap.NewNop()})
	if err != nil {
		return err
	}
	defer client.Close()

	lock := onetcd.Lock{
		Etcd: client,
		Key:  example.Key,
		TTL:  15 * time.Second,
		Wait: time.Minute,
	}
	return example.Compete(lock.Do)
}
