package scene

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/sentence"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Words returns what a client thinks of the lock, or else what it waits for or does. They have
// no deadline, and no forms if there is nothing to say.
func (p *Present) Words(actor int) Words {
	a, status := &p.world.Actors[actor], p.status(actor)
	owns := slices.Contains(p.timeline.Tally(p.world.Step).Owners, a.Name) && p.storage == byOwner
	paused, aboutRows := a.State == trace.StatePaused, p.timeline.Subject == timeline.SubjectRows
	switch {
	case a.State == trace.StateCrashed && (owns || len(p.rowsOf(a.Name)) > 0):
		return say(ToneWrong, "crashed, still owns it", "已崩溃，锁仍归它", "crashed", "已崩溃")
	case a.State == trace.StateCrashed:
		return say(ToneFault, "crashed", "已崩溃")
	case status == StatusWrong || status == StatusHolds:
		return p.believerWords(actor)
	case paused:
		return say(ToneFault, "paused", "暂停中")
	case status == StatusWorks:
		return p.overdueWords(a)
	case aboutRows && (p.blocked[a.Name] || len(p.rowsOf(a.Name)) > 0):
		return p.sessionWords(a.Name)
	case status == StatusWaits:
		return p.waiterWords(actor, owns)
	case owns && (a.Action == nil || a.Performs("sleep")):
		return say(ToneWrong, "owns it, and does not count on it", "锁仍归它，它却不再理会", "still owns it", "锁仍归它", "owns it", "锁归它")
	}
	return p.actionWords(actor)
}

// awaitsReply reports whether a client's action is one request, so that it does no work meanwhile.
func awaitsReply(a *trace.ActorView) bool { return a.Performs("write") || a.Performs("read") }

func (p *Present) overdueWords(a *trace.ActorView) Words {
	w := say(ToneWrong, "overdue", "已超期")
	if awaitsReply(a) {
		return w.after(clipf("awaits a reply, %s over", "%s已过，仍在等应答", overNoun(p.tenure)), clipf("%s over", "%s已结束", overNoun(p.tenure)))
	}
	return w.after(
		clipf("still working, its %s is over", "%s已结束，仍在工作", overNoun(p.tenure)),
		clipf("working, %s over", "%s已过，仍在工作", overNoun(p.tenure)),
		clipf("works, no %s", "无%s仍工作", overNoun(p.tenure)))
}

func (p *Present) waiterWords(actor int, owns bool) Words {
	switch {
	case p.woken(actor) && owns:
		return say(ToneBelief, "woken, gets the lock", "被唤醒，将得到锁", "woken", "被唤醒")
	case p.woken(actor):
		return say(wakeTone(p.timeline, p.world.At), "woken", "被唤醒")
	case p.justAsks(actor):
		return asking(ToneBelief)
	}
	return say(ToneBelief, "waits", "等待中")
}

func asking(tone string) Words {
	return say(tone, "asks for the lock", "请求加锁", "asks", "请求中")
}

// justAsks reports whether a client's attempt is still within its first round trips.
func (p *Present) justAsks(actor int) bool {
	a, request := &p.world.Actors[actor], p.memory(actor).request
	owners := p.timeline.Tally(p.world.Step).Owners
	arrives := int(p.timeline.Leg(request).Arrives)
	undecided := len(owners) == 0 && (arrives == 0 || arrives > p.world.Step)
	unanswered := request == 0 || undecided
	return a.Asks != "" && (unanswered || a.Performs("try") || slices.Contains(owners, a.Name))
}

// wakeTone returns the tone of an instant's wake-ups: wrong for a herd.
func wakeTone(tl *timeline.Timeline, at int64) string {
	broken := tl.BrokenAt(tl.Trace.StepBefore(at))
	if slices.ContainsFunc(broken, func(v trace.StepViolation) bool { return v.Invariant == "no-herd" }) {
		return ToneWrong
	}
	return ToneBelief
}

// believerWords describe a client that believes it holds the lock.
func (p *Present) believerWords(actor int) Words {
	a, w := &p.world.Actors[actor], say(ToneBelief, "has the lock", "持有锁", "has it", "持有")
	switch mode := p.mode(actor); {
	case p.timeline.Superseded(p.world.Step, actor):
		lease, _ := p.timeline.Lease(p.world.Step, actor)
		w = say(ToneWrong, "is wrong", "误以为").after(
			clipf("still relies on %s", "以为 %s 仍有效", lease.Grant), clipf("relies on %s", "依赖 %s", lease.Grant))
	case p.status(actor) == StatusWrong:
		w = say(ToneWrong, "thinks it has the lock", "以为自己持有锁", "thinks it has it", "以为持有", "is wrong", "误以为")
	case p.storage == inClients:
		w = say(ToneBelief, "has its own mutex", "持有自己的互斥锁", "own mutex", "自己的锁")
	case !mode.IsZero():
		w = say(ToneBelief).after(clipf("has the %s lock", "持有%s锁", mode), clipf("%s lock", "%s锁", mode))
	case a.Beliefs[0].Shared:
		w = say(ToneBelief, "has a permit", "持有许可", "permit", "许可")
	case len(a.Beliefs) > 1:
		w = w.after(clipf("has %d locks", "持有 %d 把锁", len(a.Beliefs)))
	case len(p.timeline.Locks) > 1:
		w = w.after(clipf("has %s", "持有 %s", a.Beliefs[0].Lock))
	}
	switch w.Believes = true; {
	case a.State == trace.StatePaused:
		return w.after(clipf("paused, %s", "暂停中，%s", w.Forms[0]), clipf("paused, %s", "暂停中，%s", w.Forms[1]))
	case a.Asks != "":
		return w.after(clipf("%s, waits for more", "%s，还在等待", w.Forms[0]), clipf("%s, waits", "%s，等待中", w.Forms[1]))
	}
	return w
}

