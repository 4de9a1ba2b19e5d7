package training

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

var interviewWords = map[string]i18n.Text{
	"candidate": i18n.New("Interview", "面试"),
	"results":   i18n.New("Results", "运行结果"),
	"guide":     i18n.New("Interviewer's guide", "面试官指南"),

	// On the slides.
	"welcome": i18n.New("Think aloud, and use pen and paper if you like. Ask about any command that you do not know. Your reasons count, not your arithmetic.",
		"请边想边说，可以用纸笔。遇到不熟悉的命令，尽管问。我们看的是思路，不是心算。"),
	"resultsLead":   i18n.New("How the runs ended. Every picture is a run of real code.", "各次运行的结果。每张图都是真实代码跑出来的。"),
	"resultsFollow": i18n.New("The result is on the next slide.", "下一页是结果。"),
	"part":          i18n.New("Part %d", "第 %d 部分"),
	"runOf":         i18n.New("Run %d of %d", "第 %d 次运行，共 %d 次"),
	"chooseAsk":     i18n.New("Which locks do you rule out, and which one do you choose?", "你会排除哪些锁？最后选哪一种？"),
	"lockRedis":     i18n.New("a key with a TTL, on a primary with replicas", "带 TTL 的 key，主从架构"),
	"lockZooKeeper": i18n.New("an ephemeral node, on a cluster", "临时节点，集群部署"),
	"lockEtcd":      i18n.New("a key with a lease, on a cluster", "绑定 Lease 的 key，集群部署"),
	"lockConsul":    i18n.New("a key with a session, on a cluster", "绑定会话的 key，集群部署"),
	"table":         i18n.New("lock table", "锁记录表"),
	"lockTable":     i18n.New("a row with an owner and an expiry, in PostgreSQL", "PostgreSQL 里记录持有者和过期时间的一行"),
	"row":           i18n.New("row lock", "行锁"),
	"lockRow":       i18n.New("SELECT FOR UPDATE in an open transaction, in PostgreSQL", "在 PostgreSQL 的事务里 SELECT FOR UPDATE"),
	"meets":         i18n.New("meets it", "满足要求"),
	"fails":         i18n.New("fails", "不满足"),
	"waited":        i18n.New("wait: %s", "等待 %s"),
	"documented":    i18n.New("by its documentation; not run", "依据文档，未运行"),

	// In the guide.
	"howTo": i18n.New(`1. Open **candidate.html** and **results.html** in two tabs of one window, and share only that window. The arrow keys turn the slides. Keep this guide on paper, or in another window.
2. In a task, take both predictions before you show a result. Then ask why the runs differ, and grade that explanation. A wrong number costs nothing; a candidate who sees the result and then explains it is solid.
3. Explain any command or product on request. If time runs short, skip the second follow-up.`,
		`1. 在同一个窗口的两个标签页里打开 **candidate.html** 和 **results.html**，只共享这个窗口，用方向键翻页。本指南请打印出来，或者放在另一个窗口。
2. 预测题要先听完两次预测，再给结果，然后问两次为什么不同，按这段解释评分。数字算错不扣分；看了结果能解释清楚，就算合格。
3. 候选人问到命令或产品时，直接解释。时间不够就跳过第二个追问。`),
	"again":      i18n.New("For the same numbers in a whole hiring round:", "同一轮招聘要用同一组数字，请运行："),
	"slide":      i18n.New("candidate's slide %d", "候选人页面第 %d 页"),
	"slides":     i18n.New("candidate's slides %d to %d", "候选人页面第 %d 至 %d 页"),
	"readCode":   i18n.New("Let the candidate read slide %d, and say what the code does.", "请候选人读第 %d 页，说说这段代码在做什么。"),
	"predict":    i18n.New("Take a prediction for each run, without comment.", "请候选人逐次预测，先不点评。"),
	"runOnSlide": i18n.New("Slide %d.", "第 %d 页。"),
	"runBreaks":  i18n.New("breaks", "出错"),
	"runIsFine":  i18n.New("harmless", "没出错"),
	"showResult": i18n.New("Show results.html from slide %d, and ask:", "从 results.html 第 %d 页起展示结果，然后问："),
	"whyDiffer":  i18n.New("Why does one run go wrong, and not the other?", "为什么一次出错，另一次没有？"),
	"whySo":      i18n.New("Why does it end like this?", "为什么是这个结果？"),
	"thenShow":   i18n.New("After the choice, show slide %d of results.html.", "候选人选完之后，展示 results.html 第 %d 页。"),
	"answer":     i18n.New("A good answer:", "参考答案："),
	"followUp":   i18n.New("Follow up:", "追问："),
	"background": i18n.New("To prepare:", "事先了解："),
	"weak":       i18n.New("Weak", "较弱"),
	"solid":      i18n.New("Solid", "合格"),
	"strong":     i18n.New("Strong", "优秀"),
	"scoreSheet": i18n.New("Score sheet", "评分表"),
	"who":        i18n.New("Candidate", "候选人"),
	"by":         i18n.New("Interviewer", "面试官"),
	"date":       i18n.New("Date", "日期"),
	"predicted":  i18n.New("Prediction %d (not graded):", "预测 %d（不计分）："),
	"said":       i18n.New("What the candidate said:", "候选人的说法："),
	"decision":   i18n.New("Decision, and why:", "结论及理由："),
}
