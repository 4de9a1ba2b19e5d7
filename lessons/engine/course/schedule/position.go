package schedule

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/puzzle"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// slot is the virtual time of a move. It has room for a few requests, and all moves of a game together end
// before any timeout or renewal.
const slot = 100 * time.Millisecond

// maxMoves is more than any way through a graph has. It bounds the moves that a link can name.
const maxMoves = 50

// Board is a puzzle with one lock. Its methods are safe for concurrent use.
type Board struct {
	*Rules
	Lock
}

// The places of a stop, besides those of a pause, such as "before DEL#1".
const (
	atStart = "start" // a freeze inside the first request would use up its timeout
	atWork  = "work"  // the client is alive: its watchdog renews, and it sees its lease end
)

// stop is where a client stands still. It becomes the time of the client's first step, the length of its work,
// or a pause.
type stop struct {
	client   string
	place    string
	from, to time.Duration // to is 0 until a move steps the client
	next     *trace.Event  // what it then does
}

// position is a scenario after some moves, with its run. It never changes once a move has returned it.
type position struct {
	*Board
	moves  string
	now    time.Duration
	waited time.Duration // when the last wait ended
	crash  string        // where A crashes, such as "at 200ms"; or empty
	stops  []stop
	trace  *trace.Trace
}

// scenario returns the position's file, with one variant. Clients that stand still do so beyond its end.
func (p *position) scenario(variant, verdict string) string {
	var s strings.Builder
	fmt.Fprintf(&s, "%scheck %s\nuntil %v\n", p.Scenario, p.Rule, p.now)
	fmt.Fprintln(&s, strings.Join(strings.Fields("variant "+variant+" "+p.Params+" "+verdict), " "))
	var faults []string
	for i, client := range puzzle.Clients {
		var begin time.Duration
		work := p.now + slot
		for _, at := range p.stops {
			if at.to == 0 {
				at.to = p.now + slot
			}
			switch {
			case at.client != client:
			case at.place == atStart:
				begin = at.to
			case at.place == atWork:
				work = at.to - at.from
			default:
				faults = append(faults, fmt.Sprintf("pause %s %s for %v", client, at.place, at.to-at.from))
			}
		}
		steps := strings.Replace(p.Clients[i], "work;", fmt.Sprintf("work %v;", work), 1)
		fmt.Fprintf(&s, "client %s: at %v %s\n", client, begin, steps)
	}
	if p.crash != "" {
		faults = append(faults, fmt.Sprintf("crash %s %s", puzzle.Clients[0], p.crash))
	}
	for _, fault := range faults {
		fmt.Fprintln(&s, "fault", fault)
	}
	return s.String()
}

// run makes the position's run.
func (p *position) run(ctx context.Context) error {
	text := p.scenario("game", "")
	sc, err := script.Parse("puzzle", []byte(text))
	if err != nil {
		return fmt.Errorf("after the moves %q: %w\n%s", p.moves, err, text)
	}
	result, err := runner.Settings{Scenario: sc, NoSource: true}.Run(ctx)
	if err != nil {
		return fmt.Errorf("after the moves %q: %w\n%s", p.moves, err, text)
	}
	p.trace = result.Trace
	return nil
}

func (p *position) world() trace.World { return p.trace.At(p.trace.Len()) }

func (p *position) broken() bool { return len(p.trace.Violations()) > 0 }

// standing returns the stop at which a client stands, or nil if it waits for the store or has finished.
func (p *position) standing(client string) *stop {
	for i := range p.stops {
		if at := &p.stops[i]; at.client == client && at.to == 0 {
			return at
		}
	}
	return nil
}

func (p *position) isDead(client string) bool { return p.crash != "" && client == puzzle.Clients[0] }

// start returns the position before the first move.
func (b *Board) start(ctx context.Context) (*position, error) {
	p := &position{Board: b}
	return p, p.advance(ctx, slot, "")
}

// move returns the position after a move, or nil if that is not possible.
func (p *position) move(ctx context.Context, key string) (*position, error) {
	q := *p
	q.moves, q.stops = p.moves+key, slices.Clone(p.stops)
	switch key {
	case puzzle.Wait:
		q.waited = p.now + p.Wait
		return &q, q.advance(ctx, p.Wait, "")
	case puzzle.Crash:
		if p.crash != "" || p.standing(puzzle.Clients[0]) == nil {
			return nil, nil
		}
		q.crash = fmt.Sprint("at ", p.now)
		return &q, q.advance(ctx, slot, "")
	}
	client := strings.ToUpper(key)
	at := q.standing(client)
	if at == nil || p.isDead(client) {
		return nil, nil
	}
	at.to = p.now
	if at.place == atWork { // ending the work is the whole step
		client = ""
	}
	return &q, q.advance(ctx, slot, client)
}

// play returns the position after some moves. It fails if one of them is not possible.
func (b *Board) play(ctx context.Context, moves string) (*position, error) {
	if len(moves) > maxMoves {
		return nil, fmt.Errorf("a game has at most %d moves", maxMoves)
	}
	p, err := b.start(ctx)
	for key := range strings.SplitSeq(moves, "") {
		if err != nil {
			break
		}
		offered := slices.ContainsFunc(b.Moves(), func(m puzzle.Move) bool { return m.Key == key })
		if offered {
			p, err = p.move(ctx, key)
		}
		if !offered || p == nil {
			return nil, fmt.Errorf("the moves %q are not possible", moves)
		}
	}
	return p, err
}

// advance lets time pass, in which only the mover may take a step. Whenever a client takes another, it adds a
// stop before that step and runs again. That is also how it learns what each client does next.
func (p *position) advance(ctx context.Context, by time.Duration, mover string) error {
	since := p.now
	p.now += by
	for {
		if err := p.run(ctx); err != nil {
			return err
		}
		at, err := p.unwantedStep(since, mover)
		if at == nil {
			return err
		}
		p.stops = append(p.stops, *at)
	}
}
