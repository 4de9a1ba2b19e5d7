package scene

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
)

// Headline answers the lesson's question at one step. Its sides also read as one sentence
// without Ask.
type Headline struct {
	Ask   i18n.Text `json:"ask"`
	Sides []Side    `json:"sides"` // one to four
	// Sign stands between the first two sides, and SignDeadlock between all. It may be empty.
	Sign string `json:"sign,omitempty"`
	// Tone is that of the sign: ToneGood if all is well, ToneWrong if not, else ToneQuiet or empty.
	Tone string `json:"tone,omitempty"`
}

// The signs of a headline.
const (
	SignAgree     = "="
	SignDiffer    = "≠"
	SignLess      = "<"
	SignGreater   = ">"
	SignUnsettled = "…"
	SignDeadlock  = "⇄"
)

// The tones, which views show as colours.
const (
	ToneBelief = "belief" // what a client believes
	ToneTruth  = "truth"  // what a server says
	ToneGood   = "good"
	ToneWrong  = "wrong"
	ToneFault  = "fault"
	ToneQuiet  = "quiet"
)

// Side is one column of a headline.
type Side struct {
	Tone  string    `json:"tone"`
	Label i18n.Text `json:"label"`
	Brief i18n.Text `json:"brief,omitzero"` // a shorter label, if there is one
	Value i18n.Text `json:"value"`
	Note  i18n.Text `json:"note,omitzero"`
	// Chips, if any, show Value piece by piece, such as one for each permit.
	Chips []Chip `json:"chips,omitempty"`
}

// Chip is one piece of a side's value.
type Chip struct {
	Tone string    `json:"tone"`
	Text i18n.Text `json:"text"`
}

// kind is a question that a lesson can ask. It has a headline, an ending, or both.
type kind struct {
	// headline returns no sides at a step about which it has nothing to say.
	headline func(moment) Headline
	ending   func(*endingRun) result
}

// kinds holds the questions by the names that manifests give them. The ending "table" is no kind.
var kinds = map[string]kind{
	"holders": {holdersHeadline, (*endingRun).holders}, // who believes in the lock, and who owns it
	"tokens":  {tokensHeadline, (*endingRun).data},     // the clients' tokens, and what the resource accepts
	"stock":   {stockHeadline, (*endingRun).stock},     // items sold, and items there were
	"left":    {leftHeadline, (*endingRun).left},       // a value that clients take from
	"sum":     {sumHeadline, (*endingRun).sum},         // a value, and the sum of its updates
	"likes":   {likesStored.headline, likesStored.ending},
	"runs":    {jobsDone.headline, jobsDone.ending},
	"entries": {entriesMade.headline, entriesMade.ending},
	"queries": {queriesMade.headline, queriesMade.ending},
	"seat":    {seatsSold.headline, seatsSold.ending},
	"permits": {permitsHeadline, permitLost.ending},    // the holder of each permit
	"woken":   {wokenHeadline, (*endingRun).woken},     // the waiters that a release wakes
	"circle":  {circleHeadline, (*endingRun).deadlock}, // who waits for whom
	"wait":    {waitHeadline, (*endingRun).waited},     // how long a client waits, or the longest wait
	"outage":  {outageHeadline, (*endingRun).waited},   // the same; the headline counts from the holder's crash
	"order":   {orderHeadline, (*endingRun).order},     // the order of grants
	"votes":   {holdersHeadline, (*endingRun).attempt}, // the servers that agree to an attempt
	"cost":    {costHeadline, (*endingRun).requests},   // the number of requests
	"rule":    {ruleHeadline, (*endingRun).rule},       // the value of a scenario's own rule
	"stuck":   {stuckHeadline, (*endingRun).stuck},     // who waits for a lock that its own SQL has left behind
	"rows":    {headline: rowsHeadline},                // who has which row
	"workers": {ending: twoAtWork.ending},
	"sales":   {ending: saleLost.ending},
	"lock":    {ending: (*endingRun).victim},  // what happens to a client's lock
	"grant":   {ending: (*endingRun).granted}, // when a client gets the lock
	"result":  {ending: (*endingRun).attempt}, // how a client's attempt ends
	"data":    {ending: (*endingRun).data},    // which write the resource keeps
}

