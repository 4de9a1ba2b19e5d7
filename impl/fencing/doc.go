// Package fencing is for production use: it protects a resource from holders that have lost their lock.
//
//	locker, err := lock.Open(ctx, "embedded:redis?fencing=true") // or any other lock with tokens
//	if err != nil {
//		log.Fatal(err)
//	}
//	defer locker.Close()
//	stock := fencing.NewResource(map[string]int64{"mugs": 10})
//	var tokens []lock.Token
//	sell := func(ctx context.Context) error {
//		token, _ := lock.TokenFrom(ctx)
//		tokens = append(tokens, token)
//		mugs, err := stock.Raise("mugs", token) // reads, and shuts out earlier holders
//		if err != nil {
//			return err
//		}
//		return stock.Write("mugs", mugs-1, token)
//	}
//	fmt.Println(lock.Do(ctx, locker, "mugs", sell))
//	fmt.Println(lock.Do(ctx, locker, "mugs", sell)) // has a higher token
//	late := stock.Write("mugs", 9, tokens[0])
//	fmt.Println("the first holder's late write is stale:", errors.Is(late, fencing.ErrStale))
//
// The code also imports:
//
//	github.com/lockstep-sim/lockstep/impl/drivers/embedded/redis
//	github.com/lockstep-sim/lockstep/impl/lock
//
// # Guarantees
//
// A lock cannot stop a holder that pauses beyond its lease and then writes, but the resource can.
// [Resource] refuses a write with [ErrStale] if it has accepted a larger token for that name. The
// check and the write are atomic. See Martin Kleppmann, "How to do distributed locking",
// https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html.
//
// # Limits
//
// The check must happen where the data is, and a Resource keeps its data in memory. For rows in a
// database, use package fencing/sqlfencing or fencing/pgxfencing.
//
// A former holder's write is still accepted until its successor has written, or called [Resource.Raise].
//
// Tokens must only grow, but a failover of Redis can repeat one. [ByGrant] also refuses a second
// owner with the same token. [ByMark] is for locks that have no tokens.
package fencing
