package sessionlock

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// maxName is MySQL's limit for the name of a lock, in characters.
const maxName = 64

// AdvisoryKey returns the number that PostgreSQL locks for key: the first eight
// bytes of its SHA-256, big-endian. Two keys with the same number share one lock.
func AdvisoryKey(key string) int64 {
	sum := sha256.Sum256([]byte(key))
	return int64(binary.BigEndian.Uint64(sum[:]))
}

// LockName returns the name that MySQL and MariaDB lock for key: its SHA-256 in
// lower-case hex. Hashing keeps long keys, and keys that differ in case, apart.
func LockName(key string) string {
	sum := sha256.Sum256([]byte(key))
	return hex.EncodeToString(sum[:])
}

// resolve returns the server's lock for key, or lock.ErrInvalid.
func (c *Config) resolve(key string) (target, error) {
	postgres := c.Dialect.Kind() == dialect.KindPostgres
	switch {
	case postgres && c.RawKeys:
		return parseAdvisory(key)
	case postgres:
		return advisory{AdvisoryKey(key), oneNumber}, nil
	case !c.RawKeys:
		return userLock(LockName(key)), nil
	case utf8.RuneCountInString(key) > maxName:
		return nil, fmt.Errorf("%w: a raw key has at most %d characters", lock.ErrInvalid, maxName)
	}
	return userLock(key), nil
}

func parseAdvisory(key string) (target, error) {
	if n, err := strconv.ParseInt(key, 10, 64); err == nil {
		return advisory{n, oneNumber}, nil
	}
	first, second, _ := strings.Cut(key, ",")
	high, highErr := strconv.ParseInt(first, 10, 32)
	low, lowErr := strconv.ParseInt(second, 10, 32)
	if highErr != nil || lowErr != nil {
		return nil, fmt.Errorf(`%w: a raw key is one 64-bit integer, such as "42", or two 32-bit integers, such as "7,42"`, lock.ErrInvalid)
	}
	return advisory{high<<32 | int64(uint32(low)), twoNumbers}, nil
}
