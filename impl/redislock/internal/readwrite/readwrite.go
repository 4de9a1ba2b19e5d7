// Package readwrite is what the read-write lock says to Redis: a set of holds to
// write and one of holds to read, each hold with an end of its own.
//
// It is apart from package redislock so that the antipatterns can take all of it
// and change the one thing that they get wrong.
package readwrite

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// ErrUpgrade is redislock.ErrUpgrade.
var ErrUpgrade = fmt.Errorf("%w: an owner that reads cannot become the writer", lock.ErrInvalid)

// Mode is what a lease is for.
type Mode string

// The two modes.
const (
	Reading Mode = "read"
	Writing Mode = "write"
)

// Protocol implements engine.Protocol for one of the two modes.
type Protocol struct {
	Conn engine.Conn
	Mode Mode
	// Fencing numbers the grants to write.
	Fencing bool
	// Precedence is how long a waiting writer keeps new readers out after each of its
	// attempts. Zero means that writers are not preferred.
	Precedence time.Duration
}

// Sets are the keys of the holds to write and of those to read, in this order.
func Sets(c engine.Claim) []string { return []string{c.Key, c.Beside("readers")} }

func waitingWriters(c engine.Claim) string { return c.Beside("writers") }

// holds is where the leases of this mode stand.
func (p Protocol) holds(c engine.Claim) string {
	if p.Mode == Reading {
		return Sets(c)[1]
	}
	return Sets(c)[0]
}

// Hold is how a claim stands in its set, and mine how all holds of its owner begin.
// The length in front keeps the beginning of one owner's holds from being that of
// another's.
func Hold(c engine.Claim) (mine, hold string) {
	mine = strconv.Itoa(len(c.Owner)) + ":" + c.Owner + ":"
	return mine, mine + c.Hold
}

// Grant adds a hold unless one of another owner, or a preferred writer, is in the way.
func (p Protocol) Grant(ctx context.Context, c engine.Claim) (engine.Outcome, error) {
	if err := p.Conn.CheckBeside(c); err != nil {
		return engine.Outcome{}, err
	}
	mine, hold := Hold(c)
	keys, args := Sets(c), []any{string(p.Mode), mine, hold, c.Millis()}
	switch {
	case c.Queued:
		keys, args = append(keys, waitingWriters(c)), append(args, p.Precedence.Milliseconds())
	case p.Precedence > 0 && p.Mode == Reading:
		keys, args = append(keys, waitingWriters(c)), append(args, 0)
	}
	out, err := lua.RWAcquire.RunGrant(ctx, p.Conn, c, p.Fencing, keys, args...)
	if errors.Is(err, lua.ErrRefused) {
		err = ErrUpgrade
	}
	return out, err
}

// Renew lengthens the hold.
func (p Protocol) Renew(ctx context.Context, c engine.Claim) (bool, error) {
	_, hold := Hold(c)
	return lua.HoldRenew.Run(ctx, p.Conn, c, []string{p.holds(c)}, hold, c.Millis()).Bool()
}

// Release ends the hold, or the precedence of a writer that has not got one.
func (p Protocol) Release(ctx context.Context, c engine.Claim) (bool, error) {
	_, hold := Hold(c)
	released, err := lua.RWRelease.RunRelease(ctx, p.Conn, c, p.holds(c), hold, c.Channel)
	if c.Queued && !released && err == nil {
		err = lua.RWWithdraw.Run(ctx, p.Conn, c, []string{waitingWriters(c)}, hold, c.Channel).Err()
	}
	return released, err
}

// Remaining is the time to the end of the last hold in the way.
func (p Protocol) Remaining(_ context.Context, _ engine.Claim, refused engine.Outcome) (time.Duration, error) {
	return engine.UntilExpired(refused.PTTL), nil
}
