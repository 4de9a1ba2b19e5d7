package state_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
)

// emptied returns a client that has removed the last child of the container /a/b,
// which lies in the container /a.
func emptied(t *testing.T) *peer {
	p := connect(t, state.New(state.Options{}))
	t.Cleanup(p.m.Suspend)
	for _, path := range []string{"/a", "/a/b"} {
		p.must(state.Request{Op: state.OpCreateContainer, Path: path, ACL: state.WorldACL(), Flags: state.Container})
	}
	p.must(create("/a/b/x", state.Persistent))
	p.must(state.Request{Op: state.OpDelete, Path: "/a/b/x"})
	return p
}

// wantAfter advances virtual time by d and checks whether path exists.
func (p *peer) wantAfter(d time.Duration, path string, want bool) {
	p.t.Helper()
	time.Sleep(d)
	synctest.Wait()
	if got := slices.ContainsFunc(p.m.Tree(), func(n state.Node) bool { return n.Path == path }); got != want {
		p.t.Errorf("%s exists = %v, want %v", path, got, want)
	}
}

func TestContainer_oneLevelPerCheck(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := emptied(t)
		p.wantAfter(59*time.Second, "/a/b", true)
		p.wantAfter(time.Second, "/a/b", false)
		p.wantAfter(59*time.Second, "/a", true)
		p.wantAfter(time.Second, "/a", false)
	})
}

func TestContainer_refilled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := emptied(t)
		p.must(create("/a/b/y", state.Persistent))
		p.wantAfter(time.Hour, "/a/b", true)
	})
}

func TestContainer_suspended(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := emptied(t)
		p.m.Suspend()
		p.wantAfter(time.Hour, "/a/b", true)
		p.m.Resume()
		p.wantAfter(time.Minute, "/a/b", false)
	})
}
