// "lockstep practice check" builds and runs this program. Your work belongs in ../lock.go.
package main

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"

	mylock "github.com/lockstep-sim/lockstep/exercise"
	"github.com/lockstep-sim/lockstep/internal/practice/own/gocheck"
)

func main() { gocheck.Main(do, mylock.ErrHeld) }

func do(ctx context.Context, client *redis.Client, key string, ttl time.Duration, work gocheck.Work) error {
	return (&mylock.Lock{Redis: client, Key: key, TTL: ttl}).Do(ctx, work)
}
