package state

import (
	"bytes"
	"slices"
)

// read runs one request that changes nothing in the tree.
func (m *Machine) read(who *session, r Request) Response {
	resp := m.dispatchRead(who, r)
	resp.Op = r.Op
	if r.Op != OpSetAuth { // ZooKeeper answers it without a zxid
		resp.Zxid = m.zxid
	}
	return resp
}

func (m *Machine) dispatchRead(who *session, r Request) Response {
	switch r.Op {
	case OpExists, OpGetData, OpGetChildren, OpGetChildren2, OpGetACL:
		return m.readNode(who, r)
	case OpSync:
		return Response{Path: r.Path}
	case OpPing:
		return Response{}
	case OpSetAuth:
		return setAuth(who, r.Auth)
	case OpSetWatches, OpSetWatches2:
		return m.setWatches(who, r.Watches)
	case OpAddWatch:
		return m.addWatch(who, r)
	case OpCheckWatches:
		// ZooKeeper 3.8 counts the watches of other sessions too.
		return findWatches(r, func(k watchKey) bool { return len(m.watchers[k]) > 0 })
	case OpRemoveWatches:
		return findWatches(r, func(k watchKey) bool { return m.unwatch(who, k) })
	}
	return Response{Code: Unimplemented}
}

// readNode answers a read of one node. Only Exists sets a watch on a missing node; it
// fires when the node is created.
func (m *Machine) readNode(who *session, r Request) Response {
	if r.Op == OpExists && r.Watch {
		m.watch(who, dataWatch, r.Path, oneShot)
	}
	n := m.nodes[r.Path]
	if n == nil {
		return Response{Code: NoNode}
	}
	resp := Response{Stat: n.fullStat()}
	switch r.Op {
	case OpGetData:
		resp.Data = bytes.Clone(n.data)
		if r.Watch {
			m.watch(who, dataWatch, r.Path, oneShot)
		}
	case OpGetChildren, OpGetChildren2:
		resp.Children = append(resp.Children, n.children...)
		if r.Watch {
			m.watch(who, childWatch, r.Path, oneShot)
		}
	case OpGetACL:
		resp.ACL = slices.Clone(n.acl)
	}
	return resp
}
