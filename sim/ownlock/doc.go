// Package ownlock describes a lock that you wrote, so that the simulator can run it in
// scenarios with kind=own.
//
//	mine := &ownlock.Lock{
//		Store: "redis",
//		New: func(env ownlock.Env) (lock.Locker, error) { // call your own constructor here
//			return onredis.Locker{Client: env.Redis, Clock: env.Clock, TTL: env.TTL}, nil
//		},
//	}
//	result, err := runner.Run(ctx, scenario, "crash", runner.Options{Lock: mine})
//
// Package runner has the whole example. Package breaktest searches for the lock's defects, and
// docs/own-lock.md explains what such a lock may and may not do.
package ownlock
