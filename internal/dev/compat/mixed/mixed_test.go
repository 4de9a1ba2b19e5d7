package mixed

import (
	"fmt"
	"hash/crc32"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func TestLocks_sharedWithRelease(t *testing.T) {
	realserver.Slow(t)
	released := buildReleased(t)
	for name, start := range stores {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			for _, s := range start(t) {
				t.Run(s.name, func(t *testing.T) { s.share(t, released) })
			}
		})
	}
}

// share plays the released version against the current one, in both roles, and then two workers of each at once.
func (s subject) share(t *testing.T, released version) {
	s.start(t, released) // creates the tables
	t.Run("released holds", func(t *testing.T) { s.play(t, released, current) })
	t.Run("released waits", func(t *testing.T) { s.play(t, current, released) })
	t.Run("contest", func(t *testing.T) { s.contest(t, current, current, released, released) })
}

func (s subject) start(t *testing.T, v version) *worker { return v.start(t, s.kind, s.address) }

// keyFor returns a key of the test's own that every store accepts.
func keyFor(t *testing.T) string { return fmt.Sprintf("key%x", crc32.ChecksumIEEE([]byte(t.Name()))) }

// play runs the cases in which the first version holds the lock and the second wants it.
func (s subject) play(t *testing.T, first, second version) {
	a, b, key := s.start(t, first), s.start(t, second), keyFor(t)
	for range s.holders() - 1 {
		a.send("try", key).expect("held") // leaves one permit
	}
	if before, after := handOver(a, b, key); s.tokens && (before == 0 || after <= before) {
		t.Errorf("token %d follows %d", after, before)
	}
	if s.reentrant {
		holdTogether(a, b, b, key, "owner")
	}
	if s.reader != "" {
		readerA, readerB := first.start(t, s.reader, s.address), second.start(t, s.reader, s.address)
		handOver(a, readerB, key)
		handOver(readerA, b, key)
		holdTogether(readerA, readerB, a, key, "")
	}
}

// handOver checks that holder excludes waiter and that its release ends the wait.
// It returns the tokens of both.
func handOver(holder, waiter *worker, key string) (before, after uint64) {
	before = holder.send("try", key).expect("held")
	waiter.send("try", key).expect("refused")
	waiter.send("acquire", key).expectSilence()
	holder.send("release").expect("released")
	after = waiter.expect("held")
	holder.send("try", key).expect("refused")
	waiter.send("release").expect("released")
	return before, after
}

// holdTogether checks that a and b share the lock and exclude rival until both release.
func holdTogether(a, b, rival *worker, key, owner string) {
	a.send("try", key, owner).expect("held")
	b.send("try", key, owner).expect("held")
	a.send("release").expect("released")
	rival.send("try", key).expect("refused")
	b.send("release").expect("released")
	rival.send("try", key).expect("held")
	rival.send("release").expect("released")
}

// contest lets one worker for each entry of versions take the lock over and over.
func (s subject) contest(t *testing.T, versions ...version) {
	const rounds = 15
	var workers []*worker
	for _, v := range versions {
		workers = append(workers, s.start(t, v))
	}
	r := referee{subject: s, key: keyFor(t)}
	var running sync.WaitGroup
	for i, w := range workers {
		running.Go(func() {
			for range rounds {
				if err := r.round(w, fmt.Sprint(r.key, "-", i)); err != nil {
					t.Error(err)
					return
				}
			}
		})
	}
	running.Wait()
}

// A referee counts a worker as a holder from its answer until it is told to release.
type referee struct {
	subject
	key    string
	inside atomic.Int64
	token  atomic.Uint64
}

// round takes the lock once. The work under the lock is to take and release ownKey,
// which lasts long enough for a second holder to show.
func (r *referee) round(w *worker, ownKey string) error {
	token, err := w.send("acquire", r.key).receive("held")
	if err != nil {
		return err
	}
	if n := r.inside.Add(1); int(n) > r.holders() {
		w.t.Errorf("the %s worker is one of %d holders", w.name, n)
	}
	if last := r.token.Swap(token); r.tokens && token <= last {
		w.t.Errorf("the %s worker got token %d after %d", w.name, token, last)
	}
	if _, err = w.send("acquire", ownKey).receive("held"); err == nil {
		_, err = w.send("release").receive("released")
	}
	r.inside.Add(-1)
	if err == nil {
		_, err = w.send("release").receive("released")
	}
	return err
}
