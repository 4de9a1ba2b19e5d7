package zkstore

import (
	"fmt"
	"path"
	"strings"
	"unicode"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/sim/network"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// commands gives the names by which faults find requests.
var commands = map[state.Op]string{
	state.OpCreate: "CREATE", state.OpCreate2: "CREATE", state.OpCreateContainer: "CREATE", state.OpDelete: "DELETE",
	state.OpExists: "EXISTS", state.OpGetData: "GET", state.OpSetData: "SET", state.OpSync: "SYNC",
	state.OpGetChildren: "LIST", state.OpGetChildren2: "LIST", state.OpGetACL: "GETACL", state.OpSetACL: "SETACL",
	state.OpMulti: "MULTI", state.OpCheck: "CHECK", state.OpAddWatch: "WATCH", state.OpRemoveWatches: "UNWATCH",
}

// nodeKinds gives the words for the flags of a create.
var nodeKinds = map[int32]string{
	state.Ephemeral: " ephemeral", state.Sequential: " sequential",
	state.EphemeralSequential: " ephemeral sequential", state.Container: " container",
}

// label returns a request as the record shows it, and its short forms if its name does not say enough.
func (s *Store) label(req state.Request) (r *network.Request, short []string) {
	command, key := commands[req.Op], s.key(req.Path)
	switch {
	case command == "":
		return network.NewRequest("OPCODE", fmt.Sprintf("OPCODE %d", req.Op)), nil
	case req.Op == state.OpMulti:
		var parts []string
		for _, part := range req.Multi {
			r, _ := s.label(part)
			parts = append(parts, r.Text)
		}
		return network.NewRequest(command, strings.TrimSpace(command+" "+strings.Join(parts, "; "))), nil
	case req.Watch:
		return network.NewRequest(command, command+" "+key+" watch", key), []string{command + " watch"}
	case command == "CREATE":
		return network.NewRequest(command, command+" "+key+nodeKinds[req.Flags], key), nil
	}
	return network.NewRequest(command, command+" "+key, key), nil
}

// describe returns an answer in a few words.
func (s *Store) describe(r state.Response) string {
	for _, part := range r.Results {
		if part.Code != state.OK {
			return s.describe(part)
		}
	}
	switch {
	case r.Code != state.OK:
		return strings.TrimPrefix(r.Code.Error(), "zookeeper: ")
	case r.Path != "" && r.Op != state.OpSync:
		return s.key(r.Path)
	case len(r.Children) > 0:
		var names []string
		for _, child := range r.Children[:min(3, len(r.Children))] {
			names = append(names, s.key(s.cfg.Base+"/"+child))
		}
		if len(r.Children) > len(names) {
			names = append(names, fmt.Sprintf("… %d in all", len(r.Children)))
		}
		return strings.Join(names, ", ")
	}
	return "ok"
}

func eventFact(t state.EventType, key string) trace.Fact {
	switch t {
	case state.NodeCreated:
		return trace.NewFact("node-created", key)
	case state.NodeDeleted:
		return trace.NewFact("node-deleted", key)
	case state.NodeChildrenChanged:
		return trace.NewFact("children-changed", key)
	}
	return trace.NewFact("node-changed", key)
}

// key returns a path as the record shows it.
func (s *Store) key(p string) string {
	_, key := s.shown(p)
	return key
}

// shown splits a queue node's path into its grant, if it names one, and the path that
// learners see. A request can name any path, so control characters are replaced.
func (s *Store) shown(p string) (grant, key string) {
	dir, name := path.Split(strings.Map(printable, p))
	grant, name = cutGrant(name)
	return grant, strings.TrimPrefix(path.Clean(dir+name), s.cfg.Base+"/")
}

func printable(r rune) rune {
	if unicode.IsControl(r) {
		return unicode.ReplacementChar
	}
	return r
}

// cutGrant takes from a node's name the id by which a client finds it after a lost answer:
// _c_ID-lock- in Curator, go-zookeeper and zklock, and ID__lock__ in kazoo.
func cutGrant(name string) (grant, rest string) {
	const uuid, hex = 36, 32 // their lengths
	rest, protected := strings.CutPrefix(name, "_c_")
	switch {
	case protected && len(rest) > uuid && rest[uuid] == '-' && strings.Trim(rest[:uuid], "0123456789abcdef-") == "":
		return rest[:uuid], rest[uuid+1:]
	case protected:
		number := strings.Index(rest, "#") + 1 // the client's name before it may contain hyphens
		tail, kind, _ := strings.Cut(rest[number:], "-")
		return rest[:number] + tail, kind
	case strings.Index(name, "__") == hex && strings.Trim(name[:hex], "0123456789abcdef") == "":
		return name[:hex], name[hex:]
	}
	return "", name
}
