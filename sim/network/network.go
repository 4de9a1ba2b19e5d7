// Package network is simulator machinery: it carries messages between simulated processes and
// stores. It injects loss, delay and partitions, and crashes or pauses a client at a command.
//
// A request and its answer are one exchange. Each connection keeps the order of
// its messages, as TCP does: a late or lost message holds back all later ones.
package network

import (
	"cmp"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/record"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Network connects processes. It belongs to one run.
type Network struct {
	k       *kernel.Kernel
	rec     *record.Recorder
	latency time.Duration
	faults  *Faults
	places  map[string][]string // by actor: the commands it has sent, in order of first use
	links   []*Link             // those that the server has open, oldest first
	// unread records the loss of each message that waits for a paused process, if
	// the process dies before it reads the message.
	unread map[*kernel.Process][]func()
	// beforePause is the state that a paused process returns to.
	beforePause map[*kernel.Process]trace.ActorState
	onDeath     map[*kernel.Process][]func()
	stalls      map[string]*stall // of the servers that have been paused
	onSend      func(client string, r *Request)
}

// New returns a network in which a message takes latency one way.
func New(k *kernel.Kernel, rec *record.Recorder, latency time.Duration, faults *Faults) *Network {
	return &Network{
		k: k, rec: rec, latency: latency, faults: faults,
		places: map[string][]string{}, unread: map[*kernel.Process][]func(){},
		beforePause: map[*kernel.Process]trace.ActorState{}, onDeath: map[*kernel.Process][]func(){},
		stalls: map[string]*stall{},
	}
}

// Kernel returns the run that the network belongs to.
func (n *Network) Kernel() *kernel.Kernel { return n.k }

// OnSend calls f on the task that is about to send a request, before any fault strikes. f may wait.
func (n *Network) OnSend(f func(client string, r *Request)) { n.onSend = f }

// Latency returns the time that a message takes one way.
func (n *Network) Latency() time.Duration { return n.latency }

// Link is one connection between a client and a server. Messages in one
// direction arrive in the order in which they were sent.
type Link struct {
	n           *Network
	client      *kernel.Process
	server      string
	streams     [2]stream     // by direction
	giveUpAfter time.Duration // see GiveUpAfter; 0 means no limit

	onClose, onBreak func()
	closed           bool // by the client; the server may not know yet
	broken           bool
	forgotten        bool // by the server; the client does not know yet
}

// Direction of a message on a link.
const (
	toServer = 0
	toClient = 1
)

// Dial opens a connection from client to the actor named server.
func (n *Network) Dial(client *kernel.Process, server string) *Link {
	l := &Link{n: n, client: client, server: server}
	n.links = append(n.links, l)
	return l
}

// Client returns the process that made the connection.
func (l *Link) Client() *kernel.Process { return l.client }

// Request is a message from a client to a server.
type Request struct {
	// Command is the name by which faults find it, such as SET.
	Command string
	// Text is the whole request in one line.
	Text string
	// Gist is optional; see trace.Event.Gist.
	Gist string
	// Uncounted and UncountedReply are Text and the answer without the store's revisions, indexes and lease ids,
	// which depend on all earlier requests. A store leaves them empty where it has no such numbers.
	Uncounted, UncountedReply string
	// Wakes means that the answer wakes a waiting client. A server sets it before it answers a
	// blocked query.
	Wakes bool
	// ID of the exchange, set by Send.
	ID int
	// Op describes the request, and the record shares it. Its Name defaults to Command, and the
	// network sets Learned.
	Op trace.Op

	args     []string
	rules    matched // set by Send, for the answer
	answered bool
	givenUp  bool
}

// NewRequest returns a request with its arguments, as trace.Command describes them.
func NewRequest(command, text string, args ...string) *Request {
	return &Request{Command: command, Text: text, args: args}
}

// GiveUp notes that the client has stopped waiting for the answer without having read it.
func (r *Request) GiveUp() {
	r.givenUp = true
	if r.Op.Learned == trace.LearnedReply {
		r.Op.Learned = trace.LearnedTooLate
	}
}

// Args returns the arguments that the request was made with. Callers must not change them.
func (r *Request) Args() []string { return r.args }

func (r *Request) command() *trace.Command { return &trace.Command{Name: r.Command, Args: r.args} }

// Send sends r. It must be called from a task of the client, after the client's last check of its
// deadline. A fault placed before the command strikes here, so a pause does not stop the request.
// deliver is called at the server when the request arrives, which it may never do.
func (l *Link) Send(r *Request, deliver func()) {
	n := l.n
	r.Op.Name, r.Op.Learned = cmp.Or(r.Op.Name, r.Command), trace.LearnedNothing
	rules := n.faults.match(l.client.Name(), r.Command)
	if n.onSend != nil && !n.k.Closing() {
		n.onSend(l.client.Name(), r)
	}
	n.sleep(rules)
	if before := n.rec.Len(); n.strike(rules, BeforeSend, l.client) {
		if l.client.Dead() {
			n.rec.Miss(before+1, trace.Missed{Peer: l.server, Command: r.command(), Op: &r.Op})
		}
		n.k.Yield() // a crash or pause takes effect here
	}
	n.visit(l.client.Name(), r.Command)
	r.ID, r.rules = n.rec.NewMessage(), rules
	n.rec.Add(trace.Event{
		Actor: l.client.Name(), Kind: trace.KindSend, Text: r.Text, Peer: l.server, Msg: r.ID,
		Command: r.command(), Gist: r.Gist, Op: &r.Op,
	})
	l.transmit(request(r.ID), rules.of(OnRequest), deliver)
}

// Server returns the name of the actor at the other end.
func (l *Link) Server() string { return l.server }

// Answer sends the answer to r back. receive is called at the client when it
// arrives; text is the answer in a few words. A fault placed after the command
// strikes then, before the client acts on the answer.
func (l *Link) Answer(r *Request, text string, receive func()) {
	if r.answered {
		return // the answer to a duplicate: the client has no use for it
	}
	r.answered = true
	l.transmit(message{id: r.ID, direction: toClient, what: trace.NewFact("answer")}, r.rules.of(OnReply), func() {
		r.Op.Learned = trace.LearnedReply
		if r.givenUp {
			r.Op.Learned = trace.LearnedTooLate
		}
		l.n.rec.Add(trace.Event{
			Actor: l.client.Name(), Kind: trace.KindReceive, Text: r.Text, Reply: text,
			Peer: l.server, Msg: r.ID, Wake: r.Wakes,
		})
		receive()
		l.n.strike(r.rules, AfterReceive, l.client)
	})
}

// Notify sends the client a message that answers no request. Faults find it as if the
// client had sent command.
func (l *Link) Notify(command string, fact trace.Fact, receive func()) {
	n := l.n
	n.visit(l.client.Name(), command)
	rules := n.faults.match(l.client.Name(), command)
	id, sent := n.rec.NewMessage(), &trace.Command{Name: command}
	n.rec.Add(trace.Event{
		Actor: l.server, Kind: trace.KindPush, Fact: fact, Command: sent, Peer: l.client.Name(), Msg: id,
	})
	bothWays := append(rules.of(OnRequest), rules.of(OnReply)...)
	l.transmit(message{id: id, direction: toClient, what: trace.NewFact("message")}, bothWays, func() {
		n.rec.Add(trace.Event{
			Actor:   l.client.Name(),
			Kind:    trace.KindReceive,
			Fact:    fact,
			Command: sent,
			Peer:    l.server,
			Msg:     id,
			Wake:    true,
		})
		receive()
		n.strike(rules, AfterReceive, l.client)
	})
}

// SendQuietly sends a message of the client library's own, such as a ping. It
// keeps its place in the connection's order and obeys partitions, but it is not
// recorded and faults cannot name it.
func (l *Link) SendQuietly(deliver func()) { l.transmit(message{direction: toServer}, nil, deliver) }

// AnswerQuietly is [Link.SendQuietly] from the server to the client.
func (l *Link) AnswerQuietly(receive func()) { l.transmit(message{direction: toClient}, nil, receive) }

// visit records a place that the run has reached.
func (n *Network) visit(actor, command string) {
	if !slices.Contains(n.places[actor], command) {
		n.places[actor] = append(n.places[actor], command)
	}
}

// Places returns the commands that actor has sent, in order of first use: the places
// at which a fault could have been set.
func (n *Network) Places(actor string) []string { return n.places[actor] }
