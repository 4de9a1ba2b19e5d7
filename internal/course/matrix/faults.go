package matrix

// Fault is a column of the matrix.
type Fault struct {
	// ID is the name of a story.Class.
	ID           string
	Title, About Text
}

// Faults returns the columns. Callers must not modify them.
func Faults() []Fault { return faults }

var faults = []Fault{
	{"crash", text("crash", "进程崩溃"),
		text("A client's process dies, and its connections are closed.", "客户端进程崩溃，连接随之关闭。")},
	{"vanish", text("power loss", "整机断电"),
		text("A client's machine dies, so nobody closes its connections.", "客户端整机宕掉，没有人关闭它的连接。")},
	{"break", text("disconnect", "连接中断"),
		text("A connection breaks, perhaps with a message on its way.", "连接中断，途中的消息可能随之丢失。")},
	{"delay", text("late message", "消息迟到"),
		text("One request, reply or notification arrives late.", "某一条请求、应答或通知迟到。")},
	{"partition", text("partition", "网络分区"),
		text("A client cannot reach the store, but still reaches the data.", "客户端连不上锁的存储，但仍能访问数据。")},
	{"pause", text("pause", "进程暂停"),
		text("A client stands still, and so does its watchdog.", "客户端整个进程停住，看门狗也不例外。")},
	{"expire", text("ended session", "会话终止"),
		text("The store ends a session early, as an operator can.", "存储提前终止会话，比如运维手动操作。")},
	{"client-clock", text("client's clock", "客户端时钟"),
		text("A client's wall clock is more than a lease ahead.", "客户端的墙上时钟快了不止一个租期。")},
	{"store-clock", text("store's clock", "存储时钟"),
		text("One server's wall clock jumps ahead.", "一台服务器的墙上时钟向前跳。")},
	{"restart", text("restart", "存储重启"),
		text("One server is down for 100 ms and keeps its data.", "一台服务器停机 100 ms，数据完好。")},
	{"restore", text("old snapshot", "恢复旧快照"),
		text("One server returns to an earlier snapshot.", "一台服务器恢复到较早的快照。")},
	{"wipe", text("data loss", "数据丢失"),
		text("One server is down for 100 ms and starts empty.", "一台服务器停机 100 ms，重启后数据全无。")},
}
