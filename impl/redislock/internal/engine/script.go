package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// ErrNotALock means that a script found other data in the lock's key.
var ErrNotALock = fmt.Errorf("%w: the key holds data that is not a lock", lock.ErrInvalid)

// The first value in the reply of a script that refuses a grant. A grant is {1, token}.
const (
	statusHeld     = 0  // the second value is the time to wait, in milliseconds
	statusUpgrade  = -1 // see ErrUpgrade
	statusNotALock = -2
)

// Run sends EVALSHA, and then EVAL if the server does not know the script.
func (c Conn) Run(ctx context.Context, s Spec, script *lua.Script, keys []string, args ...any) *redis.Cmd {
	cmd := c.Do(ctx, s, evalArgs("EVALSHA", script.SHA, keys, args)...)
	if err := cmd.Err(); err != nil && (errors.Is(err, redis.ErrNoScript) || redis.HasErrorPrefix(err, "NOSCRIPT")) {
		return c.Do(ctx, s, evalArgs("EVAL", script.Source, keys, args)...)
	}
	return cmd
}

// RunPair runs a script that returns two numbers.
func (c Conn) RunPair(ctx context.Context, s Spec, script *lua.Script, keys []string, args ...any) (first, second int64, err error) {
	pair, err := c.Run(ctx, s, script, keys, args...).Int64Slice()
	if err != nil {
		return 0, 0, err
	}
	if len(pair) != 2 {
		return 0, 0, fmt.Errorf("%s answered %d values instead of 2", script.Name, len(pair))
	}
	return pair[0], pair[1], nil
}

// RunGrant runs a script that returns a status and a value. With fencing it appends the
// token counter and its note to keys, and the outcome has the token.
func (c Conn) RunGrant(ctx context.Context, s Spec, script *lua.Script, fencing bool, keys []string, args ...any) (Outcome, error) {
	if fencing && !clock.Simulated(c.clk) { // a simulator counts from 1, which is easier to read
		args = append(args, "clock")
	}
	var status, value int64
	run := func(more ...string) (err error) {
		status, value, err = c.RunPair(ctx, s, script, append(keys, more...), args...)
		return err
	}
	var err error
	switch {
	case !fencing:
		err = run()
	case script == lua.Acquire: // a mutex never grants twice to one owner
		err = run(s.TokenKey)
	default:
		err = WithNote(s, func(noteKey string) error { return run(s.TokenKey, noteKey) })
	}
	switch {
	case err != nil:
		return Outcome{}, err
	case status == statusHeld:
		return Outcome{PTTL: value}, nil
	case status == statusUpgrade:
		return Outcome{}, ErrUpgrade
	case status <= statusNotALock:
		return Outcome{}, ErrNotALock
	case fencing:
		return Outcome{Granted: true, Token: lock.Token(value), HasToken: true}, nil
	}
	return Outcome{Granted: true}, nil
}

// RunRelease runs a script that ends in wake.lua, on key and the lock's queue.
func (c Conn) RunRelease(ctx context.Context, s Spec, script *lua.Script, key string, args ...any) (released bool, err error) {
	var aborted error
	err = c.withQueue(s, func(s Spec, queueKey ...string) (err error) {
		keys := append(make([]string, 0, 2), key)
		released, err = c.Run(ctx, s, script, append(keys, queueKey...), args...).Bool()
		if Aborted(err) {
			// The queue is not the cause, and a second run would report a half-released lock as lost.
			aborted, err = err, nil
		}
		return err
	})
	return released, cmp.Or(aborted, err)
}

func evalArgs(command, script string, keys []string, args []any) []any {
	all := make([]any, 0, 3+len(keys)+len(args))
	all = append(all, command, script, len(keys))
	for _, k := range keys {
		all = append(all, k)
	}
	return append(all, args...)
}
