package scene

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// statement is an SQL statement of a like, in plain words.
type statement struct {
	prefix     string // of the SQL
	kind       TagKind
	name, gist i18n.Text
	reply      string       // the beginning of the reply that outcomes[0] words; outcomes[1] words any other
	outcomes   [2]i18n.Text // may be empty
}

const insertsLike = "INSERT INTO likes"

var likeCounts = [2]i18n.Text{i18n.New("none", "没有"), i18n.New("found", "已有")}

var statements = []statement{
	{prefix: "BEGIN", kind: TagBegin, name: Plain("BEGIN")},
	{prefix: "COMMIT", kind: TagEnd, name: Plain("COMMIT")},
	{prefix: "ROLLBACK", kind: TagEnd, name: Plain("ROLLBACK")},
	{prefix: insertsLike, kind: TagStatement, name: i18n.New("insert", "插入"), gist: i18n.New("inserts the like", "插入点赞")},
	{"SELECT COALESCE(SUM(times)", TagStatement, i18n.New("check", "查询"), i18n.New("checks for the like", "查询有没有赞过"), "times 0", likeCounts},
	{"SELECT COUNT(*) AS total FROM likes", TagStatement, i18n.New("count", "计数"), i18n.New("counts the likes", "统计点赞数"), "", [2]i18n.Text{}},
	{
		"INSERT INTO locks", TagLock, i18n.New("lock", "加锁"), i18n.New("asks for the lock", "请求加锁"),
		"token", [2]i18n.Text{i18n.New("granted", "成功"), i18n.New("refused", "被拒")},
	},
	{prefix: "UPDATE locks SET owner = ''", kind: TagLock, name: i18n.New("unlock", "释放"), gist: i18n.New("releases the lock", "释放锁")},
}

// statementOf returns the statement that a message belongs to. It returns nil unless the run is
// about likes, whose point is the order of the statements and not their SQL.
func (b *builder) statementOf(e *trace.Event) *statement {
	if e.Msg == 0 || b.headliner.kind != "likes" {
		return nil
	}
	return slicex.FindPointer(statements, func(s *statement) bool { return strings.HasPrefix(e.Text, s.prefix) })
}

// gist returns [Step.Gist].
func (b *builder) gist(e *trace.Event) i18n.Text {
	s := b.statementOf(e)
	switch {
	case s == nil || s.gist.IsZero():
		return i18n.Text{}
	case e.Reply == "":
		return s.gist
	case s.reply == "" || e.ShortReply.ID() != "":
		return clipf("%s → %s", "%s → %s", s.gist, phrase(e.ShortReply, e.Reply))
	case strings.HasPrefix(e.Reply, s.reply):
		return clipf("%s → %s", "%s → %s", s.gist, s.outcomes[0])
	}
	return clipf("%s → %s", "%s → %s", s.gist, s.outcomes[1])
}

// followTransactions fills [Lane.Transaction], and tags the statements of a like.
func (b *builder) followTransactions(e *trace.Event) {
	if lane, own := b.lanes[e.Actor]; own && e.State == trace.StateCrashed {
		b.endTransaction(lane, e.Actor)
	}
	s := b.statementOf(e)
	lane, own := b.lanes[e.Peer]
	if s == nil || !own || e.Kind != trace.KindExec || s.kind == TagLock && len(b.timeline.OwnerChanges(e.Step)) == 0 {
		return
	}
	b.addTag(lane, s.kind, s.name)
	switch {
	case s.kind == TagBegin:
		b.Lanes[lane].Transaction.Set(b.step, true)
		b.addIncident(lane, IncidentBegin, "", s.name)
	case s.kind == TagEnd:
		b.endTransaction(lane, e.Peer)
		b.addIncident(lane, IncidentEnd, "", s.name)
	case s.prefix == insertsLike && e.ShortReply.ID() == "" && b.Lanes[lane].Transaction.At(b.step):
		b.uncommitted = append(b.uncommitted, e.Peer)
	}
}

func (b *builder) endTransaction(lane int, client string) {
	b.Lanes[lane].Transaction.Set(b.step, false)
	b.uncommitted = slices.DeleteFunc(b.uncommitted, func(name string) bool { return name == client })
}
