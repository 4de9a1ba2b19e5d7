package library

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/plain"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// Approaches implements [catalog.Library].
func (*Library) Approaches() []catalog.Approach {
	return []catalog.Approach{{
		ID: "redis", Name: i18n.Same("Redis"), File: plain.File("redis/plain"),
		Idea:    i18n.New("a key that expires unless it is renewed", "用 key 占位，不续期就过期"),
		Lessons: syllabus.Acts()[0].Lessons,
	}, {
		ID: "zookeeper", Name: i18n.Same("ZooKeeper"), File: plain.File("zookeeper/plain"),
		Idea:    i18n.New("a queue of nodes that end with their sessions", "用临时顺序节点排队"),
		Lessons: []string{"zookeeper/02-herd", "zookeeper/04-middle-leaves"},
	}, {
		ID: "etcd", Name: i18n.Same("etcd"), File: plain.File("etcd/plain"),
		Idea:    i18n.New("a queue of keys, each with a lease and a token", "用 key 排队，自带 Lease 和 token"),
		Lessons: []string{"etcd/05-revision-as-token"},
	}, {
		ID: "consul", Name: i18n.Same("Consul"), File: plain.File("consul/plain"),
		Idea:    i18n.New("a key that a session holds", "把 key 绑定到会话上"),
		Lessons: []string{"consul/02-session-invalidated"},
	}, {
		ID: "tables", Name: i18n.New("table", "锁记录表"), File: plain.File("sqlite/plain"),
		Idea:    i18n.New("a row with an owner and an expiry", "用一行记录存持有者和过期时间"),
		Lessons: []string{"database/03-clock", "why/03-lock-and-transaction"},
	}, {
		ID: "rows", Name: i18n.New("row lock", "行锁"), File: plain.File("rowlock/plain"),
		Idea:    i18n.New("a row that an open transaction keeps locked", "在事务里锁住一行记录"),
		Lessons: []string{"database/04-for-update"},
	}}
}
