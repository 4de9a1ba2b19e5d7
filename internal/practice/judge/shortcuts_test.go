package judge

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/sim/ownlock"
)

// spoiled is a lock with one behaviour changed, and without its optional methods.
type spoiled struct {
	Mutex
	env ownlock.Env
	how string
}

func spoil(c Constructor, how string) Constructor {
	return func(env ownlock.Env, name string) Mutex {
		if how == "ignores the name" {
			name = "order:42"
		}
		return spoiled{c(env, name), env, how}
	}
}

func (s spoiled) TryLock(ctx context.Context) (time.Time, error) {
	full := s.env.Clock.Now().Add(s.env.TTL)
	switch s.how {
	case "never grants":
		return time.Time{}, lock.ErrHeld
	case "grants without asking":
		return full, nil
	case "panics":
		panic("oops")
	}
	until, err := s.Mutex.TryLock(ctx)
	switch s.how {
	case "always grants":
		return full, nil
	case "calls every error held":
		if err != nil {
			return until, lock.ErrHeld
		}
	case "halves the lease":
		return until.Add(-s.env.TTL / 2), err
	case "keeps a margin":
		return until.Add(-s.env.TTL / 10), err
	}
	return until, err
}

func (s spoiled) Unlock(ctx context.Context) error {
	if s.how == "never releases" {
		return nil
	}
	return s.Mutex.Unlock(ctx)
}

func TestCheck_uselessLocks(t *testing.T) {
	sweep.Only(t)
	for how, want := range map[string]string{
		"never grants":          "free lock and does not get it",
		"grants without asking": "shows no owner",
		"always grants":         "B believes it has the lock although A holds it",
		"never releases":        "stays taken",
		"halves the lease":      "too short",
		"ignores the name":      "order 420",
		"panics":                `(?s)oops.*shortcuts_test.go|shortcuts_test.go.*oops`,
	} {
		for i, e := range exercises {
			t.Run(fmt.Sprint(how, " ", i+1), func(t *testing.T) {
				v := Check(t.Context(), i+1, spoil(e.solution, how), i18n.English)
				wantFailure(t, v.Passed, v.Text, want)
			})
		}
	}
}

func TestCheck_wrongRemedies(t *testing.T) {
	sweep.Only(t)
	plain := exercises[0].solution
	for _, c := range []struct {
		exercise int
		mutex    Constructor
		want     string
	}{
		{2, exercises[2].delivered, "DEL removes B's lock"},
		{6, plain, "Extend must renew"},
		{8, spoil(exercises[7].delivered, "keeps a margin"), "A still believes"},
		{9, plain, "Token must return"},
		{11, func(env ownlock.Env, name string) Mutex {
			return exercises[10].delivered(env, strings.Replace(name, "0000", "", 1))
		}, "B believes"},
		{11, func(env ownlock.Env, name string) Mutex {
			return exercises[10].delivered(env, strings.Replace(strings.Replace(name, ":0000", ":", 1), ":000", ":", 1))
		}, "Order:042"},
		{1, func(env ownlock.Env, name string) Mutex { env.TTL *= 2; return plain(env, name) }, "outlasts the TTL"},
		{1, func(env ownlock.Env, name string) Mutex { env.TTL = 6 * time.Second; return plain(env, name) }, "set to 2 s"},
		{4, spoil(plain, "calls every error held"), "Return the error itself"},
		{12, plain, "B has waited longer"},
	} {
		v := Check(t.Context(), c.exercise, c.mutex, i18n.English)
		wantFailure(t, v.Passed, v.Text, c.want)
	}
}

func TestCheck_chinese(t *testing.T) {
	v := Check(t.Context(), 2, exercises[1].delivered, i18n.Chinese)
	wantFailure(t, v.Passed, v.Text, `(?s)删掉了 B 的锁.*场景.*DEL lock:order:42 → 1  \(lock.go:\d+\)`)
}