// rowsOf returns the names of the rows that a client's sessions hold.
func (p *Present) rowsOf(client string) (rows []i18n.Text) {
	for _, s := range p.sessions {
		for i := 0; s.Actor == client && i < len(s.Holds); i++ {
			rows = append(rows, rowName(heldFact(&s, i), s.Holds[i]))
		}
	}
	return rows
}

// blockedSession returns the session in which a client waits, or nil.
func (p *Present) blockedSession(client string) *trace.SessionChange {
	for i := range p.sessions {
		if s := &p.sessions[i]; s.Actor == client && s.Waits != "" {
			return s
		}
	}
	return nil
}

// sessionWords describe a client that holds rows or waits for one.
func (p *Present) sessionWords(client string) Words {
	rows := p.rowsOf(client)
	w := Words{Tone: ToneBelief, Believes: len(rows) > 0}
	if len(rows) > 0 {
		w.Forms = []i18n.Text{clipf("has %s", "持有 %s", some(rows)), clipf("has %d locks", "持有 %d 把锁", len(rows))}
		if len(rows) == 1 {
			w.Forms[1] = i18n.New("has a lock", "持有一把锁")
		}
	}
	if s := p.blockedSession(client); s != nil {
		forms := []i18n.Text{waitText(s), i18n.New("waits", "等待中")}
		if len(rows) > 0 {
			forms = slices.Insert(forms, 0, clipf("%s, %s", "%s，%s", w.Forms[0], forms[0]))
		}
		if w.Forms = forms; waitsFor(p.sessions, s, s.Name) {
			w.Tone = ToneWrong
		}
	}
	return w
}

// doings word the actions that need no details.
var doings = map[string]i18n.Text{
	"work": i18n.New("works", "工作中"), "release": i18n.New("releases", "正在释放"), "sleep": i18n.New("sleeps", "休眠中"),
	"write": i18n.New("writes", "正在写入"), "read": i18n.New("reads", "正在读取"), "renew": i18n.New("renews", "正在续约"),
	"buy": i18n.New("buys", "正在购买"), "buy-either": i18n.New("buys", "正在购买"), "take": i18n.New("sells", "正在售卖"),
	"move": i18n.New("moves stock", "正在调拨库存"), "change": i18n.New("changes the row", "正在修改行"),
	"claim": i18n.New("claims a job", "正在领取任务"), "enter": i18n.New("makes its entry", "正在记账"),
	"like": i18n.New("adds a like", "正在点赞"), "lock-and-like": i18n.New("adds a like", "正在点赞"), "press": i18n.New("adds a like", "正在点赞"),
	"fetch": i18n.New("fetches the value", "正在取值"), "book": i18n.New("books the seat", "正在订座"),
	"clean-up": i18n.New("cleans up", "正在清理"), "inspect": i18n.New("checks", "正在检查"), "count-down": i18n.New("counts down", "正在倒数"),
}

// actionWords describe a client that neither holds nor waits.
func (p *Present) actionWords(actor int) Words {
	a := &p.world.Actors[actor]
	if a.Performs("try") || a.Performs("acquire") {
		return asking("")
	}
	if a.Action != nil && !a.Gone() {
		verb := clipf("%s", "%s", sentence.Verb(a.Action.Verb))
		return Words{Forms: []i18n.Text{cmp.Or(doings[a.Action.Verb], script(a.Doing)), verb}}
	}
	if step := p.memory(actor).result; step > 0 {
		e := p.timeline.Trace.Event(step)
		if failed := e.Outcome != "ok" && e.Outcome != ""; failed && (e.At == p.world.At || !a.Unfinished()) {
			return Words{Tone: ToneQuiet, Forms: p.label(e)}
		}
	}
	if !a.Unfinished() {
		return say(ToneQuiet, "done", "已结束")
	}
	return Words{}
}

// label returns the forms of what happens to an event's actor.
func (p *Present) label(e *trace.Event) []i18n.Text {
	en, _ := sentence.Label(p.timeline, e.Step, i18n.English)
	zh, _ := sentence.Label(p.timeline, e.Step, i18n.Chinese)
	if en == nil {
		return append([]i18n.Text{phrase(e.Fact, e.Text)}, shortForms(e.Fact)...)
	}
	return bilingual(en, zh)
}
