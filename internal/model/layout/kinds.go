package layout

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Kind is a kind of sign that a reader has to learn. Progress files may store it.
type Kind string

// The kinds of signs.
const (
	KindLock        Kind = "lock"
	KindBelief      Kind = "belief"
	KindMistake     Kind = "mistake"
	KindOverdue     Kind = "overdue"
	KindWait        Kind = "wait"
	KindRequest     Kind = "request"
	KindGauge       Kind = "gauge"
	KindPath        Kind = "path"
	KindGhost       Kind = "ghost"
	KindWatch       Kind = "watch"
	KindRefusal     Kind = "refusal"
	KindCrash       Kind = "crash"
	KindPause       Kind = "pause"
	KindLoss        Kind = "loss"
	KindFault       Kind = "fault"
	KindBlocked     Kind = "blocked"
	KindTransaction Kind = "transaction"
	KindPromotion   Kind = "promotion"
	KindUnknown     Kind = "unknown"
	KindValue       Kind = "value"
)

// Meaning explains a kind of sign.
type Meaning struct {
	Kind     Kind
	sentence i18n.Text // WHO stands for the sign's lane
}

func mean(kind Kind, en, zh string) Meaning { return Meaning{kind, i18n.New(en, zh)} }

// Meanings lists all kinds of signs, the most common first.
var Meanings = []Meaning{
	mean(KindLock, "This line is the lock. It goes to the row of its owner.", "这条线是锁。锁归谁，线就到谁的那一行。"),
	mean(KindBelief, "A bar: WHO believes that it has the lock.", "色条：WHO 认为自己持有锁。"),
	mean(KindMistake, "Hatching: WHO thinks it has the lock, and is wrong.", "斜线：WHO 以为自己持有锁，其实没有。"),
	mean(KindOverdue, "Shading: the lease is over, and WHO works on.", "阴影：租约已结束，WHO 还在工作。"),
	mean(KindWait, "Dots: WHO waits.", "点线：WHO 在等待。"),
	mean(KindRequest, "An arrow is a request.", "箭头是一个请求。"),
	mean(KindGauge, "This gauge is the lease that is left.", "这个量表是剩余的租约。"),
	mean(KindPath, "One slow message, from its start to its arrival.", "一条迟到的消息，从发出画到抵达。"),
	mean(KindGhost, "Dashes show what did not happen.", "虚线是没能发生的事。"),
	mean(KindWatch, "WHO watches, and is woken by a change.", "WHO 在监听，一有变化就被唤醒。"),
	mean(KindRefusal, "A ring: WHO is refused.", "圆圈：WHO 被拒绝。"),
	mean(KindCrash, "A cross: WHO crashes.", "叉：WHO 崩溃了。"),
	mean(KindPause, "A bracket: WHO is paused.", "括线：WHO 暂停了。"),
	mean(KindLoss, "A message is lost.", "消息丢失。"),
	mean(KindFault, "Another fault, or a client is woken.", "其他故障，或客户端被唤醒。"),
	mean(KindBlocked, "A wait for a row points at the row's holder.", "等待某一行，箭头指向它的持有者。"),
	mean(KindTransaction, "A transaction, from BEGIN to COMMIT.", "事务，从 BEGIN 到 COMMIT。"),
	mean(KindPromotion, "A replica becomes the primary.", "副本升为主节点。"),
	mean(KindUnknown, "No server can say who owns the lock.", "没有服务器能回答锁归谁。"),
	mean(KindValue, "One server's copy of the lock, or a resource's value.", "一台服务器上的锁，或资源的值。"),
}

// General returns the sentence for a legend.
func (m Meaning) General() i18n.Text {
	en := strings.Replace(m.sentence.En, "WHO", "a client", 1)
	return i18n.New(strings.ToUpper(en[:1])+en[1:], strings.Replace(m.sentence.Zh, "WHO ", "客户端", 1))
}

// First is the first sign of a kind in a run.
type First struct {
	Kind     Kind      `json:"kind"`
	Step     int       `json:"step"`
	Lane     int       `json:"lane"`     // in which it begins
	Sentence i18n.Text `json:"sentence"` // names that lane, where the meaning depends on it
}

// incidentKinds holds the signs that incidents leave.
var incidentKinds = map[scene.IncidentKind]Kind{
	scene.IncidentDecisive: KindRequest, scene.IncidentWrite: KindRequest, scene.IncidentRenewal: KindRequest,
	scene.IncidentRequest: KindRequest, scene.IncidentBlocked: KindBlocked,
	scene.IncidentCrash: KindCrash, scene.IncidentPause: KindPause, scene.IncidentFault: KindFault,
	scene.IncidentPromotion: KindPromotion, scene.IncidentRefusal: KindRefusal, scene.IncidentBegin: KindTransaction,
}

// Firsts returns the first sign of each kind that a run has, in the order of their steps. It leaves
// out a crowd's signs, values, and states that do not last.
func Firsts(run *scene.Run) []First {
	first := map[Kind]First{}
	note := func(kind Kind, step, lane int) {
		if f, seen := first[kind]; (!seen || step < f.Step) && run.RoleOf(lane) != scene.RoleCrowd {
			first[kind] = First{Kind: kind, Step: step, Lane: lane}
		}
	}
	noteStates(run, note)
	for _, in := range run.Incidents {
		if kind := incidentKinds[in.Kind]; in.To != scene.None || kind != KindRequest && kind != KindBlocked {
			note(kind, in.Step, in.Lane)
		}
	}
	for _, g := range run.Gauges {
		note(KindGauge, g.Leases[0].Step, g.Lane)
	}
	for _, p := range run.Paths {
		if !p.Lost {
			note(KindPath, p.Step, p.From)
		} else if !p.Copy {
			note(KindLoss, p.Arrives, p.From)
		}
	}
	for _, g := range run.Ghosts {
		note(KindGhost, g.Step, g.From)
	}
	for _, w := range run.Watches {
		note(KindWatch, w.Step, w.Lane)
	}
	var all []First
	for _, m := range Meanings {
		if f, ok := first[m.Kind]; ok {
			name := run.Lanes[f.Lane].Name
			f.Sentence = i18n.Of(func(lang i18n.Lang) string { return strings.Replace(m.sentence.In(lang), "WHO", name.In(lang), 1) })
			all = append(all, f)
		}
	}
	slices.SortStableFunc(all, func(a, b First) int { return a.Step - b.Step })
	return all
}

// noteStates reports each stretch in which a client has a status or owns a lock.
func noteStates(run *scene.Run, note func(kind Kind, step, lane int)) {
	kinds := map[scene.Status]Kind{
		scene.StatusHolds: KindBelief, scene.StatusWrong: KindMistake, scene.StatusWorks: KindOverdue, scene.StatusWaits: KindWait,
	}
	for i, lane := range run.Lanes {
		for j, c := range lane.Status {
			if run.Lasts(lane.Status, j) || c.Value == scene.StatusHolds {
				note(kinds[c.Value], c.Step, i)
			}
		}
	}
	for _, line := range run.Lines {
		for _, c := range line.Lane {
			if !line.Own && run.RoleOf(c.Value) == trace.RoleClient {
				note(KindLock, c.Step, c.Value)
			}
		}
	}
}
