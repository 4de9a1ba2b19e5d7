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
func statementOf(about topic, e *trace.Event) *statement {
	if e.Msg == 0 || about.kind != "likes" {
		return nil
	}
	return slicex.FindPointer(statements, func(s *statement) bool { return strings.HasPrefix(e.Text, s.prefix) })
}

// gist returns [Step.Gist].
func gist(about topic, e *trace.Event) i18n.Text {
	s := statementOf(about, e)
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

// transactions describe the likes of a run. They are empty if it is about something else.
type transactions struct {
	tags        [][]Tag         // by lane
	open        []Track[bool]   // by lane; see [Lane.Transaction]
	uncommitted Track[[]string] // the clients whose open transaction has inserted a like
}

func transactionsOf(x *index, about topic) transactions {
	t := transactions{tags: make([][]Tag, len(x.lanes)), open: make([]Track[bool], len(x.lanes))}
	end := func(step int, client string) {
		t.open[x.laneOf(client)].Set(step, false)
		t.uncommitted.Set(step, slicex.Filter(t.uncommitted.At(step), func(name string) bool { return name != client }))
	}
	for step, e := range x.events {
		if _, own := x.ownLane(e.Actor); own && e.State == trace.StateCrashed {
			end(step, e.Actor)
		}
		s := statementOf(about, e)
		lane, own := x.ownLane(e.Peer)
		if s == nil || !own || e.Kind != trace.KindExec || s.kind == TagLock && len(x.tl.OwnerChanges(e.Step)) == 0 {
			continue
		}
		t.tags[lane] = append(t.tags[lane], Tag{step, s.kind, s.name})
		switch {
		case s.kind == TagBegin:
			t.open[lane].Set(step, true)
		case s.kind == TagEnd:
			end(step, e.Peer)
		case s.prefix == insertsLike && e.ShortReply.ID() == "" && t.open[lane].At(step):
			t.uncommitted.Set(step, append(slices.Clone(t.uncommitted.At(step)), e.Peer))
		}
	}
	return t
}

// lockIsRow reports whether statements take the lock.
func (t transactions) lockIsRow() bool {
	return slices.ContainsFunc(slices.Concat(t.tags...), func(tag Tag) bool { return tag.Kind == TagLock })
}

// transactionIncidents returns the beginning and the end of each transaction.
func transactionIncidents(t transactions) (list []Incident) {
	for lane, tags := range t.tags {
		for _, tag := range tags {
			switch tag.Kind {
			case TagBegin:
				list = append(list, incident(IncidentBegin, "", tag.Text).at(tag.Step, lane))
			case TagEnd:
				list = append(list, incident(IncidentEnd, "", tag.Text).at(tag.Step, lane))
			}
		}
	}
	return list
}
