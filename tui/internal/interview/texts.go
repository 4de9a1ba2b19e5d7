package interview

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

var (
	title        = i18n.New("Interview practice", "面试练习")
	allQuestions = i18n.New("All questions", "全部题目")
	toSeeAgain   = i18n.New("To see again", "待复习")
	bySubject    = i18n.New("By subject", "按主题")
	byLevel      = i18n.New("By level", "按难度")
	practisedOf  = i18n.New("%d of %d practised", "已练 %d/%d")
	noneAgain    = i18n.New("Nothing to see again. Press a on a question to put it here.", "没有待复习的题目。在题目上按 a 就会加到这里。")
	questionOf   = i18n.New("question %d of %d", "第 %d 题，共 %d 题")
	againCount   = i18n.New("%d to see again", "%d 题待复习")
	thinkFirst   = i18n.New("Say your answer aloud or write it down. Then press enter to compare.", "先把答案说出来或写下来，再按 enter 对照。")
	didMention   = i18n.New("Did you mention these?", "这些你提到了吗？")
	tickedOf     = i18n.New("%d of %d", "%d/%d")
	followUps    = i18n.New("Follow-up questions", "追问")
	seeItHappen  = i18n.New("See it happen", "亲眼看看")
	compareFirst = i18n.New("press enter to see the points first", "请先按 enter 查看要点")
	firstCard    = i18n.New("this is the first question", "已经是第一题")
	comesBack    = i18n.New("That question will come back later, and again next time.", "这道题稍后会再出现，下次练习时也会。")
	lastCard     = i18n.New("That was the last question.", "这一组题目练完了。")
)
