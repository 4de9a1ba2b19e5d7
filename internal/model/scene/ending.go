package scene

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// Played is a variant with its run.
type Played struct {
	catalog.Variant
	Recording *catalog.Recording
	Run       *Run
}

// Ending is the point of a lesson, shown after the last variant of its route.
type Ending struct {
	Ask i18n.Text `json:"ask"`
	// Outcomes answer Ask: the wrong variant and then the fix. A route without such a pair
	// gives the two variants that are best compared, or its only one.
	Outcomes []Outcome `json:"outcomes"`
	// Table, unless it is nil, is shown instead of the outcomes.
	Table *Table `json:"table,omitempty"`
}

// Outcome is one variant's answer to the question of an ending.
type Outcome struct {
	Variant string `json:"variant"`
	Step    int    `json:"step"`   // of its run: the last one to draw
	Answer  Side   `json:"answer"` // its tone is ToneGood, ToneWrong or ToneQuiet
	// Queue, unless it is nil, is drawn in place of the run.
	Queue []Queuer `json:"-"`
}

// Table compares the variants of a lesson.
type Table struct {
	Columns []i18n.Text `json:"columns"` // the first is that of the rows' names
	Rows    [][]Chip    `json:"rows"`    // a cell for each column
}

// played is a variant whose ending is being worked out.
type played struct {
	Played
	*history
	about string
	wrong *played // the variant that goes wrong, if that is another one
}

// verdict is a variant's answer to a closing question.
type verdict struct {
	ask, value, note i18n.Text // all empty if the question does not apply to the run
	wrong            bool
	open             bool // neither right nor wrong
	step             int  // of the trace
	queue            []Queuer
}

// endingKinds are the closing questions that a manifest can name, besides "table".
var endingKinds = map[string]func(*played) verdict{
	"holders": (*played).holders, // Who thinks they have the lock?
	"workers": (*played).workers, // Who is at work?
	"lock":    (*played).victim,  // What happens to B's lock?
	"grant":   (*played).granted, // When does B get the lock?
	"wait":    (*played).waited,  // How long does B wait?
	"outage":  (*played).outage,  // How long does B wait after the crash?
	"result":  (*played).attempt, // How does B's attempt end?
	"votes":   (*played).attempt,
	"data":    (*played).data, // Which write does the price keep?
	"tokens":  (*played).data,
	"stock":   (*played).stock,     // How many items were sold?
	"sales":   (*played).lostSales, // Who is sent away while items are left?
	"sum":     (*played).sum,       // What is the balance?
	"likes":   (*played).likes,     // How often is the like stored?
	"runs":    (*played).runs,      // How often is the job done?
	"queries": (*played).queries,   // How often is the database queried?
	"seat":    (*played).seat,      // How often is the seat sold?
	"permits": (*played).permit,    // Does A's permit come back?
	"woken":   (*played).woken,     // How many does a release wake?
	"circle":  (*played).deadlock,  // Is there a deadlock?
	"cost":    (*played).requests,  // How many requests does the run take?
	"order":   (*played).order,     // In which order is the lock granted?
}

// endingsByRule give a run without a lesson its closing question. Damaged data come first.
var endingsByRule = []struct{ rule, kind string }{
	{"no-oversell", "stock"}, {"no-lost-update", "sum"}, {"no-stale-write", "data"},
	{"mutual-exclusion", "holders"}, {"one-at-work", "workers"},
}

// EndingOf returns the ending of a route, given its variants in order, at least one.
func EndingOf(route []Played) Ending {
	pair := pairOf(route)
	focus := pair[0].Recording.Focus
	kinds := []string{cmp.Or(focus.Ending, focus.Headline)}
	for _, by := range endingsByRule {
		if slices.ContainsFunc(pair, func(p *played) bool { return p.breaks(by.rule) }) {
			kinds = append(kinds, by.kind)
		}
	}
	if focus.Headline != "" {
		kinds = append(kinds, focus.Headline)
	} else {
		kinds = slices.Insert(kinds, 0, strings.TrimPrefix(headlineKind(focus, pair[0].history), "holders"))
	}
	e, ok := Ending{}, false
	for _, kind := range kinds {
		name, about, _ := strings.Cut(kind, ":")
		if e, ok = answers(pair, endingKinds[name], about); ok {
			break
		}
	}
	if !ok {
		e, _ = answers(pair, (*played).damage, "")
	}
	if !slices.ContainsFunc(route, func(p Played) bool { return p.Recording.Focus.Table == nil }) {
		e.Ask, e.Table = textOf(focus.Table.Ask), comparison(focus.Table)
	}
	return e
}

