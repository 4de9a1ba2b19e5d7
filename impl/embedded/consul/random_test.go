package consul_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	"github.com/hashicorp/consul/api"
	"pgregory.net/rapid"

	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// TestRandomCallsAreAnsweredAlike gives the same calls to this server and to a
// real one, and compares all that a client can see of sessions and keys.
func TestRandomCallsAreAnsweredAlike(t *testing.T) {
	own, real := embedded(t, consul.Options{}), clientAt(t, realserver.Consul(t).Addr())
	var indexes order
	sequence := 0
	rapid.Check(t, func(t *rapid.T) {
		sequence++
		p := &serverPair{
			t: t, prefix: fmt.Sprintf("%d/", sequence), indexes: &indexes,
			own: &side{client: own}, real: &side{client: real},
		}
		defer p.close()
		t.Repeat(map[string]func(*rapid.T){
			"create session": p.create, "destroy session": p.destroy,
			"write": p.write, "transaction": p.transact, "read": p.read, "list": p.list,
		})
		p.list(t)
	})
}

// serverPair is two servers that get the same calls. All sequences share them: each has
// keys and sessions of its own there.
type serverPair struct {
	t         *rapid.T
	own, real *side
	prefix    string
	indexes   *order
}

// side is one server with the sessions that a sequence has created there.
type side struct {
	client   *api.Client
	sessions []string
}

// reply is what a call returned, without what differs from server to server by
// nature: names of sessions are numbers here, and indexes stand apart.
type reply struct {
	OK      bool
	Error   bool
	Entries []entry
	Failed  []string

	indexes []uint64
}

type entry struct {
	Key, Value       string
	Flags, LockIndex uint64
	Session          int
}

func (p *serverPair) close() {
	for _, s := range []*side{p.own, p.real} {
		for _, id := range s.sessions {
			_, _ = s.client.Session().Destroy(id, nil) // it may be gone
		}
	}
}

// compare makes a call on both servers.
func (p *serverPair) compare(t *rapid.T, what string, call func(*side) reply) {
	own, real := call(p.own), call(p.real)
	t.Logf("%s: %+v, consul %+v", what, own, real)
	if diff := gocmp.Diff(real, own, gocmp.FilterPath(func(path gocmp.Path) bool {
		return path.Last().String() == ".indexes"
	}, gocmp.Ignore())); diff != "" {
		t.Fatalf("%s: -consul +this one\n%s", what, diff)
	}
	if err := p.indexes.add(own.indexes, real.indexes); err != nil {
		t.Fatalf("%s: %v", what, err)
	}
}

func (p *serverPair) create(t *rapid.T) {
	if len(p.own.sessions) == 4 {
		t.Skip("enough of them")
	}
	wanted := map[string]string{
		"Behavior":  rapid.SampledFrom([]string{api.SessionBehaviorRelease, api.SessionBehaviorDelete}).Draw(t, "behavior"),
		"LockDelay": rapid.SampledFrom([]string{"0s", "1m"}).Draw(t, "lock-delay"), // the client cannot ask for none
	}
	p.compare(t, "create a session", func(s *side) reply {
		var created struct{ ID string }
		_, err := s.client.Raw().Write("/v1/session/create", wanted, &created, nil)
		s.sessions = append(s.sessions, created.ID)
		return reply{Error: err != nil}
	})
}

func (p *serverPair) destroy(t *rapid.T) {
	i := p.drawSession(t)
	p.compare(t, "destroy a session", func(s *side) reply {
		_, err := s.client.Session().Destroy(s.session(i), nil)
		return reply{Error: err != nil}
	})
}

// order holds pairs of indexes that two servers gave for the same thing. The
// numbers differ; which of two is larger must not.
type order struct{ own, real []uint64 }

func (o *order) add(own, real []uint64) error {
	if len(own) != len(real) {
		return fmt.Errorf("%d indexes, consul gives %d", len(own), len(real))
	}
	for i := range own {
		at, known := slices.BinarySearch(o.own, own[i])
		switch {
		case known && o.real[at] == real[i]:
			continue
		case known:
			return fmt.Errorf("index %d stands for consul's %d and %d", own[i], o.real[at], real[i])
		case at > 0 && o.real[at-1] >= real[i], at < len(o.real) && o.real[at] <= real[i]:
			return fmt.Errorf("index %d stands for consul's %d: another place in the order\n%v\n%v", own[i], real[i], near(o.own, at), near(o.real, at))
		}
		o.own, o.real = slices.Insert(o.own, at, own[i]), slices.Insert(o.real, at, real[i])
	}
	return nil
}

func near(list []uint64, at int) []uint64 { return list[max(0, at-2):min(len(list), at+2)] }

// session is the name of session i; one that was never created has a name too.
func (s *side) session(i int) string {
	if i < len(s.sessions) {
		return s.sessions[i]
	}
	return "11111111-2222-3333-4444-555555555555"
}

// add takes entries into a reply.
func (s *side) add(a *reply, prefix string, list ...*api.KVPair) {
	for _, e := range list {
		if e == nil {
			continue
		}
		a.Entries = append(a.Entries, entry{
			Key: strings.TrimPrefix(e.Key, prefix), Value: string(e.Value), Flags: e.Flags, LockIndex: e.LockIndex,
			Session: slices.Index(s.sessions, e.Session),
		})
		a.indexes = append(a.indexes, e.CreateIndex, e.ModifyIndex)
	}
}