// evidence is what the headlines know of a whole run.
type evidence struct {
	past        *history
	topic       topic
	renewals    renewals
	uncommitted Track[[]string] // see [transactions]
	run         *Run            // all but its headlines
}

// moment is the input of a headline: the state after one step, and the evidence. Headlines only read it.
type moment struct {
	*Present
	*evidence
	step int
}

// addHeadlines gives each step its headline. Equal headlines are stored once.
func (r *Run) addHeadlines(x *index, known evidence) {
	stored, current := map[string]int{}, None
	for step, now := range x.replay() {
		h := headline(moment{now, &known, step})
		if current == None || !reflect.DeepEqual(h, r.Headlines[current]) { // most steps keep the headline
			current = intern(&r.Headlines, stored, fmt.Sprint(h), h)
		}
		r.Steps[step].Headline = current
	}
}

func headline(m moment) (h Headline) {
	if own := kinds[m.topic.kind].headline; own != nil {
		h = own(m)
	}
	if len(h.Sides) == 0 {
		h = holdersHeadline(m)
	}
	return withBrokenRules(m, h)
}

// holdersHeadline shows who has the thing that the clients contend for.
func holdersHeadline(m moment) Headline {
	if h := lateWriteHeadline(m); len(h.Sides) > 0 {
		return h
	}
	if h := stoppedWriteHeadline(m); len(h.Sides) > 0 {
		return h
	}
	switch m.timeline.Subject {
	case timeline.SubjectRows:
		return rowsHeadline(m)
	case timeline.SubjectCount:
		return countHeadline(m)
	case timeline.SubjectNone:
		if m.topic.database != "" && slices.Contains(m.past.Header.Checks, conflictRule) {
			return conflictHeadline(m)
		}
		return storedHeadline(m)
	default:
		return lockHeadline(m)
	}
}

// compared returns the sign between a number and the one that it should reach but not exceed.
func compared(n, limit int) (sign, tone string) {
	switch {
	case n > limit:
		return SignGreater, ToneWrong
	case n == limit:
		return SignAgree, ToneGood
	}
	return SignLess, ToneQuiet
}

// equal returns the sign between two sides that should agree.
func equal(agree bool) (sign, tone string) {
	if agree {
		return SignAgree, ToneGood
	}
	return SignDiffer, ToneWrong
}

func (h *Headline) alarms() bool {
	return h.Tone == ToneWrong || slices.ContainsFunc(h.Sides, func(s Side) bool { return s.Tone == ToneWrong })
}

func waitingSide(waiters []string) Side {
	return Side{Tone: ToneBelief, Label: i18n.New("waiting", "等待中"), Value: who(waiters)}
}

func waitingCount(m moment) Side {
	return Side{
		Tone: ToneBelief, Label: i18n.New("clients waiting", "等待中的客户端"), Brief: i18n.New("waiting", "等待中"),
		Value: number(int(m.timeline.Counts(m.world.Step).Waiting)),
	}
}

// span words nanoseconds, to a tenth of a second from ten seconds on.
func span(ns int64) i18n.Text {
	d := time.Duration(ns)
	if d >= 10*time.Second {
		d = d.Round(100 * time.Millisecond)
	}
	return Plain(i18n.Duration(d))
}

// both lists clients like [who], but joins two with "and".
func both(names []string) i18n.Text {
	if len(names) == 2 {
		return clipf("%s and %s", "%s 和 %s", names[0], names[1])
	}
	return who(names)
}

// horizon returns the last step of the trace that a headline may look ahead to. It ends before the
// next question, whose answer the headline would give away.
func horizon(m moment) int {
	last := m.past.Len()
	for _, event := range m.topic.questions {
		if event > m.world.Step {
			last = min(last, event-1)
		}
	}
	return last
}

// Kinds returns the kinds of headline and of ending that a lesson can name.
func Kinds() (headlines, endings []string) {
	for name, k := range kinds {
		if k.headline != nil {
			headlines = append(headlines, name)
		}
		if k.ending != nil {
			endings = append(endings, name)
		}
	}
	slices.Sort(headlines)
	slices.Sort(endings)
	return headlines, endings
}
