package state

import (
	"fmt"
	"time"
)

// Stat is a node's metadata. Zxids number the
// transactions of the server; times are in milliseconds since 1970.
type Stat struct {
	Czxid, Mzxid   int64 // transactions that created the node and last set its data
	Ctime, Mtime   int64
	Version        int32 // changes of the data
	Cversion       int32 // changes of the set of children
	Aversion       int32 // changes of the ACL
	EphemeralOwner int64 // the session of an ephemeral node, else 0
	DataLength     int32 // bytes
	NumChildren    int32
	Pzxid          int64 // transaction that last changed the set of children
}

// ACL is one entry of an access control list. It is kept, and never enforced.
type ACL struct {
	Perms  int32
	Scheme string
	ID     string
}

// WorldACL returns the list that grants all permissions to anyone.
func WorldACL() []ACL { return []ACL{{Perms: 31, Scheme: "world", ID: "anyone"}} }

// node is one node of the tree. creates counts all children ever created, and yields the
// sequence numbers and the cversion.
type node struct {
	data      []byte
	acl       []ACL
	stat      Stat // without the fields that fullStat computes
	creates   int32
	children  []string // sorted, because a queue is listed far more often than it changes
	container bool
}

func newNode(data []byte, acl []ACL, owner, zxid int64, now time.Time) *node {
	ms := now.UnixMilli()
	return &node{
		data: data, acl: acl,
		stat: Stat{
			Czxid: zxid, Mzxid: zxid, Pzxid: zxid, Ctime: ms, Mtime: ms,
			EphemeralOwner: owner,
		},
	}
}

// fullStat returns the stat with its computed fields. The cversion counts creations and
// deletions; the deletions are the creations minus the remaining children.
func (n *node) fullStat() Stat {
	s := n.stat
	s.DataLength = int32(len(n.data))
	s.NumChildren = int32(len(n.children))
	s.Cversion = n.creates*2 - s.NumChildren
	return s
}

// nextSequence returns the suffix for the next sequential child; see also [Wrap].
func (n *node) nextSequence() string { return fmt.Sprintf("%010d", n.creates) }
