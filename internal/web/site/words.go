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
	"next":     i18n.New("Next lesson", "下一课"),
	"onPath":   i18n.New("Path: %d of %d", "入门路线 %d/%d"),
	"footer": i18n.New("Every timeline is a run of real lock code in virtual time. Nothing is scripted.",
		"每条时间线都是真实的锁代码在虚拟时间里跑出来的，没有一步是预先编排的。"),

	"index":      i18n.New("Lessons", "课程"),
	"indexTitle": i18n.New("Distributed\u00a0locks, taught by running them", "把分布式锁跑给你看"),
	"lead": i18n.New("Step through a run and see who **believes** it holds the lock, who *really* does, and the instant when that stops being the same client.",
		"一步步看清：谁**自以为**持有锁，谁*真正*持有锁，两者又在哪一刻出现分歧。"),
	"start":     i18n.New("Start the first lesson", "从第一课开始"),
	"path":      i18n.New("New here? Follow this path", "初学者从这条路线开始"),
	"own":       i18n.New("Your scenarios", "你的场景"),
	"search":    i18n.New("Search lessons, terms and questions", "搜索课程、术语和面试题"),
	"found":     i18n.New("Results: ", "搜索结果："),
	"nothing":   i18n.New("Nothing found. Try fewer or shorter words.", "没有找到。请减少关键词，或换个说法。"),
	"elsewhere": i18n.New("Search the Chinese texts", "搜索英文内容"),

	"guide":      i18n.New("Guide", "选型指南"),
	"guideTitle": i18n.New("Which lock when", "什么时候用哪种锁"),
	"restart":    i18n.New("Back to the first question", "回到第一个问题"),

	"matrix":      i18n.New("Faults", "故障矩阵"),
	"cells":       i18n.New("Each cell opens its run. ", "点击任意一格，即可查看对应的运行。"),
	"swipe":       i18n.New("Scroll sideways for more faults.", "左右滑动可以看到更多故障。"),
	"matrixTitle": matrix.Title,

	"interview":      i18n.New("Interview", "面试题"),
	"interviewTitle": i18n.New("Interview questions", "面试题"),
	"advice":         i18n.New("Say your answer aloud, then open the question to compare.", "先把答案说出来，再展开题目对照。"),
	"followUps":      i18n.New("They may ask next", "可能的追问"),

	"glossary":      i18n.New("Glossary", "术语表"),
	"glossaryTitle": i18n.New("Glossary", "术语表"),
}
