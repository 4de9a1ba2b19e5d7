package scene

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/sentence"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// MaxSteps limits the steps of a run after its crowd has been folded.
const MaxSteps = 10_000

// ErrTooLarge reports a run that a view could not show fluently.
var ErrTooLarge = errors.New("too large for a page")

// builder holds the state that is needed only while a trace is replayed.
type builder struct {
	*Run
	recording *catalog.Recording
	timeline  *timeline.Timeline
	world     trace.World
	step      int // the one being added
	clients   *Clients
	now       *Present // at that step

	lanes     map[string]int        // by actor, without the crowd
	crowd     int                   // its lane, or None
	members   []int                 // the actors in the crowd
	strands   map[string][]strand   // by lock or row
	spare     map[string]Track[int] // by lock: the lanes of a strand without an owner
	exclusive map[string]bool       // by client
	headlines map[string]int
	keys      map[Key]int
	labelled  map[recurring]bool

	latency     int64              // of the fastest message, in nanoseconds
	renewals    map[string]renewal // the latest, by client
	uncommitted []string           // the clients whose open transaction has inserted a like

	headliner headliner
	requests  requests
	tracker   tracker

	changed bool              // the stores' contents may have changed since the last step
	deleted []trace.KeyChange // in the latest event that changed a key
}

func build(rec *catalog.Recording, tl *timeline.Timeline, keep []int) (*Run, error) {
	b := &builder{
		Run:       &Run{Subject: tl.Subject, Changed: tl.Changed, Tenure: i18n.New("lease", "租约"), history: newHistory(tl)},
		recording: rec, timeline: tl, world: tl.Header.Start(), clients: ClientsOf(tl), changed: true,
		strands: map[string][]strand{}, spare: map[string]Track[int]{}, exclusive: map[string]bool{}, labelled: map[recurring]bool{},
		headlines: map[string]int{}, keys: map[Key]int{}, latency: fastestMessage(tl), renewals: map[string]renewal{},
		requests: requests{byMessage: map[int]*exchange{}, latest: map[string]*exchange{}},
		tracker:  tracker{sides: map[string]int{}, queued: map[string]bool{}, written: map[string]*trace.Event{}},
	}
	b.addLanes()
	b.startHeadlines()
	required := map[int]bool{}
	for _, event := range slices.Concat(keep, tl.Stops) {
		required[event] = true
	}
	for _, v := range tl.Trace.Violations() {
		required[v.Step] = true
	}
	kept := b.kept(required)
	if len(kept) > MaxSteps {
		return nil, fmt.Errorf("%w: %d steps, and the limit is %d", ErrTooLarge, len(kept), MaxSteps)
	}
	b.addStep(&trace.Event{})
	for event := 1; event <= tl.Len(); event++ {
		e := tl.Trace.Event(event)
		b.apply(e)
		if kept[event] {
			b.addStep(e)
		}
	}
	b.addFlights()
	if last := tl.Len(); required[last] || last == 0 {
		over := trace.NewFact("run-over")
		b.addStep(&trace.Event{Step: last, At: tl.At(last), Kind: KindEnd, Fact: over, Text: over.String()})
	}
	b.addStops()
	b.addMistakes()
	b.addGauges()
	b.addPaths()
	b.addGhosts()
	b.addWatches()
	b.addTopTokens()
	b.nameLines()
	b.nameHolds()
	b.shortenNames()
	b.Requests = int(tl.Counts(tl.Len()).Requests)
	return b.Run, nil
}

// apply advances the world by one event, whether or not it becomes a step.
func (b *builder) apply(e *trace.Event) {
	b.noteExclusive(e)
	b.noteRefusedWait(e)
	b.noteRequest(e)
	b.noteRenewal(e)
	b.track(e)
	b.noteChanges(e)
	b.world.Apply(e)
}

