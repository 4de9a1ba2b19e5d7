package reallib

import (
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

var curator = Release{"Curator", "5.9.0"}

var curatorStories = []*Story{{
	ID: "curator/03", Lesson: "zookeeper/03-predecessor", Library: curator, Headline: "woken", Ending: "order",
	Topic:    i18n.New("the queue", "排队"),
	Question: i18n.New("Does `InterProcessMutex` follow ZooKeeper's recipe?", "`InterProcessMutex` 是照 ZooKeeper 官方的方案做的吗？"),
	Intro:    i18n.New("A, B and C run the real Curator. They ask for the lock 10 ms apart.", "A、B、C 用的都是真实的 Curator，每隔 10 毫秒来一个。"),
	Summary: i18n.New("- Curator creates a sequential node, lists the queue, and watches the node just ahead.\n- Each hand-off costs one wake-up and one list request.",
		"- Curator 创建顺序节点，列出队列，再监听紧排在前面的节点。\n- 每次交接只需一次唤醒和一次列表请求。"),
	Variants: map[string]i18n.Text{"queue": i18n.New("Each client works for 100 ms.", "每个客户端工作 100 毫秒。")},
	stops: []narratedMark{
		{"a-holds", "", 0, "A", "granted",
			i18n.New("A has created node 0 and listed the queue. It is first, so it holds the lock.", "A 创建了节点 0，并列出队列。它排第一，所以持有锁。")},
		{"b-watches-a", "", 0, "zookeeper", "0000000000 watch",
			i18n.New("B has node 1, and watches node 0.", "B 的节点是 1，监听节点 0。")},
		{"c-watches-b", "", 0, "zookeeper", "0000000001 watch",
			i18n.New("C has node 2. It watches B's node, not the holder's.", "C 的节点是 2。它监听的是 B 的节点，而不是持有者的。")},
		{"b-holds", "", 0, "B", "granted",
			i18n.New("A's release woke only B. B has listed the queue again, and is first.", "A 释放锁，只唤醒了 B。B 重新列出队列，发现自己排第一。")},
		{"c-holds", "", 0, "C", "granted",
			i18n.New("B's release wakes C in the same way.", "B 释放锁，同样唤醒 C。")},
	},
}, {
	ID: "curator/06", Lesson: "zookeeper/06-connection-loss", Library: curator, Headline: "holders", Ending: "grant:B",
	Topic:    i18n.New("a lost answer", "应答丢失"),
	Question: i18n.New("The reply to Curator's create is lost. Does it create a second node?", "Curator 没收到创建节点的应答，它会再创建一个吗？"),
	Intro:    i18n.New("A holds the lock for 3 s. B and C queue up, and B's connection breaks.", "A 持有锁 3 秒。B 和 C 来排队，B 的连接断了。"),
	Summary: i18n.New("- After a lost reply, Curator lists the queue and finds its node by the ID in its name.\n- B keeps its turn, and leaves no node behind.",
		"- 应答丢失后，Curator 列出队列，凭名字里的 ID 认出自己的节点。\n- B 的位置还在，也没有留下多余的节点。"),
	Variants: map[string]i18n.Text{"protection": i18n.New("`InterProcessMutex` always uses `withProtection()`.", "`InterProcessMutex` 总是使用 `withProtection()`。")},
	stops: []narratedMark{
		{"answer-lost", "", 0, "B", "disconnected",
			i18n.New("The server has created node 1 for B, but the connection breaks before the reply arrives.", "服务器为 B 创建了节点 1，但应答还没到，连接就断了。")},
		{"c-waits", "", 0, "zookeeper", "0000000001 watch",
			i18n.New("C waits behind a node that B does not know about. B's client takes over a second to reconnect.", "C 排在一个 B 并不知道的节点后面。B 的客户端要一秒多才能重连。")},
		{"b-finds", "", time.Second, "zookeeper", "LIST",
			i18n.New("B is back. Instead of creating again, Curator lists the queue, and finds node 1 by the ID in its name.", "B 重连了。Curator 没有再次创建，而是列出队列，凭名字里的 ID 认出了节点 1。")},
		{"b-holds", "", 0, "B", "granted",
			i18n.New("A releases, and the lock passes to B's one node.", "A 释放锁，轮到 B 唯一的那个节点。")},
		{"c-holds", "", 0, "C", "granted",
			i18n.New("C follows. No forgotten node blocks the queue.", "接着轮到 C。没有被遗忘的节点堵住队列。")},
	},
}, {
	ID: "curator/08", Lesson: "zookeeper/08-reentrant", Library: curator, Headline: "circle",
	Topic:    i18n.New("re-entry", "重入"),
	Question: i18n.New("A thread acquires an `InterProcessMutex` that it already holds. What does ZooKeeper see?", "线程再次获取自己持有的 `InterProcessMutex`，ZooKeeper 会看到什么？"),
	Intro:    i18n.New("A locks twice and releases twice. B waits.", "A 加锁两次，释放两次。B 在等待。"),
	Summary:  i18n.New("- Curator counts re-entries in the client. ZooKeeper sees one create and one delete.", "- Curator 在客户端记录重入次数。ZooKeeper 只看到一次创建和一次删除。"),
	Variants: map[string]i18n.Text{"one-node": i18n.New("Both calls use the same thread and the same mutex object.", "两次调用在同一个线程里，用的是同一个锁对象。")},
	stops: []narratedMark{
		{"a-holds", "", 0, "A", "granted",
			i18n.New("A has created node 0, and holds the lock.", "A 创建了节点 0，持有锁。")},
		{"a-enters-again", "", 100 * time.Millisecond, "A", "granted",
			i18n.New("A gets in again without a request. Curator only counts.", "A 再次加锁，没有发任何请求，Curator 只是加了个计数。")},
		{"inner-done", "", 0, "A", "release: ok",
			i18n.New("The inner release sends nothing either, and the node stays.", "内层释放同样不发请求，节点还在。")},
		{"outer-done", "", 0, "zookeeper", "DELETE",
			i18n.New("The outer release deletes the node, which wakes B.", "外层释放才删除节点，B 被唤醒。")},
	},
}}
