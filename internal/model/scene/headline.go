package scene

import (
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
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

// headlineKinds are the kinds that lessons/routes.txt can name. A kind returns a headline
// without sides at a step about which it has nothing to say.
var headlineKinds = map[string]func(*builder) Headline{
	"holders": (*builder).holdersHeadline, // who believes in the lock, and who owns it
	"tokens":  (*builder).tokensHeadline,  // the clients' tokens, and what the resource accepts
	"stock":   (*builder).stockHeadline,   // items sold, and items there were
	"sum":     (*builder).sumHeadline,     // a value, and the sum of its updates
	"likes":   (*builder).likesHeadline,   // how often one like is stored
	"runs":    (*builder).runsHeadline,    // how often a job has run
	"queries": (*builder).queriesHeadline, // how often a cache entry is rebuilt
	"seat":    (*builder).seatHeadline,    // how often one seat is sold
	"permits": (*builder).permitsHeadline, // the holder of each permit
	"woken":   (*builder).wokenHeadline,   // the waiters that a release wakes
	"circle":  (*builder).circleHeadline,  // who waits for whom
	"rows":    (*builder).rowsHeadline,    // who has which row
	"wait":    (*builder).waitHeadline,    // how long a client waits, or the longest wait
	"order":   (*builder).orderHeadline,   // the order of grants
	"votes":   (*builder).votesHeadline,   // the servers that agree to an attempt
	"cost":    (*builder).costHeadline,    // requests, and the time between two holders
}

// headliner holds what the headlines of a run need besides the world.
type headliner struct {
	*history
	kind, about string
	refused     []trace.SessionChange // see [builder.noteRefusedWait]
}

// startHeadlines is called before the first event.
func (b *builder) startHeadlines() {
	h := headliner{history: b.history}
	h.kind, h.about, _ = strings.Cut(headlineKind(b.recording.Focus, h.history), ":")
	b.headliner = h
}

// horizon returns the last step that a headline may look ahead to. It ends before the next
// question, whose answer the headline would give away.
func (b *builder) horizon() int {
	last := b.headliner.Len()
	for _, q := range catalog.TextIn(b.recording, i18n.English).Predictions {
		if q.Event > b.world.Step {
			last = min(last, q.Event-1)
		}
	}
	return last
}

func (b *builder) headline() (h Headline) {
	if kind := headlineKinds[b.headliner.kind]; kind != nil {
		h = kind(b)
	}
	if len(h.Sides) == 0 {
		h = b.holdersHeadline()
	}
	return b.withBrokenRules(h)
}

// holdersHeadline shows who has the thing that the clients contend for.
func (b *builder) holdersHeadline() Headline {
	if h := b.lateWriteHeadline(); len(h.Sides) > 0 {
		return h
	}
	switch b.timeline.Subject {
	case timeline.SubjectRows:
		return b.rowsHeadline()
	case timeline.SubjectCount:
		return b.countHeadline()
	case timeline.SubjectNone:
		return b.storedHeadline()
	default:
		return b.lockHeadline()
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
