package sentence

import (
	"cmp"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Gist words the request that a step sends, executes or answers in about 16 cells, and its result
// in about 12. The result is empty before the execution, and for a plain success. A request of
// unknown purpose keeps its name. Both texts may contain names from a user's file.
func Gist(tl *timeline.Timeline, step int) (asks, gets i18n.Text) {
	e := tl.Trace.Event(step)
	g := gist{Op: e.Request(), tl: tl, e: e, client: e.Actor, result: e.Answer()}
	if e.Kind == trace.KindExec {
		g.client = e.Peer
	}
	return cmp.Or(g.asks(), i18n.Same(cmp.Or(g.Brief, g.Name, e.Sent().Name))), g.gets()
}

// gist is a request at one of its events.
type gist struct {
	trace.Op
	tl     *timeline.Timeline
	e      *trace.Event
	client string
	result trace.Result
}

// asks returns the zero Text if the command's name says it best.
func (g gist) asks() i18n.Text {
	switch {
	case g.Purpose == "", g.Brief != "", g.Detail == trace.DetailCommit, g.Detail == trace.DetailRollback:
		return i18n.Text{}
	case g.Detail == trace.DetailOpen:
		return i18n.Sprintf("opens a %s", "创建%s", g.session())
	case g.Detail == trace.DetailClose && g.Object == trace.ObjectSession:
		return i18n.Sprintf("ends its %s", "结束%s", g.session())
	case g.Detail == trace.DetailLocking:
		return g.locksRow()
	case g.Detail == trace.DetailAdd && g.Object == trace.ObjectLock:
		return sum(i18n.New("counter", "计数"), g.Amount)
	}
	switch g.Purpose {
	case trace.PurposeTake:
		return g.takes()
	case trace.PurposeRenew:
		return g.renews()
	case trace.PurposeRelease:
		return g.releases()
	case trace.PurposeWait:
		return g.waits()
	case trace.PurposeRead:
		return g.reads()
	case trace.PurposeWrite:
		return g.writes()
	case trace.PurposeHousekeeping:
		return g.tidies()
	}
	return i18n.Text{}
}

// guarded adds the request's condition to a verb or a value. Without one it returns plain.
func (g gist) guarded(what, plain i18n.Text) i18n.Text {
	switch n := g.Terms.Number; g.Terms.If {
	case trace.IfAbsent:
		return i18n.Sprintf("%s if absent", "不存在才%s", what)
	case trace.IfMine:
		return i18n.Sprintf("%s if mine", "是自己的才%s", what)
	case trace.IfVersion:
		return i18n.Sprintf("%s if v%d", "是 v%[2]d 才%[1]s", what, n)
	case trace.IfAtLeast:
		return i18n.Sprintf("%s if > %d", "> %[2]d 才 %[1]s", what, n-1)
	case trace.IfExpired:
		return i18n.Sprintf("%s if expired", "已过期才%s", what)
	}
	return plain
}

// inSession adds the session to a verb, if it is not simply the client's own. Otherwise it returns
// the zero Text.
func (g gist) inSession(verb i18n.Text) i18n.Text {
	switch owner := g.Terms.Session; {
	case g.result.Session != 0:
		return i18n.Sprintf("%s, session %d", "%s，会话 %d", verb, g.result.Session)
	case owner != "" && owner != g.client:
		return i18n.Sprintf("%s, %s's %s", "%s，用 %s 的%s", verb, owner, g.session())
	}
	return i18n.Text{}
}

func (g gist) takes() i18n.Text {
	lock, flags := i18n.New("lock", "加锁"), g.tl.Action(g.e.Step, g.client).Flags
	switch {
	case g.Terms.As != "":
		return i18n.Sprintf("lock as instance %s", "以实例 %s 加锁", g.Terms.As)
	case g.Detail == trace.DetailExpiry:
		return i18n.New("sets the expiry", "设置过期时间")
	case g.Terms.Mode == trace.ModeRead, slices.Contains(flags, string(trace.ModeRead)):
		return i18n.New("asks to read", "请求读锁")
	case g.Terms.Mode == trace.ModeWrite, slices.Contains(flags, string(trace.ModeWrite)):
		return i18n.New("asks to write", "请求写锁")
	case g.Terms.OwnClock && g.Terms.If == trace.IfExpired && g.Terms.Number > 0:
		return i18n.Sprintf("take if expiry < %s", "到期时间 < %s 就抢", i18n.Duration(time.Duration(g.Terms.Number)))
	case g.Terms.OwnClock:
		return i18n.New("lock by own clock", "按自己的时钟加锁")
	case g.Object == trace.ObjectEntry:
		return cmp.Or(g.inSession(i18n.New("joins", "排队")), i18n.New("joins the queue", "排队"))
	}
	return g.guarded(lock, cmp.Or(g.inSession(lock), lock))
}

func (g gist) renews() i18n.Text {
	if g.Object == trace.ObjectSession {
		return i18n.Sprintf("renews %s", "%s续期", g.session())
	}
	return g.guarded(i18n.New("renew", "续期"), i18n.New("renews", "续期"))
}

func (g gist) releases() i18n.Text {
	unlock := i18n.New("unlock", "解锁")
	switch {
	case g.Terms.As != "" && UnderOtherID(g.tl.Action(g.e.Step, g.client)):
		return i18n.Sprintf("unlock as %s", "以 %s 解锁", g.Terms.As)
	case g.Terms.Deletes:
		return g.deletes()
	case g.Object == trace.ObjectEntry:
		return i18n.New("leaves the queue", "退出队列")
	}
	return g.guarded(unlock, cmp.Or(g.inSession(unlock), unlock))
}

// UnderOtherID reports whether an action releases a lock under an owner id that is not from its
// client's own grant.
func UnderOtherID(a trace.Action) bool {
	return a.Verb == "release" && (a.Options["of"] != "" || slices.Contains(a.Flags, "wrong-id"))
}

func (g gist) deletes() i18n.Text {
	if g.Terms.If == "" && g.Terms.Key != "" {
		return i18n.New("delete by name", "按名字删除")
	}
	return g.guarded(i18n.New("delete", "删除"), i18n.Sprintf("deletes the %s", "删除%s", g.item()))
}

func (g gist) waits() i18n.Text {
	switch {
	case g.Object == trace.ObjectReplicas:
		return i18n.New("awaits replicas", "等待副本确认")
	case g.Object == trace.ObjectChannel:
		return i18n.New("listens", "等待通知")
	case g.Terms.If == trace.IfIndex:
		return i18n.Sprintf("wait for index > %d", "等待索引 > %d", g.Terms.Number)
	case g.Terms.Number > 0:
		return i18n.Sprintf("watch from rev %d", "从版本 %d 起监听", g.Terms.Number)
	case g.tl.Header.Family == trace.FamilyEtcd:
		return i18n.New("watch from now", "从现在起监听")
	case g.tl.Header.Family == trace.FamilyZooKeeper:
		return i18n.New("sets a watch", "设置监听")
	}
	return i18n.New("asks to be woken", "登记等待")
}

func (g gist) reads() i18n.Text {
	switch {
	case g.Detail == trace.DetailCheck:
		return i18n.Sprintf("checks token %d", "检查令牌 %d", g.Token)
	case g.Detail == trace.DetailCount:
		return i18n.New("counts", "计数")
	case g.Terms.If == trace.IfOlder:
		return i18n.New("who is ahead?", "前面是谁？")
	case g.Object == trace.ObjectQueue:
		return i18n.New("who is in line?", "谁在排队？")
	case g.result.Token != 0:
		return i18n.New("reads last token", "读取最新令牌")
	case g.Object == trace.ObjectData && g.namesRow():
		return i18n.Sprintf("reads %s", "读取 %s", g.Terms.Key)
	case g.result.Oldest && g.other() != "":
		return i18n.Sprintf("reads %s's node", "读取 %s 的节点", g.other())
	case g.Object == trace.ObjectEntry:
		return i18n.Sprintf("reads the %s", "读取%s", g.item())
	case g.Object == trace.ObjectLock:
		return i18n.New("reads the lock", "查看锁")
	case g.Object == trace.ObjectToken:
		return i18n.New("reads counter", "读取计数器")
	}
	return i18n.New("reads", "读取")
}

func (g gist) locksRow() i18n.Text {
	switch g.Terms.Mode {
	case trace.ModeNoWait:
		return i18n.New("lock NOWAIT", "加锁 NOWAIT")
	case trace.ModeSkipLocked:
		return i18n.Same("SKIP LOCKED")
	}
	switch {
	case g.result.Scanned && g.Terms.Key != "":
		return i18n.Sprintf("lock %s, scans all", "锁 %s，全表扫描", g.Terms.Key)
	case g.Object == trace.ObjectData && g.namesRow():
		return i18n.Sprintf("lock %s", "锁 %s", g.Terms.Key)
	}
	return i18n.New("lock row", "锁行")
}

func (g gist) writes() i18n.Text {
	t := g.Terms
	value := i18n.Sprintf("%s", "写 %s", t.Value)
	switch {
	case g.Object != trace.ObjectData:
		return i18n.Text{}
	case t.Deletes:
		return g.deletes()
	case t.Delta != 0, g.Detail == trace.DetailAdd:
		change := sum(i18n.Same(g.dataName()), cmp.Or(t.Delta, g.Amount))
		return g.guarded(change, change)
	case t.Value == "":
		return g.guarded(i18n.Sprintf("%s", " %s", g.Name), i18n.Same(g.Name+" "+cmp.Or(t.Table, g.Target)))
	case g.Detail == trace.DetailSet && t.If == trace.IfAbsent:
		return i18n.Sprintf("create %s", "新建 %s", t.Key)
	case g.Detail == trace.DetailSet && t.Key != "":
		return i18n.Sprintf("writes %s", "写入 %s", t.Key)
	case g.Token != 0:
		return i18n.Sprintf("%s, token %d", "%s，令牌 %d", value, g.Token)
	case t.If == trace.IfMine && t.Key == "": // the condition is about the lock, not about a row
		return i18n.Sprintf("write %s if mine", "仍持锁才%s", value)
	case t.If == trace.IfMine:
		return i18n.Sprintf("%s if held for %s", "仍为 %[2]s 保留才%[1]s", value, g.client)
	case t.If == trace.IfExpired:
		return i18n.New("hold if free", "空闲才占用")
	}
	return g.guarded(value, i18n.Sprintf("writes %s", "写入 %s", t.Value))
}

// dataName names the request's row if that is needed, and else its table or resource.
func (g gist) dataName() string {
	if g.namesRow() {
		return g.Terms.Key
	}
	return cmp.Or(g.Terms.Table, g.Target)
}

// namesRow reports whether the run uses other rows of the request's table, and the row's key is short.
func (g gist) namesRow() bool {
	const longest = 10 // bytes
	key := g.Terms.Key
	return key != "" && len(key) <= longest &&
		g.targetGets(func(t trace.Terms) bool { return t.Key != "" && t.Key != key })
}

// targetGets reports whether any request of the run has the same target, and terms that match.
func (g gist) targetGets(matches func(trace.Terms) bool) bool {
	for step := 1; step <= g.tl.Len(); step++ {
		if op := g.tl.Trace.Event(step).Op; op != nil && op.Target == g.Target && matches(op.Terms) {
			return true
		}
	}
	return false
}

func (g gist) tidies() i18n.Text {
	switch {
	case g.Terms.Deletes && g.Object == trace.ObjectQueue:
		return i18n.New("deletes parent", "删除父节点")
	case g.Terms.Deletes:
		return g.deletes()
	case g.Object == trace.ObjectToken && g.Detail == trace.DetailInsert:
		return i18n.New("saves top token", "保存最大令牌")
	case g.Object == trace.ObjectLock && g.Detail == "" && g.tl.Header.Family == trace.FamilySQL &&
		len(g.e.Changes) == 0:
		return i18n.New("idle rows?", "哪些行闲置？")
	}
	return i18n.Text{}
}

func sum(name i18n.Text, delta int64) i18n.Text {
	if delta < 0 {
		return i18n.Sprintf("%s − %d", "%s − %d", name, uint64(-delta))
	}
	return i18n.Sprintf("%s + %d", "%s + %d", name, delta)
}

// session returns the store's word for a session.
func (g gist) session() i18n.Text {
	if g.tl.Header.Family == trace.FamilyEtcd {
		return i18n.New("lease", "租约")
	}
	return i18n.New("session", "会话")
}

// item returns the store's word for a thing that it keeps.
func (g gist) item() i18n.Text {
	switch g.tl.Header.Family {
	case trace.FamilyZooKeeper:
		return i18n.New("node", "节点")
	case trace.FamilySQL:
		return i18n.New("row", "行")
	}
	return i18n.New("key", "键")
}
