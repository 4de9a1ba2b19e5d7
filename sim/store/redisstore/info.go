package redisstore

import (
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/sim/kernel"
)

// replTimeout is Redis' repl-timeout: a primary gives up a replica that is silent for so long.
const replTimeout = time.Minute

// attached returns the replicas whose connections a primary takes to be open. It does not know
// what has become of those that it cannot reach.
func (m *member) attached() []*member {
	return slices.DeleteFunc(slices.Clone(m.group.members), func(r *member) bool {
		heard, known := m.heard[r]
		return !known || m.group.k.Now()-heard > kernel.Time(replTimeout) || r.primary != m && m.group.connected(m, r)
	})
}

// linked reports whether a replica takes its connection to the primary to be open.
func (r *member) linked() bool {
	p := r.primary
	return p != nil && (!p.down || p.lost) && slices.Contains(p.attached(), r)
}

func (w *wire) isReplica() bool { return w.node.member != nil && w.node.member.primary != nil }

func (w *wire) mode() string { return choose(w.sentinel != nil, "sentinel", "standalone") }

// hostPort returns where the client reaches a node.
func (w *wire) hostPort(node string) (host, port string) {
	if w.address != nil {
		host, port, _ = net.SplitHostPort(w.address(node))
	}
	return host, port
}

// info answers INFO with the fields that clients read.
func (w *wire) info(wanted []string) any {
	sections := [][]string{{"# Server", "redis_version:" + version, "redis_mode:" + w.mode(), "run_id:" + runID(w.link.Server())}}
	if w.sentinel == nil {
		aof := "aof_enabled:" + choose(w.node.cfg.Fsync == NoLog, "0", "1")
		sections = append(sections, []string{"# Memory", "maxmemory:0", "maxmemory_policy:noeviction"},
			[]string{"# Persistence", "loading:0", aof}, w.replication(), []string{"# Cluster", "cluster_enabled:0"})
	}
	var texts []string
	for _, lines := range sections {
		if len(wanted) == 0 || slices.ContainsFunc(wanted, func(name string) bool {
			return slices.Contains([]string{"all", "default", "everything", strings.ToLower(lines[0][2:])}, strings.ToLower(name))
		}) {
			texts = append(texts, strings.Join(lines, "\r\n")+"\r\n")
		}
	}
	return strings.Join(texts, "\r\n")
}

func runID(node string) string { return sha(node) }

// replication returns that section of INFO. Offsets count writes instead of bytes.
func (w *wire) replication() []string {
	m := w.node.member
	if w.isReplica() {
		host, port := w.hostPort(m.primary.Name())
		return []string{"# Replication", "role:slave", "master_host:" + host, "master_port:" + port,
			"master_link_status:" + choose(m.linked(), "up", "down"), fmt.Sprint("slave_repl_offset:", m.copied), "slave_read_only:1", "connected_slaves:0"}
	}
	var replicas []string
	written := 0
	if m != nil {
		written = m.written
		for i, r := range m.attached() {
			host, port := w.hostPort(r.Name())
			lag := time.Duration(m.group.k.Now()-m.heard[r]) / time.Second
			replicas = append(replicas, fmt.Sprintf("slave%d:ip=%s,port=%s,state=online,offset=%d,lag=%d", i, host, port, r.acked, lag))
		}
	}
	return slices.Concat([]string{"# Replication", "role:master", fmt.Sprint("connected_slaves:", len(replicas))},
		replicas, []string{fmt.Sprint("master_repl_offset:", written)})
}

func (w *wire) role() any {
	if w.sentinel != nil {
		return []any{"sentinel", []any{groupName}}
	}
	m, replicas := w.node.member, []any{}
	switch {
	case m == nil:
		return []any{"master", 0, replicas}
	case w.isReplica():
		host, port := w.hostPort(m.primary.Name())
		number, _ := strconv.Atoi(port) // 0 without addresses
		return []any{"slave", host, number, choose(m.linked(), "connected", "connect"), m.copied}
	}
	for _, r := range m.attached() {
		host, port := w.hostPort(r.Name())
		replicas = append(replicas, []any{host, port, strconv.Itoa(r.acked)})
	}
	return []any{"master", m.written, replicas}
}

func choose[T any](condition bool, yes, no T) T {
	if condition {
		return yes
	}
	return no
}
