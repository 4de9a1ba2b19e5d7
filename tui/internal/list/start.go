package list

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/interview"
)

// onPath distinguishes the key of a lesson on the path from its key in its chapter.
const onPath = "path:"

// offer is an entry that opens another screen.
type offer struct {
	title, about i18n.Text
	key          string // the global key that opens it; empty for the interview
}

var offers = []offer{
	{
		i18n.New("Which lock for my case?", "我的场景该用哪种锁？"),
		i18n.New("Answer a few questions about your case. The advice comes with the runs that justify it.",
			"回答几个关于场景的问题，得到选型建议，每条建议都有运行记录为证。"),
		"W",
	},
	{
		i18n.New("Practise for an interview", "面试练习"),
		i18n.New("Answer a question aloud, tick the points you mentioned, then watch it happen in a run.",
			"先把答案说出来，再勾出提到的要点，最后到运行中亲眼看一看。"),
		"",
	},
	{
		i18n.New("Glossary", "术语表"),
		i18n.New("Lease, watchdog, fencing token and the other terms, each in a few lines.",
			"租约、看门狗、栅栏令牌等术语，每条只有几行。"),
		"K",
	},
}

var (
	startTitle = i18n.New("Start here: %d lessons", "从这里开始：%d 课")
	doneCount  = i18n.New("%d done", "已学 %d 课")
	orTitle    = i18n.New("Or", "或者")
)

// addStart appends the path and the offers, if the library has a path.
func (l *List) addStart() {
	path := l.app.Path()
	if len(path) == 0 {
		return
	}
	l.entries = append(l.entries, entry{heading: startTitle.Format(l.app.Lang, len(path)), members: path})
	for i, id := range path {
		l.entries = append(l.entries, entry{key: onPath + id, number: i + 1, lesson: l.app.Contents.Find(id)})
	}
	l.entries = append(l.entries, entry{}, entry{heading: orTitle.In(l.app.Lang)})
	for i := range offers {
		l.entries = append(l.entries, entry{key: "offer:" + offers[i].key, offer: &offers[i]})
	}
}

// choose chooses a lesson, on the path if it is there.
func (l *List) choose(id string) {
	l.chosen = id
	if slices.Contains(l.app.Path(), id) {
		l.chosen = onPath + id
	}
}

// Refit implements [screen.Refitter]. When the user returns from finishing a lesson of
// the path, it chooses the next one.
func (l *List) Refit() {
	if id := l.studying; l.chosen == onPath+id && l.app.Progress.Lesson(id).Done {
		if next, ok := l.app.NextLesson(id); ok {
			l.choose(next.ID)
		}
	}
	l.studying = ""
	l.scroll = l.firstEntry(l.layout().list.H)
}

// study notes that a lesson is being opened.
func (l *List) study(id string) {
	if !l.app.Progress.Lesson(id).Done {
		l.studying = id
	}
}

func (l *List) open() {
	switch e := &l.entries[l.index()]; {
	case e.offer == nil:
		link, _ := l.opening(e.lesson)
		l.study(link.Lesson)
		l.app.Open(link)
	case e.offer.key == "":
		interview.Open(l.app)
	default:
		if k := l.app.GlobalKey(e.offer.key); k != nil {
			l.app.Perform(k)
		}
	}
}

var (
	beginText  = i18n.New("begin", "开始")
	againText  = i18n.New("see it again", "再看一遍")
	goOnAt     = i18n.New("go on at %s", "从 %s 继续")
	goOnWithIt = i18n.New("go on with %s", "接着看 %s")
)

// opening returns where enter opens a lesson, and the words for it.
func (l *List) opening(lesson catalog.Lesson) (link catalog.Link, text string) {
	p, lang := l.app.Progress.Lesson(lesson.ID), l.app.Lang
	at, missing := p.Resume, p.Missing(lesson)
	_, exists := p.FindOwn(at.Variant)
	exists = exists || slices.ContainsFunc(lesson.Variants, func(v catalog.Variant) bool { return v.Name == at.Variant })
	switch {
	case exists && at.Step > 0:
		return catalog.Link{Lesson: lesson.ID, Variant: at.Variant, Step: at.Step}, goOnAt.Format(lang, at.Time)
	case p.Done:
		return catalog.Link{Lesson: lesson.ID}, againText.In(lang)
	case len(p.Seen) > 0 && missing != "":
		return catalog.Link{Lesson: lesson.ID, Variant: missing}, goOnWithIt.Format(lang, missing)
	}
	return catalog.Link{Lesson: lesson.ID}, beginText.In(lang)
}
