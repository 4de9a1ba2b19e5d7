package interview

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
)

var (
	title     = i18n.New("Interview practice", "面试练习")
	menuTitle = i18n.New("Interview", "面试")
	bySubject = i18n.New("By subject", "按主题")
	byLevel   = i18n.New("By level", "按难度")
	noneAgain = i18n.New("Nothing to see again. Questions with a low score appear here.", "没有待复习的题目。得分低的题目会出现在这里。")
	firstCard = i18n.New("this is the first question", "已经是第一题")
	noAction  = i18n.New("nothing to open here", "这里没有可打开的内容")
	tooEarly  = i18n.New("enter shows the points first", "先按 enter 看要点")
	pressOne  = i18n.New("press a number", "请按数字")
	seeLesson = i18n.New("see the lesson", "看课程")
)
