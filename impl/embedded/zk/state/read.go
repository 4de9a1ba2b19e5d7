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
	case OpExists:
		return m.exists(who, r)
	case OpGetData:
		return m.getData(who, r)
	case OpGetChildren, OpGetChildren2:
		return m.getChildren(who, r)
	case OpGetACL:
		return m.getACL(r)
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

// exists sets its watch even if there is no node: it fires when the node
// is created.
func (m *Machine) exists(who *session, r Request) Response {
	if r.Watch {
		m.watch(who, dataWatch, r.Path, oneShot)
	}
	n := m.nodes[r.Path]
	if n == nil {
		return Response{Code: NoNode}
	}
	return Response{Stat: n.fullStat()}
}

// getData sets no watch if there is no node.
func (m *Machine) getData(who *session, r Request) Response {
	n := m.nodes[r.Path]
	if n == nil {
		return Response{Code: NoNode}
	}
	if r.Watch {
		m.watch(who, dataWatch, r.Path, oneShot)
	}
	return Response{Data: bytes.Clone(n.data), Stat: n.fullStat()}
}

func (m *Machine) getChildren(who *session, r Request) Response {
	n := m.nodes[r.Path]
	if n == nil {
		return Response{Code: NoNode}
	}
	if r.Watch {
		m.watch(who, childWatch, r.Path, oneShot)
	}
	return Response{Children: n.childNames(), Stat: n.fullStat()}
}

func (m *Machine) getACL(r Request) Response {
	n := m.nodes[r.Path]
	if n == nil {
		return Response{Code: NoNode}
	}
	return Response{ACL: slices.Clone(n.acl), Stat: n.fullStat()}
}
