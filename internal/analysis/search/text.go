package search

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Text returns the full report for logs, with each sentence on one line.
func (r *Report) Text(lang i18n.Lang) string { return r.Wrapped(lang, 0) }

// Wrapped returns the full report with its prose wrapped at width columns; 0 means no limit. The
// lines of a scenario file stay whole.
func (r *Report) Wrapped(lang i18n.Lang, width int) string { return r.print(lang, width, fullDetail) }

// Short returns the most detailed short report that fits width columns and so many rows. It takes more
// rows rather than drop the verdict, a decisive step or what was not covered.
func (r *Report) Short(lang i18n.Lang, width, rows int) (text string) {
	for _, d := range shortDetails {
		text = r.print(lang, width, d)
		if Rows(text, width) <= rows {
			break
		}
	}
	return text
}

func (r *Report) print(lang i18n.Lang, width int, d detail) string {
	p := &page{lang: lang, width: width, detail: d}
	if len(r.Findings) == 0 {
		p.line(0, r.withoutFinding())
		if r.passesAsFixedLease() {
			p.line(0, fixedLeaseWarning)
		}
		p.gap()
	}
	var further []group
	for i, g := range r.groups() {
		if i == 0 || p.full && g[0].Err != nil {
			p.finding(r, g)
		} else {
			further = append(further, g)
		}
	}
	p.further(further)
	p.coverage(r)
	p.accepted(r)
	p.limits(r)
	if len(r.Unrepeated) > 0 {
		p.line(0, i18n.Sprintf("A story that is not shown broke %v, but does not repeat. Likely causes: jitter that is not seeded, or state that an earlier run has left in the driver.",
			"有一个未列出的场景违反了 %v，但无法复现。可能的原因：随机退避没有固定种子，或者驱动程序里残留着上一次运行的状态。", r.Unrepeated[0]))
	}
	if len(r.inapplicable) > 0 {
		p.line(0, i18n.Sprintf("Not tried, because it cannot happen with this store and these clients: %v.",
			"在这种存储和这些客户端上不会发生，因此没有尝试：%v。", join(r.inapplicable, ", ")))
	}
	if !p.full {
		return p.String()
	}
	if r.faultsLeftOut {
		p.line(0, i18n.New("The search left out the scenario's own faults. In the player, b keeps them and adds more.",
			"搜索时去掉了场景原有的故障。在播放器里按 b，可以保留这些故障再叠加新的。"))
	}
	p.line(0, i18n.Sprintf("%v%v.", "%v%v。", r.Tried.Text(), endings[r.Ending]))
	return p.String()
}

// named adds stories under the names by which they can be accepted.
func (p *page) named(indent int, stories []*Finding) {
	for _, f := range stories {
		p.line(indent, i18n.Same(f.Name.String()))
		p.line(indent+2, f.sentence(i18n.Text{}))
	}
}

// enumerate joins the items of a list.
func enumerate(items []i18n.Text) i18n.Text { return i18n.Join(i18n.New(", ", "、"), items...) }

// firstNames lists the first few names, and counts the rest.
func firstNames(names []string) i18n.Text {
	if len(names) > maxNames {
		return i18n.Sprintf("%v and %v more", "%v，另有 %v 个", firstNames(names[:maxNames]), len(names)-maxNames)
	}
	return enumerate(slicex.Map(names, i18n.Same))
}

// accepted lists the findings that do not count, and the accepted names that no story has had.
func (p *page) accepted(r *Report) {
	list := func(heading i18n.Text, names []Name) {
		if len(names) == 0 {
			return
		}
		if !p.full {
			p.hang("", 2, i18n.Sprintf("%v %v", "%v%v", heading, firstNames(slicex.Map(names, Name.String))))
			return
		}
		p.line(0, heading)
		for _, name := range names {
			p.line(2, i18n.Same(name.String()))
		}
		p.gap()
	}
	if !p.full && len(r.Findings) > 0 {
		return
	}
	list(i18n.New("Found, but accepted:", "已发现，但在接受列表里："), r.Accepted)
	found := func(name Name) bool { return slices.ContainsFunc(r.Accepted, name.covers) }
	list(i18n.New("Accepted, but not found:", "在接受列表里，但没有发现："), slices.DeleteFunc(slices.Clone(r.accept), found))
}

