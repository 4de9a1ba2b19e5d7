// Three workers compete for the plain Consul lock. Without an address, a server runs in this process.
//
//	go run ./examples/plain/consul [localhost:8500]
package main

import (
	"time"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/examples/plain/internal/example"
	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/impl/plain/onconsul"
)

func main() { example.Main("localhost:8500", run) }

func run(address string) error {
	if address == "" {
		server, err := consul.Start(consul.Options{})
		if err != nil {
			return err
		}
		defer server.Close()
		address = server.Addr()
	}
	client, err := api.NewClient(&api.Config{Address: address})
	if err != nil {
		return err
	}

	lock := onconsul.Lock{
		Consul: client,
		Key:    example.Key,
		TTL:    15 * time.Second,
		Wait:   time.Minute,
	}
	return example.Compete(lock.Do)
}
