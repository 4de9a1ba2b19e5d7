package zk_test

import (
	"fmt"
	"testing"

	client "github.com/go-zookeeper/zk"
	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
)

// TestRandomCallsAreAnsweredAsByTheRealServer draws what [calls] has by hand.
func TestRandomCallsAreAnsweredAsByTheRealServer(t *testing.T) {
	skipUnderRace(t)
	oracle := dialTo(realServer(t))
	srv := listen(t, zk.Options{})
	sequence := 0
	rapid.Check(t, func(rt *rapid.T) {
		sequence++
		steps := rapid.SliceOfN(rapid.Custom(drawStep), 1, 60).Draw(rt, "steps")
		run := func(dial dialer) []string {
			return record(t, dial, fmt.Sprint("random ", sequence), func(b *box) { play(b, dial, steps) })
		}
		if diff := cmp.Diff(run(oracle), run(dialTo(srv.Addr()))); diff != "" {
			rt.Fatalf("-real +embedded\n%s", diff)
		}
	})
}

// step is a call that is drawn before it is known which server gets it.
type step struct {
	Kind, Who, Path string
	Flags, Version  int32
	Parts           []step // of a multi
}

var (
	paths = []string{"/a", "/a/b", "/a/b/c", "/d", "/s-", "/a/s-", "/s-0000000000", "/s-0000000001", "/a/s-0000000000"}
	flags = []int32{client.FlagPersistent, client.FlagEphemeral, client.FlagSequence, client.FlagEphemeralSequential}
)

func drawStep(t *rapid.T) step {
	kinds := []string{"create", "create", "create", "delete", "set", "get", "exists", "children", "multi", "exists watch", "data watch", "children watch", "new session"}
	s := drawCall(t, kinds)
	if s.Kind == "multi" {
		for range rapid.IntRange(1, 4).Draw(t, "parts") {
			s.Parts = append(s.Parts, drawCall(t, []string{"create", "delete", "set", "check"}))
		}
	}
	return s
}

func drawCall(t *rapid.T, kinds []string) step {
	return step{
		Kind: rapid.SampledFrom(kinds).Draw(t, "kind"), Who: rapid.SampledFrom([]string{"A", "B"}).Draw(t, "who"),
		Path: rapid.SampledFrom(paths).Draw(t, "path"), Flags: rapid.SampledFrom(flags).Draw(t, "flags"),
		Version: rapid.Int32Range(-1, 2).Draw(t, "version"),
	}
}

// play makes the calls, looks after each which watches it has fired, and in the end
// at the whole tree.
func play(b *box, dial dialer, steps []step) {
	watches := map[string][]watched{}
	for _, s := range steps {
		switch s.Kind {
		case "create":
			b.create(s.Who, s.Path, s.Flags)
		case "delete":
			b.delete(s.Who, s.Path, s.Version)
		case "set":
			b.set(s.Who, s.Path, "x", s.Version)
		case "get":
			b.get(s.Who, s.Path)
		case "exists":
			b.exists(s.Who, s.Path)
		case "children":
			b.children(s.Who, s.Path)
		case "multi":
			b.multi(s.Who, b.requests(s.Parts)...)
		case "exists watch", "data watch", "children watch":
			if w := b.watch(s.Who, s.Kind[:len(s.Kind)-len(" watch")], s.Path); w.ch != nil {
				watches[s.Who] = append(watches[s.Who], w)
			}
		case "new session":
			b.sessions[s.Who].Close()
			b.sessions[s.Who] = b.open(dial)
			delete(watches, s.Who)
		}
		for _, who := range []string{"A", "B"} {
			watches[who] = b.unfired(who, watches[who])
		}
	}
	for _, path := range append([]string{""}, paths...) {
		b.children("A", path)
	}
}

// requests are the parts of a multi.
func (b *box) requests(parts []step) (list []any) {
	for _, s := range parts {
		switch path := b.path(s.Path); s.Kind {
		case "create":
			list = append(list, &client.CreateRequest{Path: path, Data: []byte("data"), Acl: client.WorldACL(client.PermAll), Flags: s.Flags})
		case "delete":
			list = append(list, &client.DeleteRequest{Path: path, Version: s.Version})
		case "set":
			list = append(list, &client.SetDataRequest{Path: path, Data: []byte("y"), Version: s.Version})
		case "check":
			list = append(list, &client.CheckVersionRequest{Path: path, Version: s.Version})
		}
	}
	return list
}