// withoutFinding returns the first sentence of a report that has no story to show.
func (r *Report) withoutFinding() i18n.Text {
	switch {
	case r.Tried.Runs() < r.Core:
		return i18n.Sprintf("%v: inconclusive: no defect found, but only %v of at least %v core stories were tried. Let the search run longer.",
			"%v：尚无结论：没有找到缺陷，但只试了 %v 个核心场景（至少有 %v 个）。请让搜索多运行一会儿。", r.Subject, i18n.Count(r.Tried.Runs()), i18n.Count(r.Core))
	case r.gaps > 0:
		return i18n.Sprintf("%v: inconclusive: no defect found, but the driver failed in %v of the %v core stories.",
			"%v：尚无结论：没有找到缺陷，但驱动程序在 %v 个核心场景中出了故障（共 %v 个）。", r.Subject, i18n.Count(r.gaps), i18n.Count(r.Core))
	case r.Result() == Inconclusive:
		return i18n.Sprintf("%v: inconclusive: no defect found that repeats.", "%v：尚无结论：没有找到能够复现的缺陷。", r.Subject)
	case len(r.Slow) > 0:
		return i18n.Sprintf("%v: no defect found in %v core stories, but time is lost.",
			"%v：%v 个核心场景中没有找到缺陷，但有时间浪费。", r.Subject, i18n.Count(r.Core))
	case len(r.Accepted) > 0:
		return i18n.Sprintf("%v: no defect found besides the accepted findings, and all %v core stories were tried.",
			"%v：试完了全部 %v 个核心场景，除已接受的问题之外，没有找到缺陷。", r.Subject, i18n.Count(r.Core))
	}
	return i18n.Sprintf("%v: no defect found, and all %v core stories (the standard test runs) were tried. That does not prove that there is none.",
		"%v：试完了全部 %v 个核心场景（必测的用例），没有找到缺陷，但这不能证明缺陷不存在。", r.Subject, i18n.Count(r.Core))
}

var furtherWords = map[Verdict]i18n.Text{
	Defect:      i18n.New("Another defect", "另一个缺陷"),
	Slow:        i18n.New("A slow hand-over", "交接缓慢"),
	Unexplained: i18n.New("Unexplained, and a reference lock does no better", "原因不明，参考实现也无法避免"),
	Panic:       i18n.New("Another defect", "另一个缺陷"),
	Stuck:       i18n.New("Another defect", "另一个缺陷"),
}

// further lists the findings whose stories are not shown.
func (p *page) further(groups []group) {
	var rest []string
	for i, g := range groups {
		f := g[0]
		name := cmp.Or(f.Name.String(), string(f.Verdict))
		if !p.full && i >= p.sentences {
			rest = append(rest, name)
			continue
		}
		p.hang("", 2, i18n.Sprintf("%v (%v): %v", "%v（%v）：%v", furtherWords[f.Verdict], name, f.sentence(i18n.Text{})))
		p.otherStories(2, g)
	}
	if len(rest) > 0 {
		p.hang("", 2, i18n.Sprintf("Other findings: %v", "其他问题：%v", firstNames(slicex.Unique(rest))))
	}
}

// otherStories ends a finding of the full report.
func (p *page) otherStories(indent int, g group) {
	if !p.full {
		return
	}
	if len(g) > 1 {
		p.line(indent, i18n.New("It goes wrong in the same way in these stories:", "同一问题在其他场景中的表现："))
		p.named(indent+2, g[1:])
	}
	p.gap()
}

