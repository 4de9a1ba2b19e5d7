package sentence

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// gets words the result of the request.
func (g gist) gets() i18n.Text {
	r := g.result
	switch {
	case r.Lacks == trace.ObjectReplicas:
		return i18n.New("no replicas", "副本不足")
	case g.e.Effect == trace.EffectFailed:
		return g.shortReply(i18n.New("fails", "失败"))
	case g.Purpose == "":
		return i18n.Text{}
	case g.Terms.If == trace.IfIndex && r.Version > 0:
		return i18n.Sprintf("index %d", "索引 %d", r.Version)
	case g.e.Effect == trace.EffectRefused:
		return g.refusal()
	case g.missesOwnKey():
		return i18n.New("own key gone", "自己的键没了")
	case g.e.Effect == trace.EffectNothing:
		return g.absence()
	case g.e.Effect == trace.EffectQueued && g.other() != "":
		return i18n.Sprintf("behind %s", "排在 %s 后", g.other())
	case g.e.Effect == trace.EffectQueued:
		return i18n.New("queued", "已排队")
	case g.e.Effect != trace.EffectDone:
		return i18n.Text{}
	case g.Purpose == trace.PurposeRead:
		return g.found()
	case g.Purpose == trace.PurposeTake && g.Object == trace.ObjectLock && !g.inSession(i18n.Text{}).IsZero():
		return i18n.New("granted", "成功")
	case g.commitsInVain():
		return i18n.New("row unchanged", "行没有变")
	case r.Rows && (g.Purpose == trace.PurposeWrite || g.tidiesRows()):
		return g.rows()
	}
	return i18n.Same(r.Value)
}

func (g gist) shortReply(otherwise i18n.Text) i18n.Text {
	return cmp.Or(i18n.Of(func(lang i18n.Lang) string { return g.e.ShortReply.In(string(lang)) }), otherwise)
}

func (g gist) rows() i18n.Text {
	return i18n.New(i18n.Plural(g.result.Count, "row"), i18n.Count(g.result.Count)+" 行")
}

// other returns the first other client whose entry the reply lists, or "".
func (g gist) other() string {
	for _, owner := range g.result.Owners {
		if owner != g.client {
			return owner
		}
	}
	return ""
}

func (g gist) refusal() i18n.Text {
	switch {
	case g.e.ShortReply.ID() == "reply-timeout": // the store has not come to the condition
	case g.result.Rows && g.result.Count == 0 && g.Object == trace.ObjectData:
		return g.rows()
	case g.Purpose == trace.PurposeRenew && g.Terms.If == trace.IfMine,
		g.Purpose == trace.PurposeRelease && UnderOtherID(g.tl.Action(g.e.Step, g.client)),
		g.Purpose == trace.PurposeRelease && g.result.Session != 0:
		return i18n.New("not the owner", "不是持有者")
	case g.Terms.If == trace.IfMine:
		return i18n.New("not mine", "不是自己的")
	case g.Object == trace.ObjectEntry && g.other() != "" && g.other() == g.Terms.Session:
		return i18n.Sprintf("%s's key", "%s 的键", g.other())
	case g.Terms.If == trace.IfAbsent && g.Object != trace.ObjectLock:
		return i18n.New("exists", "已存在")
	}
	return g.shortReply(i18n.New("refused", "被拒绝"))
}

func (g gist) absence() i18n.Text {
	switch {
	case g.result.Rows && g.Purpose == trace.PurposeRead:
		return i18n.New("no row", "没有这行")
	case g.result.Rows:
		return g.rows()
	case g.Object == trace.ObjectSession && g.tl.Header.Family != trace.FamilySQL,
		g.result.Lacks == trace.ObjectSession:
		return i18n.Sprintf("no such %s", "%s不存在", g.session())
	case g.Object == trace.ObjectQueue:
		return i18n.New("nobody", "没有人")
	case g.Object == trace.ObjectLock, g.Object == trace.ObjectEntry:
		return i18n.Sprintf("no such %s", "%s不存在", g.item())
	}
	return i18n.New("nothing", "没有")
}

