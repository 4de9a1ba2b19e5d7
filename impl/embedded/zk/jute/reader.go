package jute

import (
	"encoding/binary"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
)

// ErrMalformed is returned for a frame that ends too early or whose lengths
// make no sense.
var ErrMalformed = errors.New("jute: malformed frame")

// reader takes values off the front of a frame. After the first failure it
// returns zero values, so that callers check err once, at the end.
type reader struct {
	rest []byte
	err  error
}

func (r *reader) take(n int) []byte {
	if r.err != nil || n < 0 || n > len(r.rest) {
		r.err = ErrMalformed
		return nil
	}
	out := r.rest[:n]
	r.rest = r.rest[n:]
	return out
}

func (r *reader) bool() bool {
	b := r.take(1)
	return b != nil && b[0] != 0
}

func (r *reader) int32() int32 {
	if b := r.take(4); b != nil {
		return int32(binary.BigEndian.Uint32(b))
	}
	return 0
}

func (r *reader) int64() int64 {
	if b := r.take(8); b != nil {
		return int64(binary.BigEndian.Uint64(b))
	}
	return 0
}

// bytes returns nil for null. The result is a copy.
func (r *reader) bytes() []byte {
	n := r.int32()
	if n == -1 {
		return nil
	}
	return append([]byte{}, r.take(int(n))...)
}

func (r *reader) string() string { return string(r.bytes()) }

// vector reads a vector whose elements take at least size bytes each. A length that the
// frame cannot hold is refused before anything is allocated for it.
func vector[T any](r *reader, size int, element func() T) []T {
	n := int(r.int32())
	if n < -1 || n > len(r.rest)/size {
		r.err, n = ErrMalformed, 0
	}
	out := make([]T, max(n, 0))
	for i := range out {
		out[i] = element()
	}
	return out
}

func (r *reader) strings() []string { return vector(r, 4, r.string) }

func (r *reader) acl() []state.ACL {
	return vector(r, 12, func() state.ACL { return state.ACL{Perms: r.int32(), Scheme: r.string(), ID: r.string()} })
}
