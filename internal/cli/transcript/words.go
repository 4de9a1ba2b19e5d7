package transcript

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// vocabulary are the words of one language, as formats.
type vocabulary struct {
	added, state, runs      string
	title, changed          string
	fixed, harmless, broken string
	open, held, broke       string // for a variant without a verdict
	unfinished, overlap     string

	// What happened; the actor comes first.
	plain, call, err           string
	send, exec, push           string
	answer, receive            string
	lost, fault, outage        string
	gone, value, fenced        string
	endless, session, until    string
	outOfReach, unknown        string
	free, owned, shared        string
	majority, noMajority       string
	has, down                  string
	holds, holdsUntil          string
	holdsNot                   string
	violation                  string
	expectations, expectation  string
	met, failed, notApplicable string
	got, and                   string
	comma                      string // between the names of a list

	allMet, someFailed, someApply string
}

var words = map[i18n.Lang]*vocabulary{
	i18n.English: {
		title:      "%s: %s",
		broken:     "Variant %s, which has to break: %s",
		fixed:      "Variant %s, which must break nothing",
		harmless:   "Variant %s, which has to keep the data right and to break: %s",
		open:       "Variant %s",
		unfinished: "The run ends at %s. Not finished: %s",
		overlap:    "Notice: %s and %s work at once from %s to %s. \"check one-at-work\" makes that a violation.",
		held:       "No invariant broke.",
		broke:      "Broken invariants: %s",
		changed:    "Changed with --set: %s",
		runs:       "Step by step",
		added:      "Added with --if: %s",
		state:      "After step %d of %d, at %s:",

		plain:   "%s: %s",
		call:    "%s begins: %s",
		err:     " (%s)",
		send:    "%s sends to %s: %s",
		exec:    "%s executes for %s: %s; answer: %s",
		push:    "%s sends to %s unasked: %s",
		answer:  "%s gets from %s the answer to %s: %s",
		receive: "%s gets from %s: %s",
		lost:    "From %s to %s: %s",
		fault:   "Fault at %s: %s",
		outage:  "Fault: %s",

		gone:       "%s: %s is gone",
		outOfReach: "%s: %s is not reachable",
		value:      "%s is now %s",
		fenced:     "%s is now %s, the largest token accepted %d",
		endless:    "%s: %s = %s, which does not expire",
		session:    "%s: %s = %s, as long as the session of %s",
		until:      "%s: %s = %s, which expires at %s",
		free:       "%s: %s is free",
		owned:      "%s: %s belongs to %s",
		shared:     "%s: %s belongs to %s together",
		majority:   "%s: %s belongs to %s, by %d of %d servers",
		noMajority: "%s: no majority has %s; of %d servers %s",
		has:        "%s has %d",
		down:       "%d down",
		comma:      ", ",
		unknown:    "%s: nobody can tell whose %s is",
		holds:      "%s believes it holds %s",
		holdsUntil: "%s believes it holds %s until %s",
		holdsNot:   "%s no longer believes it holds %s",
		violation:  "VIOLATION of %s: %s",

		expectations:  "Expectations:",
		expectation:   "line %d, %s: %s",
		met:           "ok",
		failed:        "FAILED",
		notApplicable: "not applicable to the changed parameters",
		got:           "; got: %s",
		and:           ", and ",
		allMet:        "%d of %[1]d met.",
		someFailed:    "%d of %d failed.",
		someApply:     "%d of %d are met; the others do not apply to the changed parameters.",
	},
	i18n.Chinese: {
		title:      "%s：%s",
		broken:     "变体 %s，必须违反：%s",
		fixed:      "变体 %s，不得违反任何不变量",
		harmless:   "变体 %s，数据必须保持正确，但必须违反：%s",
		open:       "变体 %s",
		unfinished: "运行在 %s 结束。尚未完成：%s",
		overlap:    "注意：%s 和 %s 从 %s 到 %s 同时在工作。加上 check one-at-work，这就算违反不变量。",
		held:       "没有违反任何不变量。",
		broke:      "违反的不变量：%s",
		changed:    "用 --set 改动：%s",
		runs:       "逐步过程",
		added:      "用 --if 添加：%s",
		state:      "第 %d 步（共 %d 步，%s）之后：",

		plain:   "%s：%s",
		call:    "%s 开始：%s",
		err:     "（%s）",
		send:    "%s 发给 %s：%s",
		exec:    "%s 为 %s 执行：%s；应答：%s",
		push:    "%s 主动发给 %s：%s",
		answer:  "%s 收到 %s 对 %s 的应答：%s",
		receive: "%s 收到 %s 发来的：%s",
		lost:    "从 %s 到 %s：%s",
		fault:   "故障，%s：%s",
		outage:  "故障：%s",

		gone:       "%s：%s 已不存在",
		outOfReach: "%s：%s 无法访问",
		value:      "%s 现在是 %s",
		fenced:     "%s 现在是 %s，接受过的最大令牌是 %d",
		endless:    "%s：%s = %s，永不过期",
		session:    "%s：%s = %s，随 %s 的会话存在",
		until:      "%s：%s = %s，%s 到期",
		free:       "%s：%s 空闲",
		owned:      "%s：%s 属于 %s",
		shared:     "%s：%s 由 %s 共同持有",
		majority:   "%s：%s 属于 %s，%d/%d 台服务器如此记录",
		noMajority: "%s：没有客户端在过半数的服务器上持有 %s；%d 台中 %s",
		has:        "%s 有 %d 台",
		down:       "停机 %d 台",
		comma:      "、",
		unknown:    "%s：无从得知 %s 属于谁",
		holds:      "%s 认为自己持有 %s",
		holdsUntil: "%s 认为自己持有 %s，直到 %s",
		holdsNot:   "%s 不再认为自己持有 %s",
		violation:  "违反不变量“%s”：%s",

		expectations:  "预期：",
		expectation:   "第 %d 行，%s：%s",
		met:           "符合",
		failed:        "不符合",
		notApplicable: "不适用于改动后的参数",
		got:           "；实际：%s",
		and:           "，而且",
		allMet:        "%d 条全部符合。",
		someFailed:    "%[2]d 条中有 %[1]d 条不符合。",
		someApply:     "%[2]d 条中有 %[1]d 条符合，其余不适用于改动后的参数。",
	},
}
