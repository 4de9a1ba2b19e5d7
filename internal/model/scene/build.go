package scene

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// MaxSteps limits the steps of a run after its crowd has been folded.
const MaxSteps = 10_000

// ErrTooLarge reports a run that a browser could not show fluently.
var ErrTooLarge = errors.New("too large for a page")

// builder holds the state that is needed only while a trace is replayed.
type builder struct {
	*Run
	line  *timeline.Timeline
	world trace.World
	step  int // the one being added

	lanes     map[string]int // by actor, without the crowd
	crowd     int            // its lane, or None
	keeping   keeping
	strands   map[string][]strand   // by lock or row
	spare     map[string]Track[int] // by lock: the lanes of a strand without an owner
	exclusive map[string]bool       // by client
	headlines map[string]int
	keys      map[Key]int

	changed bool              // the stores' contents may have changed since the last step
	deleted []trace.KeyChange // in the latest event that changed a key
	woken   int               // in this instant
	write   *overwrite        // in this instant
}

// New returns the picture of a run. Its stops and the trace steps in keep stay steps of
// their own even in a crowd. The error wraps [ErrTooLarge] beyond [MaxSteps].
func New(line *timeline.Timeline, keep ...int) (*Run, error) {
	b := &builder{
		Run: &Run{}, line: line, world: line.Header.Start(), keeping: keepingOf(line), changed: true,
		strands: map[string][]strand{}, spare: map[string]Track[int]{}, exclusive: map[string]bool{},
		headlines: map[string]int{}, keys: map[Key]int{},
	}
	b.addLanes()
	told := map[int]bool{}
	for _, list := range [][]int{keep, line.Stops} {
		for _, event := range list {
			told[event] = true
		}
	}
	kept := b.kept(told)
	if len(kept) > MaxSteps {
		return nil, fmt.Errorf("%w: %d steps, and the limit is %d", ErrTooLarge, len(kept), MaxSteps)
	}
	b.addStep(&trace.Event{})
	for event := 1; event <= line.Len(); event++ {
		e := line.Trace.Event(event)
		b.apply(e)
		if kept[event] {
			b.addStep(e)
		}
	}
	b.addFlights()
	if last := line.Len(); told[last] || last == 0 {
		over := trace.NewFact("run-over")
		b.addStep(&trace.Event{Step: last, At: line.At(last), Kind: KindEnd, Fact: over, Text: over.String()})
	}
	b.nameLines()
	b.Requests = int(line.Counts(line.Len()).Requests)
	return b.Run, nil
}

// apply advances the world by one event, whether or not it becomes a step.
func (b *builder) apply(e *trace.Event) {
	if e.At != b.world.At {
		b.woken, b.write = 0, nil
		if b.line.PartedAt(b.world.Step) > 0 && len(b.claimants(timeline.ClaimDenied)) > 0 {
			b.Mistaken += millis(e.At - b.world.At)
		}
	}
	if e.Kind == trace.KindReceive && e.Wake {
		b.woken++
	}
	b.noteExclusive(e)
	b.noteWrite(e)
	b.noteChanges(e)
	b.world.Apply(e)
}

func (b *builder) addStep(e *trace.Event) {
	b.step = len(b.Steps)
	s := Step{
		Event: e.Step, At: millis(e.At), Kind: e.Kind, Lane: b.laneOf(e.Actor), Peer: b.laneOf(e.Peer),
		Text: phrase(e.Fact, e.Text), Short: b.short(e),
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
		b.Violations = append(b.Violations, Violation{b.step, v.Invariant, phrase(v.Fact, v.Reason)})
	}
	b.followLanes()
	b.followLines()
	b.followWaits()
	b.followContents()
	h := b.headline()
	s.Headline = intern(&b.Headlines, b.headlines, fmt.Sprint(h), h)
	b.Steps = append(b.Steps, s)
}

// short returns the label that an event leaves in the figure, if any.
func (b *builder) short(e *trace.Event) Text {
	lane := b.laneOf(e.Actor)
	switch {
	case e.Write != nil && !e.Write.Accepted:
		return say("%s: rejected", "%s：被拒绝", e.Peer)
	case e.Write != nil:
		return say("%s: %s", "%s: %s", e.Peer, e.Write.Value)
	case e.Kind == trace.KindExec:
		return Plain(e.Sent().Name)
	case e.Kind == trace.KindExpire && onlyBookkeeping(e):
		return Text{}
	case e.Kind == trace.KindExpire:
		return Text{"expires", "到期"}
	case e.Kind != trace.KindFault && (lane == None || b.Lanes[lane].Role != trace.RoleMonitor):
		return Text{}
	}
	if en, zh := e.Fact.Short("en"), e.Fact.Short("zh"); len(en) > 0 && len(zh) > 0 {
		return Text{clip(en[0]), clip(zh[0])}
	}
	return phrase(e.Fact, e.Text)
}

// onlyBookkeeping reports whether an event changes nothing but keys that a Redis lock keeps
// for itself, such as "{job}:waiters".
func onlyBookkeeping(e *trace.Event) bool {
	return len(e.Changes) > 0 && len(e.Truths)+len(e.Holdings)+len(e.Sessions) == 0 &&
		!slices.ContainsFunc(e.Changes, func(c trace.KeyChange) bool { return !strings.HasPrefix(c.Key, "{") })
}
