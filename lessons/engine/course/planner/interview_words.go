package planner

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

var (
	interviewTitle = i18n.New("Distributed locks", "分布式锁")
	codeTitle      = i18n.New("Read this code", "请读这段代码")
	reviewTitle    = i18n.New("Review this code (%s)", "代码评审（%s）")
	ownTaskTitle   = i18n.New("Predict a run", "预测运行结果")
	caseTitle      = i18n.New("Choose a lock", "选型")

	exampleText = i18n.New("Time runs to the right, up to the black marker, and is not always to scale. The thick line is the lock, in the row of its real owner. "+
		"A bar means that a client believes it has the lock. What happens in this run?",
		"时间从左往右，画到黑色标记为止，不一定按比例。粗线是锁，画在真正的持有者那一行；横条表示客户端以为自己持有锁。这次运行发生了什么？")
	exampleAnswer = i18n.New("A holds the lock for 3 s. B tries every second, and gets it after A's release. "+
		"In later pictures, ≠ marks where a belief becomes wrong, and a red cross on the axis where a rule breaks.",
		"A 持锁 3 s。B 每秒试一次，在 A 释放之后拿到锁。后面的图里，≠ 表示客户端从这里开始误以为自己持有锁，时间轴上的红叉表示规则在这里被违反。")
)

var questionGrades = catalog.Grades{
	Weak:   i18n.New("Names one of the points at most, or only products and commands.", "最多说出一条要点，或者只会报产品和命令的名字。"),
	Solid:  i18n.New("Names most of the points, each with its reason.", "说出大部分要点，而且每条都讲得出原因。"),
	Strong: i18n.New("Also answers the follow-ups, with a concrete sequence of events.", "还能用具体的事件顺序回答追问。"),
}

var reviewGrades = catalog.Grades{
	Weak:   i18n.New("Approves the code, or objects only to its style.", "同意合入，或者只挑得出风格问题。"),
	Solid:  i18n.New("Finds the mistake, and gives a sequence of events in which it does harm.", "能找到错误，并说出它在什么情况下会造成后果。"),
	Strong: i18n.New("Also corrects it, and says what the correction leaves open.", "还能改对，并说出改完之后还有什么问题没解决。"),
}

var ownTaskGrades = catalog.Grades{
	Weak:   i18n.New("Cannot explain the difference, even after seeing both results.", "看了两次的结果，也解释不了区别。"),
	Solid:  i18n.New("Names the step at which the runs part, and why it matters.", "能指出两次从哪一步开始不同，以及为什么有影响。"),
	Strong: i18n.New("Also proposes a fix, and says what it leaves open.", "还能提出改法，并说出它解决不了什么。"),
}

var caseHelp = i18n.New("Redis answers before its replicas have a write, and so does PostgreSQL by default. ZooKeeper, etcd and Consul "+
	"answer only when a majority of their servers has it. Their sessions and leases end unless the client renews them, like a TTL. "+
	"A row lock has no TTL, and ends with its transaction, its connection or its server. "+
	"A fencing token is a number that grows with each grant. The holder sends it with its writes, and the data refuses one below the highest it has seen. "+
	"For that, ZooKeeper has the zxid of the node's creation, etcd the key's create revision, and Consul the key's ModifyIndex "+
	"at the grant. HashiCorp's documentation uses the key, its LockIndex and the session together instead; accept that too.",
	"Redis 不等从节点收到写入就返回，PostgreSQL 默认也是如此。ZooKeeper、etcd 和 Consul 要等多数派写入才返回；"+
		"它们的会话和 Lease 与 TTL 类似，客户端不续期就会结束。行锁没有 TTL，随事务或连接结束，服务器宕机也会丢。"+
		"fencing token 是每次加锁都会变大的编号：持有者写入时带上它，存数据的一方见过更大的编号，就拒绝这次写入。"+
		"可以当这个编号用的，ZooKeeper 是创建节点的 zxid，etcd 是 key 的 create revision，Consul 是加锁时 key 的 ModifyIndex。"+
		"HashiCorp 的文档用的是 key、LockIndex 和会话三者的组合，这样回答也算对。")

var caseFollowUps = []catalog.TaskFollowUp{{
	Ask: i18n.New("What does your choice cost, and when does it stop working?", "你的选择有什么代价？什么情况下会不管用？"),
	Answer: i18n.New("A ZooKeeper, etcd or Consul cluster is one more system to run, and grants nothing without a majority. A row lock occupies a connection, "+
		"and outlasts a machine that loses power. "+
		"A failover always loses a row lock. It can lose a Redis lock, and a lock table's unless the standby is synchronous.",
		"用 ZooKeeper、etcd 或 Consul，要多运维一套集群，凑不齐多数派就加不了锁。行锁要占一条连接，整机断电后迟迟不释放。"+
			"主从切换时，行锁一定会丢，Redis 锁可能会丢；锁记录表不用同步从库也可能丢。"),
}, {
	Ask: i18n.New("Would Redlock change your choice?", "换成 Redlock，你的选择会变吗？"),
	Answer: i18n.New("Redlock takes the key on a majority of independent Redis servers, so one may die without a failover. "+
		"It is still a lease, and it has no fencing token. A pause, a clock that jumps, or a server that restarts empty can give two holders.",
		"Redlock 要在过半数互相独立的 Redis 上加锁，宕机一台也不用主从切换。但它仍然会过期，也没有 fencing token。"+
			"进程停顿、时钟跳变，或者某台重启后丢了数据，都可能造成两个持有者。"),
}}

// frozenHolderFollowUp ends a case, unless another part has answered it.
var frozenHolderFollowUp = catalog.TaskFollowUp{
	Ask: i18n.New("With the lock that you chose, the holder freezes for five minutes, and then writes. What protects the data?",
		"用你选的锁，持有者停顿五分钟之后才写入。靠什么保护数据？"),
	Answer: i18n.New("Not the lock: once its TTL or timeout is over, it lets a second holder in. The data must check a token or a version, "+
		"or be written in the row lock's own transaction.",
		"靠锁不行：TTL 或超时一过，别人就能拿到锁。存数据的一方必须校验 token 或版本号，或者在行锁自己的事务里写入。"),
}
