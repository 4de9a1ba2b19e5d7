package stage

import (
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Verb is something that a client can do.
type Verb struct {
	Name, Summary, Example string
	Service                bool // belongs to an example service, not to the core of the language

	Args    []Arg    // required, in order
	Assign  bool     // the only argument has the form NAME=VALUE
	Options []Arg    // written NAME=VALUE, each at most once
	Either  []string // options that exclude one another
	Flags   []string

	On      Backends // where at least one kind of lock supports it
	refusal cannot   // the error with any other store or lock

	run   func(*Client, *Step) error
	end   trace.ActorState // instead of run: the state in which the client ends
	tries bool             // asks for the lock, so it is not skipped after a refusal
	waits bool             // counts as waiting for the lock from its start
	inner bool             // releases its own grant
}

// Arg is an argument or an option of a verb.
type Arg struct {
	Name  string
	Type  Type
	Least time.Duration // the minimum of an option that is a duration
}

// Last reports whether the verb ends the client.
func (v *Verb) Last() bool { return v.end != "" }

// FindVerb returns the named verb, or nil.
func FindVerb(name string) *Verb {
	return slicex.FindPointer(Verbs, func(v *Verb) bool { return v.Name == name })
}

// Options that several verbs share.
var (
	onLock        = Arg{Name: "on", Type: TypeLock}
	ttlOption     = Arg{Name: "ttl", Type: TypeDuration, Least: minTTL}
	leaseOption   = Arg{Name: "lease", Type: TypeDuration, Least: minTTL}
	timeoutOption = Arg{Name: "timeout", Type: TypeDuration, Least: time.Millisecond}
)

// Refusals that several verbs share.
const (
	noLatch cannot = "this kind of lock is no latch"
	noLikes cannot = "this store keeps no likes"
	noRows  cannot = "this store locks no rows"
)

// Verbs lists the verbs in the order of the reference.
var Verbs = []Verb{
	{Name: "acquire", On: everywhere,
		Options: []Arg{onLock, ttlOption, leaseOption, timeoutOption},
		Either:  []string{"ttl", "lease"},
		Flags:   []string{"read", "write", "or-stop", "or-continue"},
		Summary: "wait for the lock, at most for `timeout`. `on` names a lock other than the first. `ttl` sets this lease's time to live; `lease` does too, but without renewal. `read` and `write` choose the mode of a read-write lock. If the client does not get the lock, `or-continue` runs its steps without the lock, and `or-stop` skips all of them except the `release` of a lock that it already holds",
		Example: "acquire ttl=5s timeout=1s",
		run:     (*Client).acquire, tries: true, waits: true},
	{Name: "try", On: everywhere,
		Options: []Arg{onLock, ttlOption, leaseOption},
		Either:  []string{"ttl", "lease"},
		Flags:   []string{"read", "write", "or-stop", "or-continue"},
		Summary: "ask for the lock once; the options are those of `acquire`",
		Example: "at 100ms try",
		run:     (*Client).try, tries: true},
	{Name: "release", On: everywhere,
		Options: []Arg{onLock, {Name: "of", Type: TypeClient}},
		Flags:   []string{"read", "write", "wrong-id"},
		Summary: "release the client's latest grant of the lock. With `of`, release another client's grant by its owner id, as the worker of a job queue does. With `wrong-id`, send an owner id that holds nothing, as an unlock from the wrong thread does; this step runs even after a refusal. Both options need Redis or a lock table",
		Example: "release",
		run:     (*Client).release},
	{Name: "inspect", On: inRedis | inEtcd | inConsul | inTables, refusal: "this kind of lock cannot be inspected",
		Options: []Arg{onLock},
		Summary: "read who holds the lock, without taking it; this step also runs after a refusal",
		Example: "inspect",
		run:     withLock((*Client).inspect)},
	{Name: "latch", On: inRedis, refusal: noLatch,
		Args:    []Arg{{Name: "N", Type: TypeInteger}},
		Options: []Arg{onLock},
		Summary: "make a latch that opens after N calls of count-down",
		Example: "latch 3",
		run:     withLock((*Client).setLatch)},
	{Name: "count-down", On: inRedis, refusal: noLatch,
		Options: []Arg{onLock},
		Summary: "count a latch down by one",
		Example: "count-down",
		run:     withLock((*Client).countDown)},
	{Name: "await", On: inRedis, refusal: noLatch,
		Options: []Arg{onLock, timeoutOption},
		Summary: "wait until the latch is open, at most for `timeout`",
		Example: "await timeout=1s",
		run:     withLock((*Client).await), waits: true},
	{Name: "close", On: inSessions, refusal: "this lock keeps no session between its calls",
		Summary: "close the client's session cleanly, as on shutdown",
		Example: "close",
		run:     withLock((*Client).closeSession)},
	{Name: "renew", On: inRedis | inSessions | inTables, refusal: "this lock cannot be renewed by hand",
		Summary: "renew the lease explicitly",
		Example: "at 1100ms renew",
		run:     (*Client).renew},
	{Name: "work", On: everywhere,
		Args:    []Arg{{Name: "D", Type: TypeDuration}},
		Flags:   []string{"until-lost", "fail"},
		Summary: "work under the lock. With `until-lost`, the work stops and fails when the lease ends. With `fail`, it fails after D, and the client continues with its next step",
		Example: "work 400ms until-lost",
		run:     (*Client).work},
	{Name: "do", On: everywhere,
		Args:    []Arg{{Name: "D", Type: TypeDuration}},
		Options: []Arg{onLock},
		Flags:   []string{"fail"},
		Summary: "lock.Do: acquire, work, and always release; with `fail`, the work fails",
		Example: "do 400ms fail",
		run:     (*Client).do, tries: true, waits: true, inner: true},
	{Name: "read", On: everywhere,
		Args:    []Arg{{Name: "NAME", Type: TypeResource}},
		Summary: "read the value of a resource",
		Example: "read stock",
		run:     (*Client).read},
	{Name: "write", On: everywhere,
		Args: []Arg{{Name: "NAME", Type: TypeResource}}, Assign: true,
		Summary: "write a value to a resource, with the fencing token, if any, of the lock that was taken last",
		Example: "write stock=0",
		run:     (*Client).write},
	{Name: "take", On: everywhere,
		Args:    []Arg{{Name: "NAME", Type: TypeResource}},
		Summary: "decrement a resource if the last value read was above zero",
		Example: "take stock",
		run:     (*Client).take},
	{Name: "change", On: everywhere,
		Args: []Arg{{Name: "NAME", Type: TypeResource}}, Assign: true,
		Summary: "add a number, such as -1 or +1, to a resource; for a database row, the client reads it and writes the sum",
		Example: "change stock=-1",
		run:     (*Client).change},
	{Name: "clean-up", On: inTables, refusal: "this kind of lock has nothing to clean up",
		Args:    []Arg{{Name: "D", Type: TypeDuration}},
		Summary: "delete the rows of locks that have been free or expired for D, if the kind of lock has a clean-up job",
		Example: "clean-up 1m",
		run:     withLock((*Client).cleanUp)},
	{Name: "fail", On: everywhere,
		Summary: "the work fails: the client forgets the lock and does nothing more; its process lives on",
		Example: "fail",
		end:     trace.StateDone},
	{Name: "exit", On: everywhere,
		Summary: "the process exits cleanly, and its background tasks end",
		Example: "exit",
		end:     trace.StateExited},
	{Name: "crash", On: everywhere,
		Summary: "the process dies immediately",
		Example: "crash",
		end:     trace.StateCrashed},

	{Name: "like", Service: true, On: inTables, refusal: noLikes,
		Summary: "impl/likes counts a like, protected as the parameter `defence` says; every like has the same user, post and request",
		Example: "like",
		run:     (*Client).like},
	{Name: "lock-and-like", Service: true, On: inTables, refusal: noLikes,
		Summary: "the service takes the lock itself and counts a like in a transaction; the parameter `order` says how the two nest",
		Example: "lock-and-like",
		run:     (*Client).lockAndLike, tries: true, inner: true},
	{Name: "press", Service: true, On: everywhere,
		Args:    []Arg{{Name: "POST", Type: TypeText}, {Name: "D", Type: TypeDuration}},
		Options: []Arg{{Name: "by", Type: TypeText}},
		Summary: "a user likes a post under lock.Guard, which takes D. `by` names the user; the default is the client. The parameter `key-per` chooses the lock key",
		Example: "press 7 20ms by=ann",
		run:     (*Client).press, tries: true, inner: true},
	{Name: "enter", Service: true, On: inTables, refusal: "this store keeps no ledger",
		Args:    []Arg{{Name: "TEXT", Type: TypeText}},
		Flags:   []string{"once"},
		Summary: "add a row with TEXT to the ledger table. With `once`, the same transaction stores TEXT as an idempotency key, so a repeat changes nothing",
		Example: "enter fee-june-2 once",
		run:     (*Client).enter},
	{Name: "fetch", Service: true, On: everywhere,
		Args: []Arg{
			{Name: "NAME", Type: TypeResource},
			{Name: "NAME", Type: TypeResource},
			{Name: "D", Type: TypeDuration},
		},
		Flags:   []string{"no-lock", "no-recheck"},
		Summary: "impl/cache fills a cache, the first resource, from the second. If the cache is not 0, the step ends as `already`. Otherwise it takes the lock, looks again, and copies the value in a query that takes D. The flags omit the lock, or the second look",
		Example: "fetch stock stock 100ms",
		run:     (*Client).fetch, tries: true, inner: true},
	{Name: "book", Service: true, On: inSQLite | inPostgresTables, refusal: "this store keeps no seats",
		Args:    []Arg{{Name: "NAME", Type: TypeResource}, {Name: "D", Type: TypeDuration}},
		Flags:   []string{"by-lock"},
		Summary: "impl/seats holds the only seat for `ttl` and sells it; the payment takes D and adds 1 to the resource. With `by-lock`, the client holds the seat by taking the lock instead of writing the seat's row",
		Example: "book stock 12m",
		run:     (*Client).book, tries: true, inner: true},
	{Name: "buy", Service: true, On: inRows, refusal: noRows,
		Args: []Arg{{Name: "NAME", Type: TypeResource}},
		Options: []Arg{
			{Name: "work", Type: TypeDuration},
			{Name: "wait", Type: TypeDuration},
			{Name: "retry", Type: TypeDuration},
		},
		Either:  []string{"work", "retry"},
		Flags:   []string{"nowait", "in-one", "one-answer"},
		Summary: "buy one item in a transaction that locks the stock's row. `wait` limits the wait for the row (default 3s); `nowait` fails at once. `work` delays the commit. `retry` is the pause between attempts on a busy row. `in-one` uses a single conditional statement. `one-answer` hides why a purchase failed",
		Example: "buy stock retry=50ms nowait",
		run:     withStock((*Client).buy)},
	{Name: "buy-either", Service: true, On: inRows, refusal: noRows,
		Args:    []Arg{{Name: "NAME", Type: TypeResource}, {Name: "NAME", Type: TypeResource}},
		Flags:   []string{"no-savepoint"},
		Summary: "buy one item from the first of two stocks that is neither locked nor empty, in one transaction; `no-savepoint` omits the savepoint before each attempt",
		Example: "buy-either stock stock",
		run:     withStock((*Client).buyEither)},
	{Name: "move", Service: true, On: inRows, refusal: noRows,
		Args:    []Arg{{Name: "NAME", Type: TypeResource}, {Name: "NAME", Type: TypeResource}},
		Options: []Arg{{Name: "wait", Type: TypeDuration}},
		Flags:   []string{"call-order"},
		Summary: "move one item between two stocks, locking the rows in name order; `call-order` locks them in the order given",
		Example: "move stock stock",
		run:     withStock((*Client).move)},
	{Name: "take-coupons", Service: true, On: inRows, refusal: noRows,
		Args:    []Arg{{Name: "N", Type: TypeInteger}},
		Options: []Arg{{Name: "wait", Type: TypeDuration}},
		Flags:   []string{"nowait", "skip-locked"},
		Summary: "take up to N free coupons, oldest first; `skip-locked` skips those that another transaction has locked",
		Example: "take-coupons 1 skip-locked",
		run:     (*Client).takeCoupons},
	{Name: "claim", Service: true, On: inRows, refusal: noRows,
		Options: []Arg{onLock},
		Summary: "select the lock's row with FOR UPDATE; if it is missing, insert it with the client's name",
		Example: "claim",
		run:     (*Client).claim},
}