// limits lists the known limits that the search has met. A short report has one line for each, and none
// after a defect, which has to be fixed first.
func (p *page) limits(r *Report) {
	if !p.full && r.Result() == Defective {
		return
	}
	stories := slicex.Filter(r.Stories, func(f *Finding) bool { return f.Verdict == KnownLimit })
	stories = slicex.Unique(append(stories, r.Limits...))
	var brief []advisedLimit
	for _, row := range limitTable {
		met := slicex.Filter(stories, func(f *Finding) bool {
			return f.Limit == row.Limit && !slices.Contains(r.Findings, f)
		})
		switch {
		case len(met) == 0:
		case p.full:
			p.line(0, met[0].limitHeading())
			for _, f := range met {
				p.item(f.label(), f.Text())
			}
			p.gap()
		default:
			brief = append(brief, row)
		}
	}
	switch {
	case len(brief) == 0:
	case p.noAdvice:
		p.line(0, i18n.New("The full report also lists known limits, which are not defects.", "完整报告还列出了已知的局限，它们不算缺陷。"))
	default:
		p.gap()
		p.line(0, i18n.New("Known limits, which are not defects:", "已知的局限（不算缺陷）："))
		for _, row := range brief {
			p.hang("  ", 4, i18n.Sprintf("%v (%v).", "%v（%v）。", row.meaning, string(row.Limit)))
		}
		p.gap()
	}
}

// ownLimit reports whether other locks avoid the finding's limit.
func (f *Finding) ownLimit() bool { return f.Declared || f.Limit == Unnoticed || f.Limit == Leftover }

// limitHeading names a known limit, and says what to do about it.
func (f *Finding) limitHeading() i18n.Text {
	switch {
	case f.Declared:
		return f.caveat()
	case f.ownLimit():
		return i18n.Sprintf("Known limit of this lock (%v): %v", "这把锁的已知局限（%v）：%v", string(f.Limit), f.Limit.Advice())
	}
	return i18n.Sprintf("Known limit of any such lock (%v): %v", "这类锁的已知局限（%v）：%v", string(f.Limit), f.Limit.Advice())
}

// label names the story's classes of fault.
func (f *Finding) label() i18n.Text {
	if len(f.Story.Deviations) == 0 {
		return i18n.New("no fault", "无故障")
	}
	return i18n.Same(join(classesOf(f.Story), ","))
}

func join(classes []story.Class, separator string) string {
	return strings.Join(slicex.Map(classes, func(c story.Class) string { return string(c) }), separator)
}

// Text says what was tried, without a full stop.
func (t Tried) Text() i18n.Text {
	text := i18n.Sprintf("Tried: workloads %v, single deviations %v of %v, combinations %v", "已尝试：负载 %v 种，单个扰动 %v 个（共 %v 个），组合 %v 个",
		t.Workloads, i18n.Count(t.Singles), i18n.Count(t.AllSingles), i18n.Count(t.Combinations))
	if t.Unjudged > 0 {
		text = i18n.Sprintf("%v; %v could not be judged", "%v；其中 %v 个无法判定", text, i18n.Count(t.Unjudged))
	}
	return text
}

var resultWords = map[Result]i18n.Text{
	Defective:    i18n.New("defect found", "发现缺陷"),
	NothingFound: i18n.New("only known limits found", "只发现已知的局限"),
	Inconclusive: i18n.New("inconclusive", "尚无结论"),
}

var endings = map[EndReason]i18n.Text{
	OutOfRuns:   i18n.New("; the runs are used up", "；次数已用完"),
	OutOfTime:   i18n.New("; the time is up", "；时间已用完"),
	Interrupted: i18n.New("; interrupted", "；搜索被中断"),
}

// Caveat says that the lock is not to blame, and goes on with [Limit.Advice].
func (l Limit) Caveat() i18n.Text {
	return i18n.Sprintf("This is a known limit, not a defect of the lock. %v", "这是已知的局限，不是锁的缺陷。%v", l.Advice())
}

func (f *Finding) caveat() i18n.Text {
	if f.Declared {
		return i18n.Sprintf("The lock declares the limit %q: %v", "这把锁声明了局限“%v”：%v", string(f.Limit), f.Limit.Advice())
	}
	return f.Limit.Caveat()
}

// finding prints the first story of a group.
func (p *page) finding(r *Report, g group) {
	f := g[0]
	if f.Verdict == Slow {
		p.line(0, i18n.Sprintf("%v: %v", "%v：%v", furtherWords[Slow], f.Text()))
	} else {
		p.line(0, i18n.Sprintf("%v: %v. %v", "%v：%v。%v", r.Subject, resultWords[r.Result()], f.Text()))
	}
	if f.Err != nil {
		message, _, _ := strings.Cut(f.Err.Error(), "\ngoroutine ") // a stack differs from run to run
		p.gap()
		p.block(message)
	} else {
		p.line(0, i18n.Sprintf("Its name: %v", "名称：%v", f.Name.String()))
		p.gap()
		p.steps(f)
		p.gap()
		p.line(0, f.meaning(r.Reference))
		if advice := f.advice(); !advice.IsZero() && !p.noAdvice {
			p.line(0, advice)
		}
	}
	p.gap()
	if p.full {
		p.evidence(f)
		p.otherStories(0, g)
	}
}