func (b *builder) addStep(e *trace.Event) {
	b.step, b.now = len(b.Steps), b.clients.In(&b.world)
	if b.headliner.refused != nil {
		b.now.sessions = b.headliner.refused
	}
	s := Step{
		Event: e.Step, At: millis(e.At), Kind: e.Kind, Lane: b.laneOf(e.Actor), Peer: b.laneOf(e.Peer),
		Text: messageText(e), Gist: b.gist(e), Short: b.short(e), Request: b.request(e),
	}
	if e.Step > 0 && e.Kind != KindEnd {
		s.Sentence = i18n.Of(func(lang i18n.Lang) string { return clip(sentence.Of(b.timeline, e.Step, lang, nil)) })
		id := b.timeline.StepID(e.Step)
		s.ID = clip(fmt.Sprintf("%d%s %s", id.Earlier, id.Kind, id.Actor))
	}
	if e.Kind != trace.KindReturn {
		s.Reply = Plain(e.Reply)
	}
	for _, name := range []string{e.Peer, e.Actor} {
		if b.sharesLane(name) {
			s.Member = Plain(name)
		}
	}
	for _, v := range e.Violations {
		reason := i18n.Of(func(lang i18n.Lang) string { return clip(sentence.Reason(b.timeline, e.Step, v, lang, nil)) })
		b.Violations = append(b.Violations, Violation{b.step, v.Invariant, reason})
	}
	b.followBroken()
	b.followTransactions(e)
	b.followLanes()
	b.followLines()
	b.followWaits()
	b.followContents()
	b.followValues()
	b.addIncidents(e)
	h := b.headline()
	s.Headline = intern(&b.Headlines, b.headlines, fmt.Sprint(h), h)
	b.Steps = append(b.Steps, s)
}

func (b *builder) followBroken() {
	var shown []int
	for _, broken := range slices.Backward(b.timeline.BrokenAt(b.world.Step)) {
		if i := slicex.LastIndex(b.Violations, func(v Violation) bool { return v.Invariant == broken.Invariant }); i >= 0 {
			shown = append(shown, i)
		}
	}
	b.Broken.Set(b.step, shown)
}

func (b *builder) addStops() {
	for _, event := range b.timeline.Stops {
		if event > 0 {
			marks := slicex.Map(b.timeline.MarksOn(event), func(m trace.Mark) string { return m.Name })
			b.Stops = append(b.Stops, Stop{b.StepOf(event), marks, catalog.IsAside(b.recording, b.timeline.MarksOn(event))})
		}
	}
}

// short returns the label that an event leaves in the figure, if any.
func (b *builder) short(e *trace.Event) i18n.Text {
	lane := b.laneOf(e.Actor)
	switch {
	case e.Write != nil && !e.Write.Accepted:
		return clipf("%s: rejected", "%s：被拒绝", e.Peer)
	case e.Write != nil:
		return clipf("%s: %s", "%s: %s", e.Peer, e.Write.Value)
	case e.Aside && (e.Kind == trace.KindExpire || !b.aboutWaking() && b.headliner.kind != "cost"):
		return i18n.Text{}
	case e.Kind == trace.KindExec && b.statementOf(e) != nil: // its tag names it
		return i18n.Text{}
	case e.Kind == trace.KindExec:
		return Plain(e.Sent().Name)
	case e.Kind == trace.KindExpire:
		return i18n.New("expires", "到期")
	case e.Kind != trace.KindFault && (lane == None || b.Lanes[lane].Role != trace.RoleMonitor):
		return i18n.Text{}
	}
	return append(shortForms(e.Fact), phrase(e.Fact, e.Text))[0]
}

// messageText returns an event's text, or the store's gist of it.
func messageText(e *trace.Event) i18n.Text { return phrase(e.Fact, cmp.Or(e.Gist, e.Text)) }

func (b *builder) aboutWaking() bool {
	checks := b.timeline.Header.Checks
	return slices.Contains(checks, "no-herd") || slices.Contains(checks, "no-forgotten-waiter")
}
