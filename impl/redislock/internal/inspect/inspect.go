// Package inspect reads and frees a lock on one Redis. It recognises the kind of
// lock by the type of its key.
package inspect

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// Lock is one lock on one server.
type Lock struct {
	Conn  engine.Conn
	Claim engine.Claim
}

// State returns the holders and the waiters that the server has on record. A user
// who may not read the keys beside the lock gets the rest.
func (l Lock) State(ctx context.Context) (s lock.State, err error) {
	before := l.token(ctx)
	main, err := l.read(ctx, l.Claim.Key)
	if err != nil {
		return s, err
	}
	if s.Holders, err = main.holders(); err != nil {
		return s, err
	}
	// The counter is the holder's token unless the lock changed hands in between.
	if len(s.Holders) == 1 && before > 0 && before == l.token(ctx) {
		s.Holders[0].Token, s.Holders[0].HasToken = before, true
	}
	var beside [3]content
	for i, suffix := range []string{"readers", "queue", "waiters"} {
		if beside[i], err = l.read(ctx, l.Claim.Beside(suffix)); err != nil && !engine.Refused(err) {
			return s, err
		}
	}
	readers, queue, line := beside[0], beside[1], beside[2]
	s.Holders = append(s.Holders, readers.holds(reader)...)
	// Only a fair lock lists everybody: readers and older versions wait unseen.
	s.Waiters, s.WaitersKnown = queue.items, queue.kind == "list"
	for pair := range slices.Chunk(line.items, 2) {
		// The empty name is a mark of wait.lua.
		if pair[0] != "" && !slices.ContainsFunc(s.Holders, func(h lock.Holder) bool { return h.Owner == pair[0] }) {
			s.Waiters = append(s.Waiters, pair[0])
		}
	}
	return s, nil
}

// reader is the Detail of a hold to read.
const reader = "reader"

// Free removes a holder and reports whether it was there.
func (l Lock) Free(ctx context.Context, h lock.Holder) (bool, error) {
	c, key := l.Claim, l.Claim.Key
	if h.Detail == reader {
		key = c.Beside("readers")
	}
	return lua.Free.Run(ctx, l.Conn, c, []string{key}, h.ID, c.Channel).Bool()
}

// token returns the lock's counter, or 0 if it cannot be read.
func (l Lock) token(ctx context.Context) lock.Token {
	if l.Claim.TokenKey == "" {
		return 0
	}
	counter, err := l.read(ctx, l.Claim.TokenKey)
	if err != nil || counter.kind != "string" {
		return 0
	}
	n, _ := strconv.ParseUint(counter.items[0], 10, 64)
	return lock.Token(n)
}

// content is the answer of inspect.lua.
type content struct {
	kind      string
	pttl, now time.Duration
	items     []string
}

func (l Lock) read(ctx context.Context, key string) (content, error) {
	answer, err := lua.Inspect.Run(ctx, l.Conn, l.Claim, []string{key}).StringSlice()
	if err != nil {
		return content{}, err
	}
	if len(answer) < 3 {
		return content{}, fmt.Errorf("inspect.lua answered %d values instead of at least 3", len(answer))
	}
	return content{answer[0], millis(answer[1]), millis(answer[2]), answer[3:]}, nil
}

func millis(text string) time.Duration {
	n, _ := strconv.ParseFloat(text, 64) // the server wrote a number
	return time.Duration(n) * time.Millisecond
}

func (c content) holders() ([]lock.Holder, error) {
	h := lock.Holder{Remaining: max(c.pttl, 0), HasRemaining: c.pttl >= 0}
	switch c.kind {
	case "none", "zset":
		if c.kind == "none" || h.HasRemaining { // a set of holds always expires
			return c.holds(""), nil
		}
	case "string":
		h.ID, h.Owner = c.items[0], c.items[0]
		if !h.HasRemaining {
			h.Detail = "the key never expires"
		}
		return []lock.Holder{h}, nil
	case "hash": // a reentrant lock has the fields OWNER and OWNER:HOLD
		slices.Sort(c.items)
		if len(c.items) > 1 && strings.HasPrefix(c.items[1], c.items[0]+":") {
			h.ID, h.Owner, h.Detail = c.items[1], c.items[0], fmt.Sprintf("hold count %d", len(c.items)-1)
			return []lock.Holder{h}, nil
		}
	}
	return nil, fmt.Errorf("%w: the key holds a %s that is not a lock", lock.ErrInvalid, c.kind)
}

// holds returns the members of a sorted set that have not ended.
func (c content) holds(detail string) (holders []lock.Holder) {
	if c.kind != "zset" {
		return nil
	}
	for pair := range slices.Chunk(c.items, 2) {
		if left := millis(pair[1]) - c.now; left >= 0 {
			holders = append(holders, lock.Holder{ID: pair[0], Owner: owner(pair[0]), Remaining: left, HasRemaining: true, Detail: detail})
		}
	}
	return holders
}

// owner returns the owner of a permit, or of a hold of the form LENGTH:OWNER:ID.
func owner(member string) string {
	length, rest, _ := strings.Cut(member, ":")
	if n, err := strconv.Atoi(length); err == nil && n > 0 && n < len(rest) && rest[n] == ':' {
		return rest[:n]
	}
	return member
}