// pairOf returns the two variants that the lesson names, or else the first wrong one and the
// last one with another verdict.
func pairOf(route []Played) (pair []*played) {
	goesWrong := func(p Played) bool { return p.Verdict == catalog.GoesWrong }
	first, last := max(slices.IndexFunc(route, goesWrong), 0), len(route)-1
	for i, p := range route {
		if goesWrong(route[first]) && !goesWrong(p) {
			last = i
		}
	}
	if first == last {
		first = 0
	}
	chosen := slices.Compact([]int{first, last})
	var named []int
	for _, name := range route[0].Recording.Focus.Pair {
		named = append(named, slices.IndexFunc(route, func(p Played) bool { return p.Name == name }))
	}
	if len(named) == 2 && !slices.Contains(named, -1) {
		chosen = named
	}
	pair = slicex.Map(chosen, func(i int) *played { return &played{Played: route[i], history: route[i].Run.history} })
	for i, p := range pair {
		if other := pair[len(pair)-1-i]; other != p && goesWrong(other.Played) {
			p.wrong = other
		}
	}
	return pair
}

// answers asks each variant one question. It reports false if that does not apply to all of
// them, or misses what goes wrong in one.
func answers(pair []*played, question func(*played) verdict, about string) (e Ending, ok bool) {
	if question == nil {
		return e, false
	}
	ok = true
	for _, p := range pair {
		p.about = about
		v := question(p)
		e.Ask = cmp.Or(e.Ask, v.ask)
		sameQuestion := !v.ask.IsZero() && v.ask == e.Ask
		fitsVerdict := v.wrong || p.Verdict != catalog.GoesWrong
		ok = ok && sameQuestion && fitsVerdict
		answer := Side{Tone: ToneGood, Value: v.value, Note: v.note}
		if v.wrong {
			answer.Tone = ToneWrong
		} else if v.open || len(pair) > 1 && p.wrong == nil {
			answer.Tone = ToneQuiet
		}
		e.Outcomes = append(e.Outcomes, Outcome{p.Name, p.Run.StepOf(p.drawnUpTo(v.step)), answer, v.queue})
	}
	return e, ok
}

// drawnUpTo returns the step up to which an answer's run is drawn. A lesson chooses its step.
// Any other run is drawn whole if no rule breaks, and otherwise includes a late write.
func (p *played) drawnUpTo(step int) int {
	switch late := slices.IndexFunc(p.writes, func(w write) bool { return w.late }); {
	case p.Recording.Focus.Headline != "":
		return p.withSequel(step)
	case len(p.violations) == 0 && p.wrong == nil:
		return p.Len()
	case late >= 0:
		return max(step, p.writes[late].step)
	}
	return step
}

// withSequel returns the step of a refusal, a look or a new watch that follows the answer of a fix at once, since
// it shows why that answer holds. Without one it returns step.
func (p *played) withSequel(step int) int {
	var sequels []int
	for _, in := range p.Run.Incidents {
		refused := in.Kind == IncidentDenied || in.Kind == IncidentRefusal && (in.Told || len(p.Run.Rows) > 0)
		looks := in.Kind == IncidentRequest && in.To != None && (p.Run.hasRow(RowEntry) || hasData(p.Run.Rows, in.To))
		if refused || looks || in.Kind == IncidentDecisive && hasData(p.Run.Rows, in.To) {
			sequels = append(sequels, in.Step)
		}
	}
	for _, w := range p.Run.Watches {
		sequels = append(sequels, w.Step)
	}
	last := step
	for _, s := range sequels {
		event := p.Run.Steps[s].Event
		if p.wrong != nil && p.At(event)-p.At(step) <= briefWait && p.ownerChanged.At(event) <= step {
			last = max(last, event)
		}
	}
	return last
}

var verdictTones = map[catalog.Verdict]string{
	catalog.StaysRight: ToneGood, catalog.DataRight: ToneGood, catalog.GoesWrong: ToneWrong,
}

func textOf(w catalog.Translations) i18n.Text {
	return cleaned(w[i18n.English], w[i18n.Chinese], w[i18n.English])
}

func comparison(table *catalog.Table) *Table {
	t := &Table{Columns: slicex.Map(table.Columns, textOf)}
	for _, row := range table.Rows {
		var chips []Chip
		for _, c := range row {
			chips = append(chips, Chip{verdictTones[c.Verdict], textOf(c.Text)})
		}
		t.Rows = append(t.Rows, chips)
	}
	return t
}
