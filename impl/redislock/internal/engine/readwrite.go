package engine

import (
	"context"
	"fmt"
	"strconv"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// ErrUpgrade is redislock.ErrUpgrade.
var ErrUpgrade = fmt.Errorf("%w: an owner that reads cannot become the writer", lock.ErrInvalid)

// Mode is the side of a read-write lock.
type Mode string

// The two modes.
const (
	Reading Mode = "read"
	Writing Mode = "write"
)

// ReadWrite is the [Protocol] of one side of redislock.ReadWrite. Write holds and read holds
// are two sorted sets, scored by the expiry of each hold.
type ReadWrite struct {
	Conn Conn
	Mode Mode
	// Fencing gives tokens to writers.
	Fencing bool
	// WriterTTL is how long a waiting writer keeps new readers out after each of its
	// attempts. Zero means that writers are not preferred.
	WriterTTL time.Duration
}

// HoldSets returns the keys of the write holds and of the read holds, in this order.
func HoldSets(s Spec) []string { return []string{s.Key, Subkey(s.Key, "readers")} }

func waitingWriters(s Spec) string { return Subkey(s.Key, "writers") }

// set returns the key of this side's holds.
func (p ReadWrite) set(s Spec) string {
	if p.Mode == Reading {
		return Subkey(s.Key, "readers")
	}
	return s.Key
}

// HoldName returns the member of s in its set, LENGTH:OWNER:ID, and the prefix that all
// holds of the owner share. The length keeps one owner's prefix from matching another's.
func HoldName(s Spec) (prefix, hold string) {
	prefix = strconv.Itoa(len(s.Owner)) + ":" + s.Owner + ":"
	return prefix, prefix + s.Hold
}

// Grant adds a hold unless it conflicts with another owner's, or a preferred writer waits.
func (p ReadWrite) Grant(ctx context.Context, s Spec) (Outcome, error) {
	// A cluster refuses such a key by itself. A Ring would look for the readers on another server.
	if _, ok := p.Conn.rdb.(ring); ok && untaggable(s.Key) {
		return Outcome{}, fmt.Errorf("%w: on a Ring, a key with a closing brace needs a hash tag", lock.ErrInvalid)
	}
	prefix, hold := HoldName(s)
	keys, args := HoldSets(s), []any{string(p.Mode), prefix, hold, s.Millis()}
	switch {
	case s.Queued:
		keys, args = append(keys, waitingWriters(s)), append(args, p.WriterTTL.Milliseconds())
	case p.WriterTTL > 0 && p.Mode == Reading:
		keys, args = append(keys, waitingWriters(s)), append(args, 0)
	}
	return p.Conn.RunGrant(ctx, s, lua.RWAcquire, p.Fencing, keys, args...)
}

// Renew extends the hold.
func (p ReadWrite) Renew(ctx context.Context, s Spec) (bool, error) {
	_, hold := HoldName(s)
	return p.Conn.Run(ctx, s, lua.HoldRenew, []string{p.set(s)}, hold, s.Millis()).Bool()
}

// Release removes the hold, or the entry of a writer that is still waiting.
func (p ReadWrite) Release(ctx context.Context, s Spec) (bool, error) {
	_, hold := HoldName(s)
	released, err := p.Conn.RunRelease(ctx, s, lua.RWRelease, p.set(s), hold, s.Channel)
	if s.Queued && !released && err == nil {
		err = p.Conn.Run(ctx, s, lua.RWWithdraw, []string{waitingWriters(s)}, hold, s.Channel).Err()
	}
	return released, err
}