// found words the result of a successful read.
func (g gist) found() i18n.Text {
	r := g.result
	if r.Version != 0 && r.Rows && !g.targetGets(func(t trace.Terms) bool { return t.If == trace.IfVersion }) {
		r.Version = 0 // no write checks it
	}
	switch value := cmp.Or(r.Value, g.e.Value); {
	case r.Token != 0:
		return i18n.Sprintf("%d", "%d", r.Token)
	case r.Lowest == g.client && r.Count > 1:
		return i18n.New("mine is lowest", "自己的序号最小")
	case r.Oldest && g.other() != "":
		return i18n.New("made first", "它最先创建")
	case r.Version != 0 && value != "":
		return i18n.Sprintf("%s, v%d", "%s，v%d", value, r.Version)
	case r.Version != 0:
		return i18n.Sprintf("v%d", "v%d", r.Version)
	case value != "":
		return i18n.Same(value)
	case g.Object == trace.ObjectQueue && g.e.Result != nil:
		return g.queue()
	case r.Holder != "":
		return i18n.Sprintf("owner %s", "持有者 %s", r.Holder)
	case g.Object == trace.ObjectLock:
		return g.holder()
	case r.Rows:
		return g.rows()
	}
	return i18n.Text{}
}

// queue words the entries that a read has listed.
func (g gist) queue() i18n.Text {
	owners := g.result.Owners
	if len(owners) < g.result.Count {
		return i18n.Sprintf("%d in line", "%d 个在排队", g.result.Count)
	}
	if g.Terms.If == trace.IfOlder { // the newest comes first
		if len(owners) > 0 && owners[0] == cmp.Or(g.entryOwner(g.Terms.Number), g.client) {
			owners = owners[1:]
		}
		owners = owners[:min(len(owners), 1)]
	}
	return cmp.Or(i18n.Same(strings.Join(owners, ", ")), i18n.New("nobody", "没有人"))
}

// entryOwner returns the client that has made the queue's entry with a number, or "". A client that
// shares its session with that one takes the entry for its own.
func (g gist) entryOwner(number int64) string {
	for step := g.e.Step; step > 0; step-- {
		for _, c := range g.tl.Trace.Event(step).Changes {
			if c.Use == trace.ObjectEntry && c.Number == number && !c.Deleted {
				return c.Owner
			}
		}
	}
	return ""
}

// holder names the owner that a read of the run's only lock has found, if there is just one.
func (g gist) holder() i18n.Text {
	server, known := g.tl.Actor(g.e.Actor)
	if g.e.Kind != trace.KindExec || !known || !slices.Equal(g.tl.Locks, []string{g.Lock}) {
		return i18n.Text{}
	}
	switch h := g.tl.State(g.e.Step, server).Holding; {
	case h == nil || len(h.Owners) != 1:
		return i18n.Text{}
	case slices.Contains(h.Owners, g.client):
		return i18n.New("mine", "是自己的")
	default:
		return i18n.Sprintf("%s has it", "%s 持有", h.Owners[0])
	}
}

// missesOwnKey reports whether a read of the queue up to the client's own entry has not found that entry.
func (g gist) missesOwnKey() bool {
	if g.Terms.If != trace.IfOlder || g.e.Effect == "" || slices.Contains(g.result.Owners, g.client) {
		return false
	}
	for step := g.e.Step; step > 0; step-- {
		for _, c := range g.tl.Trace.Event(step).Changes {
			if c.Use == trace.ObjectEntry && c.Owner == g.client {
				return c.Number == g.Terms.Number
			}
		}
	}
	return false
}

// tidiesRows reports whether the rows of a statement are those that a clean-up has found or deleted.
func (g gist) tidiesRows() bool {
	return g.Purpose == trace.PurposeHousekeeping && (g.Terms.Deletes || g.Terms.If == trace.IfExpired)
}

// commitsInVain reports whether a COMMIT in a release changes nothing, and leaves its client the lock.
func (g gist) commitsInVain() bool {
	commits := g.e.Kind == trace.KindExec && g.Detail == trace.DetailCommit && g.tl.Header.Family == trace.FamilySQL
	return commits && len(g.e.Changes)+len(g.e.Holdings) == 0 && g.tl.Action(g.e.Step, g.client).Verb == "release" &&
		slices.Contains(g.tl.Tally(g.e.Step).Owners, g.client)
}
