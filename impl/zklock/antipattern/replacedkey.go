package antipattern

import (
	"strings"

	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// ReplacedKey is WRONG: it turns a key into a path by replacing every character other than
// letters and digits with a dash. "a:b" and "a-b" become one lock: their users wait for
// each other, and a client that needs both waits for itself. Instead: escape the key.
//
// It implements lock.Locker.
type ReplacedKey struct{ mutex }

// NewReplacedKey takes the arguments of zklock.New.
func NewReplacedKey(conn zkconn.Conn, cfg zklock.Config) (*ReplacedKey, error) {
	return newLock[ReplacedKey](conn, cfg, func(s *engine.Spec) { s.Naming = dashes{} })
}

type dashes struct{ engine.Protected }

// Queue makes the mistake.
func (dashes) Queue(key string) string {
	return strings.Map(func(r rune) rune {
		if r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' {
			return r
		}
		return '-'
	}, key)
}
