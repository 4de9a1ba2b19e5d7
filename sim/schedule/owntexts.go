package schedule

import (
	"cmp"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// moveTexts has, for each set of moves of a user's file, what the player needs to know, and what it leaves out.
var moveTexts = map[string]struct{ rules, leftOut i18n.Text }{
	script.MovesOrder: {
		i18n.New("You choose whose step comes next. Hardly any time passes.", "由你决定下一步轮到谁，时间几乎不走。"),
		i18n.New("slow work, a pause or a crash", "业务执行慢、进程停顿、进程崩溃"),
	},
	script.MovesSlow: {
		i18n.New("Time can pass while each client is at its work, waits, or has not begun.",
			"只有每个客户端都在执行业务、等待或还没开始时，才能快进。"),
		i18n.Sprintf("a pause, a crash, or %s", "进程停顿、进程崩溃、%s", textWindow),
	},
	script.MovesFreeze: {textFreezes, i18n.Sprintf("a crash, or %s", "进程崩溃、%s", textWindow)},
	script.MovesCrash:  {textFreezes, i18n.Sprintf("a crash of B, or %s", "B 崩溃、%s", textWindow)},
}

var textWindow = i18n.New("a step at just the right moment between three timers", "恰好落在三个定时器之间某个时刻的一步")

var textFreezes = i18n.New("If time passes while a client stands at a step other than work, its process freezes.",
	"快进时，停在业务以外步骤的客户端，整个进程都会卡住。")

var (
	textDeadlock      = i18n.New("%s's %s can fail with a deadlock", "%s 的 %s 可能因死锁而失败")
	textAlwaysFails   = i18n.New("%s's %s in line %d is sent, but succeeds in no order.", "%s 的 %s（第 %d 行）会发出，但在任何顺序下都不会成功。")
	textNeverTimesOut = i18n.New(`The statement in line %d waits with a timeout, which never runs out: "puzzle moves: freeze" tries that.`,
		"第 %d 行的语句带着超时等待，但这些操作不会让它超时：“puzzle moves: freeze”会尝试这种情况。")
)

// NotTried names, as plain text, what the moves of a user's file leave out.
func NotTried(sc *script.Scenario) i18n.Text {
	return i18n.Sprintf(
		"%s; lost or late messages, a failing server, a wrong clock or a third client; comparisons of timestamps; and "+
			"anything inside one SQL statement or one call of a production lock",
		"%s；消息丢失或迟到、服务器故障、时钟不准、第三个客户端；时间戳的比较；一条 SQL 语句内部或生产级锁的一次调用内部发生的事",
		moveTexts[sc.PuzzleSetting(script.PuzzleMoves)[0]].leftOut)
}

// addTexts words a user's puzzle. Its Markdown has no text of the file besides names, which are only letters,
// digits and dashes.
func (s *Solution) addTexts(sc *script.Scenario) {
	goal := s.Variants[0].goal()
	s.Goal = cmp.Or(i18n.Same(sc.PuzzleLine(script.PuzzleGoal).Text), i18n.Sprintf("Break the rule %s.", "让规则 %s 不再成立。", goal))
	s.Clients = s.Variants[0].clientNames(sc)
	s.LeftOut = i18n.Sprintf("Not tried: %s. `lockstep break` searches with more faults.",
		"本题未覆盖：%s。`lockstep break` 会尝试更多故障。", NotTried(sc))
	for i, b := range s.Boards {
		v := s.Variants[i]
		b.Label, b.Rules = i18n.Same(v.Variant), v.ownRules(sc)
		if names := v.clientNames(sc); names != puzzle.Clients {
			b.Names = names
		}
		b.Idea = i18n.New("Stop one client partway. What does it hold or rely on there, and what can the other one do meanwhile?",
			"让一个客户端停在半路：它此时持有什么、依据什么？这期间另一个客户端还能做什么？")
		b.Verdict = i18n.Sprintf("The shortest order that breaks the rule `%s` has %d moves.",
			"最少 %[2]d 步就能违反规则 `%[1]s`。", goal, len(v.Win))
		if b.Safe() {
			b.Verdict = i18n.Sprintf("The search has played every order of these moves, and the rule `%s` always holds%s. It also holds in runs with random times.",
				"这些操作的每一种顺序都搜索过了，规则 `%s` 始终成立%s；随机安排时间运行，它也成立。", goal, v.Level)
			b.Remarks, b.Verdict = v.Remarks, v.WithCaveats(b.Verdict)
		}
		if !v.Deadlock.IsZero() { // it comes first, because a small window shows only one line
			b.Verdict = i18n.Sprintf("**%s.** %s", "**%s**。%s", v.Deadlock, b.Verdict)
		}
	}
	s.Rules = s.Boards[0].Rules
	s.abridgeRows(sc)
}
