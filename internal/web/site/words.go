package site

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/course/matrix"
	"github.com/lockstep-sim/lockstep/internal/web/page"
)

// words include, for each of the documents, its label under NAME and its title under NAMETitle.
var words = map[string]page.Text{
	"tag":      {En: "en", Zh: "zh-Hans"},
	"language": {En: "English", Zh: "中文"},
	"site":     {En: "Site", Zh: "站点导航"},
	"contents": {En: "Contents", Zh: "目录"},
	"all":      {En: "All lessons", Zh: "全部课程"},
	"next":     {En: "Next lesson", Zh: "下一课"},
	"onPath":   {En: "Path: %d of %d", Zh: "入门路线 %d/%d"},
	"footer": {
		En: "Every timeline is a run of real lock code in virtual time. Nothing is scripted.",
		Zh: "每条时间线都是真实的锁代码在虚拟时间里跑出来的，没有一步是预先编排的。",
	},

	"index":      {En: "Lessons", Zh: "课程"},
	"indexTitle": {En: "Distributed\u00a0locks, taught by running them", Zh: "把分布式锁跑给你看"},
	"lead": {
		En: "Step through a run and see who **believes** it holds the lock, who *really* does, and the instant when that stops being the same client.",
		Zh: "一步步看清：谁**自以为**持有锁，谁*真正*持有锁，两者又在哪一刻出现分歧。",
	},
	"start":     {En: "Start the first lesson", Zh: "从第一课开始"},
	"path":      {En: "New here? Follow this path", Zh: "初学者从这条路线开始"},
	"own":       {En: "Your scenarios", Zh: "你的场景"},
	"search":    {En: "Search lessons, terms and questions", Zh: "搜索课程、术语和面试题"},
	"found":     {En: "Results: ", Zh: "搜索结果："},
	"nothing":   {En: "Nothing found. Try fewer or shorter words.", Zh: "没有找到。请减少关键词，或换个说法。"},
	"elsewhere": {En: "Search the Chinese texts", Zh: "搜索英文内容"},

	"guide":      {En: "Guide", Zh: "选型指南"},
	"guideTitle": {En: "Which lock when", Zh: "什么时候用哪种锁"},
	"restart":    {En: "Back to the first question", Zh: "回到第一个问题"},

	"matrix":      {En: "Faults", Zh: "故障矩阵"},
	"cells":       {En: "Each cell opens its run. ", Zh: "点击任意一格，即可查看对应的运行。"},
	"swipe":       {En: "Scroll sideways for more faults.", Zh: "左右滑动可以看到更多故障。"},
	"matrixTitle": {En: matrix.Title[i18n.English], Zh: matrix.Title[i18n.Chinese]},

	"interview":      {En: "Interview", Zh: "面试题"},
	"interviewTitle": {En: "Interview questions", Zh: "面试题"},
	"advice":         {En: "Say your answer aloud, then open the question to compare.", Zh: "先把答案说出来，再展开题目对照。"},
	"followUps":      {En: "They may ask next", Zh: "可能的追问"},

	"glossary":      {En: "Glossary", Zh: "术语表"},
	"glossaryTitle": {En: "Glossary", Zh: "术语表"},
}
