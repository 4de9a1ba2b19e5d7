// Package lua holds the scripts of the locks on Redis, one file each, and runs
// scripts. What does not belong here: the decision which script to run when, and
// scripts that are wrong, which stand beside the antipattern that runs them.
package lua

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
)

// ErrRefused is the answer of a script to a request that it will never grant.
var ErrRefused = fmt.Errorf("%w: the server refuses it for good", lock.ErrInvalid)

// ErrForeign is the answer of a script whose key holds somebody else's data.
var ErrForeign = fmt.Errorf("%w: the key holds data that is not a lock", lock.ErrInvalid)

// Script is one file. It is immutable.
type Script struct {
	// Name is the name of the file.
	Name string
	// SHA is the hexadecimal digest by which EVALSHA names it.
	SHA string
	// Source is its content.
	Source string
}

// New makes the script of a file.
func New(name, source string) *Script {
	return &Script{Name: name, SHA: redis.NewScript(source).Hash(), Source: source}
}

// Run runs the script by its digest, and by its source when the server does not
// know the digest: it has then run nothing, so the second request is no retry.
func (s *Script) Run(ctx context.Context, conn engine.Conn, c engine.Claim, keys []string, args ...any) *redis.Cmd {
	cmd := conn.Do(ctx, c, call("EVALSHA", s.SHA, keys, args)...)
	if err := cmd.Err(); err != nil && (errors.Is(err, redis.ErrNoScript) || redis.HasErrorPrefix(err, "NOSCRIPT")) {
		return conn.Do(ctx, c, call("EVAL", s.Source, keys, args)...)
	}
	return cmd
}

// RunRelease runs a script that ends in wake.lua, on key and the claim's line.
func (s *Script) RunRelease(ctx context.Context, conn engine.Conn, c engine.Claim, key string, args ...any) (released bool, err error) {
	var aborted error
	err = c.WithLine(func(c engine.Claim, line ...string) (err error) {
		released, err = s.Run(ctx, conn, c, append(append(make([]string, 0, 2), key), line...), args...).Bool()
		if engine.Aborted(err) {
			// The line is not the cause, and a second run would take a half-released lock for a lost one.
			aborted, err = err, nil
		}
		return err
	})
	return released, cmp.Or(aborted, err)
}

// RunPair runs a script that answers with two numbers.
func (s *Script) RunPair(
	ctx context.Context, conn engine.Conn, c engine.Claim, keys []string, args ...any,
) (first, second int64, err error) {
	answer, err := s.Run(ctx, conn, c, keys, args...).Int64Slice()
	if err != nil {
		return 0, 0, err
	}
	if len(answer) != 2 {
		return 0, 0, fmt.Errorf("%s answered %d values instead of 2", s.Name, len(answer))
	}
	return answer[0], answer[1], nil
}

// RunGrant runs a script that answers {1, token}, {0, milliseconds}, {-1, 0} for
// [ErrRefused] or {-2, 0} for [ErrForeign]. If the claim is numbered, the token counter
// is added to the keys and the outcome has the token.
func (s *Script) RunGrant(
	ctx context.Context, conn engine.Conn, c engine.Claim, numbered bool, keys []string, args ...any,
) (engine.Outcome, error) {
	if numbered {
		keys = append(keys, c.TokenKey)
	}
	granted, value, err := s.RunPair(ctx, conn, c, keys, args...)
	switch {
	case err != nil:
		return engine.Outcome{}, err
	case granted == 0:
		return engine.Outcome{PTTL: value}, nil
	case granted == -2:
		return engine.Outcome{}, ErrForeign
	case granted < 0:
		return engine.Outcome{}, ErrRefused
	case numbered:
		return engine.Outcome{Granted: true, Token: lock.Token(value), HasToken: true}, nil
	}
	return engine.Outcome{Granted: true}, nil
}

func call(command, script string, keys []string, args []any) []any {
	all := make([]any, 0, 3+len(keys)+len(args))
	all = append(all, command, script, len(keys))
	for _, k := range keys {
		all = append(all, k)
	}
	return append(all, args...)
}
