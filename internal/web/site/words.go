package site

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/matrix"
)

// words include, for each of the documents, its label under NAME and its title under NAMETitle.
var words = map[string]i18n.Text{
	"tag":      i18n.New("en", "zh-Hans"),
	"language": i18n.New("English", "中文"),
	"site":     i18n.New("Site", "站点导航"),
	"contents": i18n.New("Contents", "目录"),
	"all":      i18n.New("All lessons", "全部课程"),
	"toLesson": i18n.New("Back to the lesson", "回到本课"),
	"next":     i18n.New("Next lesson", "下一课"),
	"onPath":   i18n.New("%d of %d", "主线 %d/%d"),
	"source":   i18n.New("Source", "源码"),
	"download": i18n.New("Download", "下载"),
	"footer": i18n.New("Every timeline is a run of real lock code in virtual time. Nothing is scripted.",
		"每条时间线都是真实的锁代码在虚拟时间里跑出来的，没有一步是预先编排的。"),

	"index":      i18n.New("Lessons", "课程"),
	"indexTitle": i18n.New("Distributed\u00a0locks, taught by running them", "把分布式锁跑给你看"),
	"description": i18n.New("See who believes it holds the lock, who really does, and the instant when the two differ. Every timeline is a run of real code.",
		"看清谁自以为持有锁，谁真正持有锁，两者又在哪一刻出现分歧。每条时间线都由真实代码跑出。"),
	"headline": i18n.New("Your lock is gone. Nobody told you.", "锁已经没了，却没人告诉你。"),
	"pitch": i18n.New("lockstep teaches distributed locks by running real lock code. You get to break it.",
		"lockstep 运行真实的锁代码来讲分布式锁，还让你亲手把它弄坏。"),
	"given":          i18n.New("A's lock lasts 300 ms. B and C want it too.", "A 的锁只有 300 ms，B 和 C 也想要它。"),
	"works":          i18n.New("A works for", "A 工作"),
	"releases":       i18n.New("and releases with", "释放锁用"),
	"cure":           i18n.New("compare-and-delete", "先比较再删除"),
	"deck":           i18n.New("Slides for your team", "给团队讲的幻灯片"),
	"noScript":       i18n.New("The slider needs JavaScript. This is one of its runs.", "滑块需要 JavaScript。下面是其中的一次运行。"),
	"seeWhy":         i18n.New("See why, step by step · %d min", "一步步看原因 · %d 分钟"),
	"continue":       i18n.New("Continue: ", "继续："),
	"start":          i18n.New("Start from the beginning", "从第一课开始"),
	"path":           i18n.New("The course, in about 45 minutes", "主线课程，约 45 分钟"),
	"done":           i18n.New("done", "已学完"),
	"broke":          i18n.New("you broke it", "已攻破"),
	"lessonScore":    i18n.New("{right} of {asked} right", "答对 {right}/{asked}"),
	"more":           i18n.New("More", "拓展"),
	"moreAbout":      i18n.New("%d lessons for after the course", "%d 课，学完主线再看"),
	"advanced":       i18n.New("Advanced", "进阶"),
	"advancedAbout":  i18n.New("%d lessons on the rarer cases", "%d 课，讲更少见的情况"),
	"interviewDoor":  i18n.New("Prepare an interview", "准备面试"),
	"interviewAbout": i18n.New("Twenty minutes of questions, with follow-ups and model answers.", "二十分钟的模拟面试，有追问，也有参考回答。"),
	"trainingDoor":   i18n.New("Teach your team", "给团队做培训"),
	"trainingAbout": i18n.New("Slides for an hour, ready to present. `lockstep training -o talk` adds a handout and a quiz.",
		"一小时的幻灯片，打开就能讲。`lockstep training -o talk --lang zh` 还会生成讲义和测验。"),
	"guideAbout": i18n.New("A few questions lead to the lock for your case.", "回答几个问题，找到适合你的锁。"),
	"webDoor":    i18n.New("Break a lock yourself", "亲手把锁弄坏"),
	"webAbout": i18n.New("These runs are recorded. With `lockstep web` you can change any of them, or search for a fault that breaks it.",
		"这里的运行都是录好的。用 `lockstep web` 可以改动任何一次运行，还能搜索让它出错的故障。"),
	"own":      i18n.New("Your scenarios", "你的场景"),
	"search":   i18n.New("Ask, or paste an error", "输入问题、关键词，或粘贴报错"),
	"found":    i18n.New("Results: ", "搜索结果："),
	"nothing":  i18n.New("Nothing found. Try other words.", "没有找到。请换个说法。"),
	"noSearch": i18n.New("The search needs the file search.js beside this page.", "搜索需要与本页同目录的 search.js 文件。"),

	"scoreTitle":  i18n.New("Your score", "你的成绩"),
	"total":       i18n.New("You foresaw {right} of {asked}.", "{asked} 道题，你答对了 {right} 道。"),
	"totalBroke":  i18n.New("Locks that you broke yourself: {broke}.", "你亲手攻破了 {broke} 把锁。"),
	"scoreLead":   i18n.New("Only your first answer to a question counts. It stays in this browser.", "每道题只算第一次作答，记录只保存在这个浏览器里。"),
	"seeAgain":    i18n.New("See these again", "这几课值得再看一遍"),
	"toInterview": i18n.New("On to the interview", "去模拟面试"),

	"guide":      i18n.New("Guide", "选型指南"),
	"guideTitle": i18n.New("Which lock when", "什么时候用哪种锁"),
	"restart":    i18n.New("Back to the first question", "回到第一个问题"),

	"matrix": i18n.New("Faults", "故障矩阵"),
	"cells": i18n.New("A coloured cell opens its run. Amber: the lock fails, but a fencing token saves the data.",
		"点击有底色的格子，即可查看对应的运行。黄色表示锁会失效，但栅栏令牌能保住数据。"),
	"matrixTitle": matrix.Title,

	"interview":      i18n.New("Interview", "面试题"),
	"interviewTitle": i18n.New("Interview questions", "面试题"),

	"glossary":      i18n.New("Glossary", "术语表"),
	"glossaryTitle": i18n.New("Glossary", "术语表"),
}
