// Three workers compete for the plain Redis lock. Without an address, Redis runs in this process.
//
//	go run ./examples/plain/redis [localhost:6379]
package main

import (
	"time"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/logging"

	"github.com/lockstep-sim/lockstep/examples/plain/internal/example"
	"github.com/lockstep-sim/lockstep/impl/embedded/redisd"
	"github.com/lockstep-sim/lockstep/impl/plain/onredis"
)

func main() { example.Main("localhost:6379", run) }

func run(address string) error {
	if address == "" {
		server, err := redisd.Listen()
		if err != nil {
			return err
		}
		defer server.Close()
		address = server.Addr()
	}
	logging.Disable() // the client would repeat its errors
	client := redis.NewClient(&redis.Options{Addr: address, ContextTimeoutEnabled: true, MaxRetries: -1})
	defer client.Close()

	lock := onredis.Lock{
		Redis: client,
		Key:   example.Key,
		TTL:   30 * time.Second,
		Wait:  time.Minute,
		Poll:  50 * time.Millisecond,
	}
	return example.Compete(lock.Do)
}
