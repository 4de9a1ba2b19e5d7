package slides

import (
	"cmp"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
)

func (t *training) say(key string, args ...any) string { return say(t.Lang, key, args...) }

// say returns a word of a workshop or an interview. It panics if the key is unknown.
func say(lang i18n.Lang, key string, args ...any) string {
	word := cmp.Or(words[key], interviewWords[key])
	if word.IsZero() {
		panic("no word " + key) // the keys are fixed at compile time
	}
	return word.Format(lang, args...)
}

var words = map[string]i18n.Text{
	"deck":      i18n.New("Slides", "幻灯片"),
	"handout":   i18n.New("Handout", "讲义"),
	"worksheet": i18n.New("Worksheet", "练习纸"),
	"lab":       i18n.New("Lab", "实验单"),
	"setup":     i18n.New("Before the workshop", "课前准备"),
	"quiz":      i18n.New("Quiz", "小测验"),

	// On the slides.
	"minutes":       i18n.New("%d min", "%d 分钟"),
	"subtitle":      i18n.New("Every picture is the record of a run.", "每张图都是实际运行的记录。"),
	"keyNext":       i18n.New("next", "下一页"),
	"keyNotes":      i18n.New("speaker's notes and clock", "讲稿和计时"),
	"keyVote":       i18n.New("the room's choice", "大家的选择"),
	"choice":        i18n.New("choice %s", "选项 %s"),
	"breaks":        i18n.New("it breaks", "出错了"),
	"holds":         i18n.New("it holds", "没出错"),
	"harmless":      i18n.New("Below, a harmless run: %s %s.", "下图是没出错的一次：%s %s。"),
	"keyFull":       i18n.New("full screen", "全屏"),
	"blocked":       i18n.New("The browser blocked the window with the notes. Allow pop-ups for this file, then press n again.", "浏览器拦截了讲稿窗口。请允许此文件弹出窗口，再按一次 n。"),
	"agenda":        i18n.New("Agenda", "议程"),
	"question":      i18n.New("Question %d", "第 %d 题"),
	"steps":         i18n.New("What the clients do", "各客户端要做什么"),
	"returns":       i18n.New(" It returns %s.", "结果是 %s。"),
	"firstRun":      i18n.New("First run: %s", "第一次运行：%s"),
	"onceMore":      i18n.New("Once more, with one change", "改动一处，再来一遍"),
	"mistake":       i18n.New("✗ The mistake in Java", "✗ Java 里的错误写法"),
	"cure":          i18n.New("✓ The cure in Java", "✓ Java 里的正确写法"),
	"templates":     i18n.New("Templates: %s", "代码模板：%s"),
	"ofShortestWin": i18n.New("%s: the shortest win", "%s：最短的复现步骤"),
	"remember":      uitext.Remember,
	"close":         i18n.New("Now break a lock yourself", "自己动手，复现锁失效"),
	"tryCourse":     i18n.New("Make today's attacks yourself, and go on to other locks.", "亲手复现今天讲的问题，再看看其他几种锁。"),
	"tryWeb":        i18n.New("The same in your browser.", "也可以在浏览器里操作。"),
	"aim":           i18n.New("The question that we will come to", "这一课要回答的问题"),
	"butFirst":      i18n.New("But first: %s", "先看：%s"),

	// On the legend.
	"signLock":  i18n.New("the lock, in its real owner's row", "锁，画在真正的持有者那一行"),
	"signLease": i18n.New("the lease that is left", "剩余过期时间"),
	"signHolds": i18n.New("the client believes that it has the lock", "客户端以为自己持有锁"),

	// For the speaker.
	"notes":      i18n.New("Speaker's notes", "讲稿"),
	"skip":       i18n.New("Skip to the next part", "跳到下一环节"),
	"back":       i18n.New("Back", "上一页"),
	"next":       i18n.New("Next", "下一页"),
	"blanked":    i18n.New("The room's screen is blank. Press the full stop.", "投影已黑屏，按“.”恢复。"),
	"waiting":    i18n.New("starts with the next slide", "翻页后开始计时"),
	"punctual":   i18n.New("on time", "进度正常"),
	"ahead":      i18n.New("# min ahead", "提前 # 分钟"),
	"behind":     i18n.New("# min behind", "落后 # 分钟"),
	"setClock":   i18n.New("Set the clock to this slide", "按本页校准计时"),
	"cueTitle":   i18n.New("Put the slides on the projector and keep this window on your screen. “Next” works in both; the full stop blanks the projector.", "把幻灯片放到投影上，这个窗口留在自己的屏幕上。两个窗口都能翻页；按“.”黑屏。"),
	"cueAgenda":  i18n.New("Do not read it aloud. Say when you will end.", "不用逐条念。说说几点结束。"),
	"cueLesson":  i18n.New("Leave the question open: the runs answer it.", "这个问题先不回答，看完后面的演示就清楚了。"),
	"cueScene":   i18n.New("Read the scene aloud, and point at the picture. The vote follows.", "念出场景，指着图讲一遍。下一页表决。"),
	"cuePairs":   i18n.New("Take the vote. Let two pairs that disagree give their reasons.", "请大家表决，再请意见不同的两组各说理由。"),
	"cueFix":     i18n.New("Ask a pair what it would change. The fixes follow the last answer.", "请一组说说会怎么改。改法在最后一题的答案之后。"),
	"cueSame":    i18n.New("Say what differs in this run. The picture shows what has happened so far.", "说明这次改了什么。图上是到目前为止发生的事。"),
	"cueAsk":     i18n.New("Call out the letters, and count hands. Ask one person why, then press the letter that won.", "按字母请大家举手，请一位说说理由，再按下得票最多的字母。"),
	"cueChoose":  i18n.New("Count hands, and press the letter that won: that choice plays. “Next” alone plays them all, the right one last.", "请大家举手，再按下得票最多的字母，就会运行那个选项。只按“下一页”则逐个运行，正确的在最后。"),
	"cueAgain":   i18n.New("If the room chose this, “next” returns to the vote. Vote again, or press “next” there for the right one.", "如果这是大家选的，“下一页”会回到表决。可以重选，也可以再按“下一页”看正确的那个。"),
	"cueAttack":  i18n.New("This run is harmless. Let the room call out the attack before you go on.", "这次没有出错。先让大家说说怎样才能复现问题，再往下翻。"),
	"cueRead":    i18n.New("Read the text aloud, and point at it in the picture.", "念出文字，并在图上指出来。"),
	"cueCode":    i18n.New("These are the lines that run. Read the explanation aloud, and point at each line that it mentions.", "这就是实际运行的代码。念出说明，说到哪一行就指哪一行。"),
	"cueVerdict": i18n.New("Point at what the patch changes, and then read the text aloud.", "先指出改了什么，再念出文字。"),
	"cueChange":  i18n.New("Point at the lines marked − and +. Do not say yet whether that is enough: the vote follows.", "指出标了 − 和 + 的行。先别说这样改够不够，后面要表决。"),
	"cueOwn":     i18n.New("Read the steps aloud. Ask who sees a problem, but leave it open: the run shows it.", "念出这些步骤，问问谁看出了问题。先不公布答案，后面会演示。"),
	"cueSteps":   i18n.New("Point at the lines marked − and +, and ask whether that is enough.", "指出标了 − 和 + 的行，问问大家这样改够不够。"),
	"cueEnding":  i18n.New("Let the room explain the result before you do.", "先请大家解释这个结果，你再讲。"),
	"cueTask":    i18n.New("Give the room time to draw and to agree on an answer.", "留出时间，让大家画图并商定答案。"),
	"cueClose":   i18n.New("Give out the handout, and point at the command beside each lesson. Say where they can get lockstep. Ask which lock they would like to break first.", "分发讲义，指出每一课旁边的命令，告诉大家从哪里获取 lockstep。再问问大家最想先拿哪把锁试手。"),
	"cueEdge": i18n.New(
		"This run is harmless. Let the room guess. The next run is %s, and at %s the attack still fails, so the exact edge lies between them.",
		"这次没有出错。先让大家猜一猜。接下来演示的是 %s，而 %s 时还不会出错，所以临界值在两者之间。"),

	// On paper.
	"key": i18n.New(
		"The thick line is the lock, in its owner's row. A bar is a client that believes it has the lock; it is hatched where the client is wrong.",
		"粗线是锁，画在持有者那一行。横条表示客户端以为自己持有锁，画斜线的部分表示实际并未持有。"),
	"thisRun": i18n.New("The run below: %s", "下图的方案：%s"),
	"variant": i18n.New("The variant: %s", "方案：%s"),
	"name":    i18n.New("Name", "姓名"),
	"draw":    i18n.New("A task's picture stops just before the answer. Draw how it goes on, tick a choice, and say why.", "题目的图停在答案揭晓之前。请接着画下去，选出答案，并写明理由。"),
	"tick":    i18n.New("Tick one choice for each question.", "每题选一项。"),
	"why":     i18n.New("Why? What would you change?", "为什么？你会怎么改？"),
	"answers": i18n.New("Answer key", "答案"),
	"showKey": i18n.New("Show the answer key", "显示答案"),
	"seeIt":   i18n.New("See it:", "查看演示："),
}
