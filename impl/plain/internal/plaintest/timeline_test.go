package plaintest

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

const (
	latency  = time.Millisecond // one-way message delay
	storyEnd = 50 * time.Second // timelines leave out what happens later
)

// entry is a request of a client, or a change in the state of its call of Do.
type entry struct {
	at     time.Duration
	client string
	text   string
	reply  string        // empty unless a reply has arrived
	took   time.Duration // until the reply
}

func (e entry) String() string {
	if e.reply == "" {
		return fmt.Sprintf("%v %s: %s", e.at, e.client, e.text)
	}
	return fmt.Sprintf("%v %s: %s = %s (%v)", e.at, e.client, e.text, e.reply, e.took)
}

// lines formats entries in the order of time. Simultaneous ones have no fixed order, so it sorts them.
func lines(entries []*entry) (out []string) {
	slices.SortFunc(entries, func(a, b *entry) int {
		return cmp.Or(cmp.Compare(a.at, b.at), cmp.Compare(a.String(), b.String()))
	})
	for _, e := range entries {
		if e.at < storyEnd {
			out = append(out, e.String())
		}
	}
	return out
}

// The texts of entries that are no requests.
const (
	granted     = "work begins with token "
	contextEnds = "work's context ends with "
	returned    = "Do returns "
)

// result names the error of Do by its text, because each file has error values of its own.
func result(err string) string {
	switch {
	case err == "":
		return "nil"
	case strings.Contains(err, "is held"), strings.Contains(err, "holds it"):
		return "ErrHeld"
	case strings.Contains(err, "lost"), strings.Contains(err, "not held"):
		return "ErrLost"
	}
	return "another error"
}

// twinEntries returns what the clients of a simulated run have seen. describe formats a request.
func twinEntries(run *trace.Trace, describe func(*trace.Event) string) (entries []*entry) {
	requests := map[int]*entry{}
	for i := 1; i <= run.Len(); i++ {
		e := run.Event(i)
		add := func(text string) *entry {
			entries = append(entries, &entry{at: time.Duration(e.At), client: e.Actor, text: text})
			return entries[len(entries)-1]
		}
		switch {
		case e.Kind == trace.KindSend:
			requests[e.Msg] = add(describe(e))
		case e.Kind == trace.KindReceive && requests[e.Msg] != nil:
			if r := requests[e.Msg]; e.Request().Learned == trace.LearnedReply {
				r.reply, r.took = e.Reply, time.Duration(e.At)-r.at
			}
		case e.Kind == trace.KindBelief && strings.Contains(e.Text, "lost"):
			add(contextEnds + "ErrLost")
		case e.Kind != trace.KindReturn || e.Act().Verb == "work" || e.Outcome == "":
			// No other event concerns Do. A skipped step has no outcome.
		case e.Act().Verb != "release" && e.Outcome == "ok":
			add(fmt.Sprint(granted, e.Beliefs[0].Token))
		default:
			add(returned + result(e.Reply))
		}
	}
	return entries
}

// recording collects the entries of unmodified files.
type recording struct {
	began time.Time

	mu      sync.Mutex
	entries []*entry
	aliases map[string]string
	counts  map[string]int // of the aliases with each prefix
}

func newRecording() *recording {
	return &recording{began: time.Now(), aliases: map[string]string{}, counts: map[string]int{}}
}

func (r *recording) now() time.Duration { return time.Since(r.began).Truncate(time.Microsecond) }

// alias returns the simulator's name for a random id. A new id gets the prefix and its next number.
func (r *recording) alias(id, prefix string) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.aliases[id] == "" {
		r.counts[prefix]++
		r.aliases[id] = fmt.Sprint(prefix, r.counts[prefix])
	}
	return r.aliases[id]
}

// wire is the network of one client. It delays and records requests as the simulator does.
type wire struct {
	*recording
	client string
	cutAt  time.Duration // when it stops carrying messages; 0 means never
}

func (w *wire) isCut() bool { return w.cutAt > 0 && w.now() >= w.cutAt }

// note adds an entry, and returns a function that records its reply.
func (w *wire) note(text string) (answer func(reply string)) {
	w.mu.Lock()
	defer w.mu.Unlock()
	e := &entry{at: w.now(), client: w.client, text: text}
	w.entries = append(w.entries, e)
	return func(reply string) {
		w.mu.Lock()
		defer w.mu.Unlock()
		e.reply, e.took = reply, w.now()-e.at
	}
}

// exchange carries one request. send executes it and describes the reply. The error is that of
// ctx, if the client has stopped waiting.
func (w *wire) exchange(ctx context.Context, request string, send func() (reply string)) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	answer := w.note(request)
	if w.isCut() {
		ctx, cancel := context.WithTimeout(ctx, storyEnd) // some mistakes set no limit
		defer cancel()
		<-ctx.Done()
		time.Sleep(time.Nanosecond) // the last renewal ends with the lease; let the lease's timer go first
		return ctx.Err()
	}
	time.Sleep(latency + time.Duration(w.client[0]-'A')) // of simultaneous requests, A's arrives first
	reply := send()
	if err := ctx.Err(); err != nil {
		return err
	}
	time.Sleep(latency)
	answer(reply)
	return ctx.Err()
}

// words joins values with spaces, and replaces each result of rand.Text with its alias.
func (w *wire) words(values ...any) string {
	const randomLength = 26
	var out []string
	for _, v := range values {
		word := fmt.Sprint(v)
		if len(word) == randomLength && word == strings.ToUpper(word) {
			word = w.alias(word, w.client+"#")
		}
		out = append(out, word)
	}
	return strings.Join(out, " ")
}

// call runs Do with work that does what hold does, and records its course.
func (w *wire) call(lock do, hold func(context.Context)) {
	err := lock(context.Background(), func(held context.Context, token int64) error {
		w.note(fmt.Sprint(granted, token))
		noteEnd := sync.OnceFunc(func() { w.note(contextEnds + result(context.Cause(held).Error())) })
		stop := context.AfterFunc(held, noteEnd)
		defer stop()
		hold(held)
		if held.Err() != nil {
			noteEnd() // hold can return before AfterFunc has started it
		}
		return nil
	})
	text := ""
	if err != nil {
		text = err.Error()
	}
	w.note(returned + result(text))
}