// evidence adds what a reader needs to check a finding.
func (p *page) evidence(f *Finding) {
	if v := f.Violation; f.Err == nil && f.Verdict != Slow {
		p.line(0, i18n.Sprintf("Broken at %v (step %v): %v", "%v 时（第 %v 步）违反了 %v", time.Duration(v.At), v.Step, v.Invariant))
		p.line(2, recorded(v.Fact, v.Reason))
	}
	if f.Replays > 0 {
		p.line(0, i18n.Sprintf("%v fresh replays agree.", "从头重放 %v 次，结果一致。", f.Replays))
	}
	p.difference(f)
	p.gap()
	p.line(0, i18n.New("The story:", "完整场景："))
	p.block(string(f.File))
	p.gap()
}

func (f *Finding) meaning(reference string) i18n.Text {
	switch {
	case f.Verdict == KnownLimit:
		return f.caveat()
	case f.Verdict == Unexplained:
		return i18n.Sprintf("%v Look at the clients' steps and the checks first.", "%v请先检查客户端的步骤和 check 设置。",
			noExplanation.rule().text)
	case f.Verdict == Slow:
		return f.Reason.rule().text
	case f.ReferenceRuns == 0:
		return i18n.Sprintf("This is a defect. %v", "这是缺陷。%v", f.Reason.rule().text)
	case f.ReferenceRuns > 1:
		return i18n.Sprintf("This is a defect: the reference lock, %v, did not show it in %v similar runs.",
			"这是缺陷：参考实现 %v 在 %v 次类似的运行中都没有这个问题。", reference, i18n.Count(f.ReferenceRuns))
	}
	return i18n.Sprintf("This is a defect: the reference lock, %v, does not show it.", "这是缺陷：参考实现 %v 没有这个问题。", reference)
}

func (p *page) difference(f *Finding) {
	broken, harmless := f.Difference()
	if broken == nil && harmless == nil {
		return
	}
	this, other := i18n.New("this lock", "被测的锁"), i18n.New("reference", "参考实现")
	if f.Threshold >= 0 {
		this, other = i18n.Sprintf("with %v", "取 %v", f.figure()), i18n.Sprintf("with %v", "取 %v", f.figure()-time.Millisecond)
	}
	p.gap()
	p.line(0, i18n.New("Where the two runs part:", "两边从这里开始不同："))
	p.hang("  ", 4, i18n.Sprintf("%v: %v", "%v：%v", this, describe(broken)))
	p.hang("  ", 4, i18n.Sprintf("%v: %v", "%v：%v", other, describe(harmless)))
}

func describe(e *trace.Event) i18n.Text {
	if e == nil {
		return i18n.New("nothing more happens", "之后没有任何操作")
	}
	text := recorded(e.Fact, e.Text)
	switch {
	case overdue(e):
		text = recorded(e.Violations[0].Fact, e.Violations[0].Reason)
	case e.Kind == trace.KindExec:
		text = i18n.Sprintf("%v runs %v's %v → %v", "%v 执行 %v 的 %v → %v", e.Actor, e.Peer, text, e.Reply)
	case e.Kind == trace.KindSend:
		text = i18n.Sprintf("%v sends %v", "%v 发出 %v", e.Actor, text)
	case e.Kind == trace.KindReceive:
		text = i18n.Sprintf("%v receives %v", "%v 收到 %v", e.Actor, recorded(e.Fact, cmp.Or(e.Reply, e.Text)))
	case e.Actor != "":
		text = i18n.Sprintf("%v: %v", "%v：%v", e.Actor, text)
	}
	return i18n.Sprintf("at %v, %v", "%v 时，%v", time.Duration(e.At), text)
}
