package locktest

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Flaws in the optional promises.
const (
	renewFails       flaw = "refuses to renew a held lease"
	revivesReleased  flaw = "renews a released lease"
	revivesLost      flaw = "renews a lost lease"
	retakesSilently  flaw = "takes a free lock in a renewal that fails"
	renewsAnyway     flaw = "renews despite NoRenew"
	neverHeld        flaw = "never returns ErrHeld"
	heldInOutage     flaw = "returns ErrHeld in an outage"
	waitsRepeatedly  flaw = "reports waiting at every attempt"
	anonymousEvents  flaw = "reports events without an owner"
	silentRenewal    flaw = "does not report renewals"
	lossAsRelease    flaw = "reports a loss as a release"
	dropsRelease     flaw = "sends no release with an ended context"
	showsWrongOwner  flaw = "shows another owner"
	showsWrongToken  flaw = "shows another token"
	showsWrongTime   flaw = "shows too much remaining time"
	hidesWaiters     flaw = "claims that nobody waits"
	freeDoesNothing  flaw = "only claims to free"
	freeUnnoticed    flaw = "lets a freed holder go on"
	freeResetsTokens flaw = "restarts tokens after Free"
	freesSuccessor   flaw = "frees whoever holds the lock"
	closeKeepsLock   flaw = "keeps the lock after Close"
	closeKeepsLease  flaw = "keeps the lease alive after Close"
	ignoresClose     flaw = "goes on acquiring after Close"
)

func TestRun_optionalFlaws(t *testing.T) {
	for by, flaws := range map[string][]flaw{
		"Renew does not revive a released lease": {renewFails, revivesReleased, retakesSilently},
		"Renew does not revive a lost lease":     {revivesLost, retakesSilently},
		"a held lock is ErrHeld":                 {neverHeld},
		"an outage is not ErrHeld":               {heldInOutage},
		"calls and releases are reported":        {waitsRepeatedly, anonymousEvents},
		"renewals and losses are reported":       {silentRenewal, lossAsRelease},
		"Release works with an ended context":    {dropsRelease},
		"Inspect shows the holder":               {showsWrongOwner, showsWrongToken, showsWrongTime},
		"Free passes the lock on":                {hidesWaiters, freeDoesNothing, freeUnnoticed, freeResetsTokens},
		"a stale Free is refused":                {freesSuccessor},
		"Close releases held locks":              {closeKeepsLock, closeKeepsLease, ignoresClose},
		"Close ends waits":                       {ignoresClose, keepsWaiters},
	} {
		if when := find(t, by).when; !strings.HasPrefix(by, "Renew ") && (when == nil || when(Capabilities{})) {
			t.Errorf("%q runs without its capability", by)
		}
		for _, f := range flaws {
			t.Run(string(f), func(t *testing.T) { fails(t, f, everything, by) })
		}
	}
	fails(t, renewsAnyway, Capabilities{NoRenew: true}, "leases end where no renewal is promised")
}

// Renew implements lock.Renewer.
func (l *lease) Renew(ctx context.Context) error {
	switch f, end := l.client.flaw, l.Err(); {
	case f == revivesReleased && errors.Is(end, lock.ErrReleased), f == revivesLost && errors.Is(end, lock.ErrLost):
		return nil
	case f == retakesSilently && end != nil:
		l.client.grant(l.asked, l.Owner(), "", fakeTTL)
		return lock.ErrNotHeld
	case f == renewFails, end != nil:
		return lock.ErrNotHeld
	}
	deadline, err := l.prolong(ctx)
	if err == nil {
		l.Extend(deadline)
	}
	return err
}

func report(r lock.Request, e lock.Event) {
	if r.Observer != nil {
		r.Observer.Observe(context.Background(), e)
	}
}

func (l *lease) report(kind lock.EventKind, err error) {
	e := lock.Event{Kind: kind, Key: l.Key(), Owner: l.Owner(), Err: err}
	if l.client.flaw == anonymousEvents {
		e.Owner = ""
	}
	report(l.request, e)
}

// track reports the grant and its end, and remembers the lease for Close.
func (c *client) track(l *lease) {
	l.report(lock.EventAcquired, nil)
	l.OnEnd(func() {
		if errors.Is(l.Err(), lock.ErrReleased) || c.flaw == lossAsRelease {
			l.report(lock.EventReleased, nil)
		} else {
			l.report(lock.EventLost, l.Err())
		}
	})
	c.mu.Lock()
	defer c.mu.Unlock()
	c.leases = append(c.leases, l)
}

// Close implements io.Closer.
func (c *client) Close() error {
	c.shut.Store(c.flaw != ignoresClose)
	c.mu.Lock()
	leases := slices.Clone(c.leases)
	c.mu.Unlock()
	for _, l := range leases {
		if c.flaw != closeKeepsLease {
			l.End(lock.ErrLost)
		}
		if c.flaw != closeKeepsLock {
			c.release(l.asked, l.Owner())
		}
	}
	return nil
}

// Inspect implements lock.Inspector.
func (s *server) Inspect(_ context.Context, key string) (lock.State, error) {
	if key == "" {
		return lock.State{}, lock.ErrInvalid
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	state := lock.State{WaitersKnown: true}
	h := s.holder(key)
	if h == nil {
		return state, nil
	}
	for _, p := range s.queues[key] {
		state.Waiters = append(state.Waiters, p.id)
	}
	shown := lock.Holder{ID: h.owner, Owner: h.owner, Token: s.tokens, HasToken: true, Remaining: time.Until(h.until), HasRemaining: true}
	switch s.flaw {
	case showsWrongOwner:
		shown.Owner = "another"
	case showsWrongToken:
		shown.Token++
	case showsWrongTime:
		shown.Remaining *= 1000
	case hidesWaiters:
		state.Waiters = nil
	}
	state.Holders = []lock.Holder{shown}
	return state, nil
}

// Free implements lock.Inspector.
func (s *server) Free(_ context.Context, key string, shown lock.Holder) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if h := s.holder(key); h == nil || h.owner != shown.ID && s.flaw != freesSuccessor {
		return lock.ErrNotHeld
	}
	if s.flaw != freeDoesNothing {
		delete(s.locks, key)
	}
	if s.flaw == freeResetsTokens {
		s.tokens = 0
	}
	return nil
}
