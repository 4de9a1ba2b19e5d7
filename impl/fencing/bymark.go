package fencing

import (
	"errors"
	"fmt"
	"sync"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

var (
	// ErrBegunSince: another grant has begun to work on what was to be written.
	ErrBegunSince = errors.New("another has begun since")
	// ErrNotBegun: there is no mark that the write could be made under.
	ErrNotBegun = errors.New("the writer has left no mark")
)

// ByMark is a [Resource] for locks whose grants have no token, such as Redlock's.
// A holder leaves the random owner of its grant as a mark when it begins, and
// writes on the condition that its mark still stands. Salvatore Sanfilippo
// proposes this in "Is Redlock safe?" (9 February 2016), https://antirez.com/news/101.
//
// So no write is made from a value that others have changed since it was read. But
// a mark does not say which grant is the older one: a holder that was overtaken
// before it began takes the place of its successor. Write and Add are refused, since
// they name no owner. It is safe for concurrent use.
type ByMark struct {
	*Resource
	mu    sync.Mutex
	marks map[string]string // by name: the owner that has begun last
}

// NewByMark makes a resource as [NewResource] does.
func NewByMark(initial map[string]int64) *ByMark {
	return &ByMark{Resource: NewResource(initial), marks: map[string]string{}}
}

// Begin leaves the mark of owner on name and returns the value.
func (r *ByMark) Begin(owner, name string) int64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.marks[name] = owner
	return r.Read(name)
}

// Write is refused with [ErrNotBegun]: it is made under no mark. Use WriteAs.
func (r *ByMark) Write(name string, _ int64, _ lock.Token) error { return notBegun(name) }

// Add is refused as Write is. Use AddAs.
func (r *ByMark) Add(name string, _ int64, _ lock.Token) (int64, error) {
	return r.Read(name), notBegun(name)
}

// WriteAs sets the value on behalf of the grant of owner. Where the mark of another
// stands, the error is [ErrBegunSince], and where none does [ErrNotBegun]; nothing
// changes then.
func (r *ByMark) WriteAs(owner, name string, value int64, token lock.Token) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := r.check(owner, name); err != nil {
		return err
	}
	return r.Resource.Write(name, value, token)
}

// AddAs adds to the value on behalf of the grant of owner, with the errors of WriteAs.
func (r *ByMark) AddAs(owner, name string, delta int64, token lock.Token) (int64, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := r.check(owner, name); err != nil {
		return r.Read(name), err
	}
	return r.Resource.Add(name, delta, token)
}

// check returns an error unless name has the mark of owner. The caller holds r.mu.
func (r *ByMark) check(owner, name string) error {
	mark := r.marks[name]
	switch {
	case owner == "" || mark == "":
		return notBegun(name)
	case mark != owner:
		return fmt.Errorf("write to %q refused: %w: the mark is %q, not %q", name, ErrBegunSince, mark, owner)
	}
	return nil
}

func notBegun(name string) error { return fmt.Errorf("write to %q refused: %w", name, ErrNotBegun) }
