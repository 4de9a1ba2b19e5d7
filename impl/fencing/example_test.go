package fencing_test

import (
	"context"
	"errors"
	"fmt"
	"log"

	_ "github.com/lockstep-sim/lockstep/impl/drivers/embedded/redis"
	"github.com/lockstep-sim/lockstep/impl/fencing"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func Example() {
	ctx := context.Background()
	locker, err := lock.Open(ctx, "embedded:redis?fencing=true") // or any other lock with tokens
	if err != nil {
		log.Fatal(err)
	}
	defer locker.Close()
	stock := fencing.NewResource(map[string]int64{"mugs": 10})
	var tokens []lock.Token
	sell := func(ctx context.Context) error {
		token, _ := lock.TokenFrom(ctx)
		tokens = append(tokens, token)
		mugs, err := stock.Raise("mugs", token) // reads, and shuts out earlier holders
		if err != nil {
			return err
		}
		return stock.Write("mugs", mugs-1, token)
	}
	fmt.Println(lock.Do(ctx, locker, "mugs", sell))
	fmt.Println(lock.Do(ctx, locker, "mugs", sell)) // has a higher token
	late := stock.Write("mugs", 9, tokens[0])
	fmt.Println("the first holder's late write is stale:", errors.Is(late, fencing.ErrStale))
	// Output:
	// <nil>
	// <nil>
	// the first holder's late write is stale: true
}
