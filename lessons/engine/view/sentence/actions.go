package sentence

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// noun names an action by its verb.
func (b *builder) noun(verb string) string { return Verb(verb).In(b.lang) }

// begin words the start of an action.
func (b *builder) begin() {
	forms := b.beginning(withoutOptions(b.e.Act()))
	if v := b.e.Tested; v != nil {
		b.say("%s is %s, so %s %s.", "%s 是 %s，所以 %s %s。", v.Name, v.Value, b.e.Actor, forms[0])
	} else {
		b.does(forms)
	}
	if b.e.State == trace.StateCrashed {
		b.struck()
	}
}

// does adds a sentence about the event's actor, given the forms of its predicate.
func (b *builder) does(forms Forms) { b.say("%s %s.", "%s %s。", b.e.Actor, forms[0]) }

func withoutOptions(a trace.Action) string {
	if verbs.Has(a.Verb, verbs.SQL) && len(a.Args) == 1 { // the argument is the whole statement
		return a.Args[0]
	}
	return strings.Join(append([]string{a.Verb}, a.Args...), " ")
}

// beginning returns the forms of the start of an action. For a verb without words, it quotes script.
func (b *builder) beginning(script string) Forms {
	a := b.e.Act()
	if a.Label != "" {
		return Say("starts-named", a.Label, b.objectOf(a)).Forms
	}
	if words := formats(verbs.Of(a.Verb).Begins); words != nil {
		return words.with(b.objectOf(a))
	}
	if step := scriptStep(script); step.En != script {
		return Say("starts-to", step).Forms
	}
	return Say("starts", script, withoutOptions(a), a.Verb).Forms
}

// end words the end of an action.
func (b *builder) end() {
	switch failure := b.failure().sentence; {
	case b.grants():
		b.grant(b.e.Act())
	case b.succeeds():
		b.does(b.success())
	case !failure.IsZero():
		b.add(failure, b.e.Actor, b.noun(b.e.Act().Verb))
	default:
		b.fact()
	}
	if timeout, ok := b.TimedOut(b.e); ok {
		b.say("Its timeout of %s has passed.", "%s 的等待时限已到。", timeout)
	}
	b.kept()
}

// kept words the variables that an action has set. After a statement, NULL alone does not end the client's steps.
func (b *builder) kept() {
	switch all := b.e.AllKept(); {
	case len(all) == 0:
	case len(all) > 1:
		b.say("%s now has %s.", "%s 现在的变量是 %s。", b.e.Actor, assignments(all))
	case all[0].Value == trace.Null && !verbs.Has(b.e.Act().Verb, verbs.SQL):
		b.say("Without a value for %s, it returns early.", "%s 没有取到值，于是提前返回。", all[0].Name)
	default:
		b.say("%s's variable %s is now %s.", "%s 的变量 %s 现在是 %s。", b.e.Actor, all[0].Name, all[0].Value)
	}
}

// assignments lists variables with their values, as in "status = 'new', amount = 5".
func assignments(variables []trace.Variable) string {
	return strings.Join(slicex.Map(variables, trace.Variable.String), ", ")
}

// grantFacts lists the facts of grants, and whether their third argument is a token.
var grantFacts = map[string]bool{
	"granted": false, "granted-until": false, "granted-token": true, "granted-token-until": true,
}

// grants reports whether the end of an action gives its client a lock.
func (b *builder) grants() bool {
	_, granted := grantFacts[b.e.Fact.ID()]
	return granted || timeline.Granted(b.e, b.e.Actor) && !verbs.Has(b.e.Act().Verb, verbs.Renews)
}

// succeeds reports whether the event is the successful end of an action.
func (b *builder) succeeds() bool {
	return b.e.Kind == trace.KindReturn && (b.grants() || b.e.Fact.ID() == "ok")
}

// success returns the forms of the successful end of an action.
func (b *builder) success() Forms {
	a := b.e.Act()
	if b.grants() {
		return formats(verbs.Acquire.Succeeds).with(b.lockOf(a))
	}
	if a.Label != "" {
		return Say("finishes-named", a.Label).Forms
	}
	if words := formats(verbs.Of(a.Verb).Succeeds); words != nil {
		return words.with(b.objectOf(a))
	}
	return Say("finishes", a.Verb).Forms
}

// failure returns the words for the end of an action that does not succeed, if it has any.
func (b *builder) failure() failure {
	switch a, outcome := b.e.Act(), cmp.Or(trace.Outcome(b.e.Fact.ID()), b.e.Outcome); {
	case Unanswered(b.Timeline, b.e):
		return storeDown
	case outcome == trace.OutcomeNotHeld && slices.Contains(a.Flags, "wrong-id") && !b.hasHeld(b.e.Actor):
		return neverHeld
	case outcome == trace.OutcomeLost && verbs.Has(a.Verb, verbs.Asks):
		return lostOnTheWay
	default:
		return failures[outcome]
	}
}

// Unanswered reports whether e ends an attempt that failed because the store is down.
func Unanswered(tl *timeline.Timeline, e *trace.Event) bool {
	if e.Kind != trace.KindReturn || e.Outcome != trace.OutcomeNotAcquired {
		return false
	}
	tally := tl.Tally(e.Step)
	return tally.Silent() && e.Step > 1 && tl.Trace.Event(e.Step-1).Kind != trace.KindReceive
}

// hasHeld reports whether a client has had a lease so far.
func (b *builder) hasHeld(client string) bool {
	l, _ := b.lease(b.e.Step, client)
	return l != timeline.Lease{}
}

// grant words the end of a successful attempt, with its token and its deadline.
func (b *builder) grant(a trace.Action) {
	e := b.e
	if args := e.Fact.Args(); grantFacts[e.Fact.ID()] && len(args) > 2 {
		b.say("%s gets %s, with token %s.", "%s 拿到了 %s，token 为 %s。", e.Actor, b.lockOf(a), args[2])
	} else {
		b.does(b.success())
	}
	if until, ok := b.deadline(e.Actor); ok {
		b.say("It counts on its lease until %s.", "按本地时钟算，锁在 %s 过期。", until)
	}
	b.rivals()
}

// rivals names the clients that act as holders beside one that rightly gets the lock.
func (b *builder) rivals() {
	step := b.e.Step
	since := b.ContradictedSince(step)
	if since == 0 || since == step || len(b.Locks) > 1 || b.holder(step, b.e.Actor) != timeline.HolderValid {
		return
	}
	if names := b.Holders(step, timeline.HolderMistaken); len(names) > 0 {
		b.say("But %s still believes it holds the lock too.", "但 %s 也以为自己还持有锁。", names[0])
	} else if names := b.Holders(step, timeline.HolderUnleased); len(names) > 0 {
		b.say("But %s is still at work, without a lease.", "但 %s 的锁已失效，业务却还在执行。", names[0])
	}
}

// deadline returns the end of a client's lease by its own reckoning, if it has one.
func (b *builder) deadline(client string) (time.Duration, bool) {
	l, expires := b.lease(b.e.Step, client)
	return time.Duration(l.Until), expires
}

// objectOf returns what an action is about.
func (b *builder) objectOf(a trace.Action) any {
	object := strings.Join(a.Args, " ")
	switch v := verbs.Of(a.Verb); {
	case v.Has(verbs.Asks | verbs.Releases | verbs.Renews):
		return b.lockOf(a)
	case len(v.Args) == 1 && v.Args[0].Type == verbs.TypeDuration:
		if d, err := time.ParseDuration(object); err == nil {
			return d
		}
	case v.Assign:
		if names := slices.Sorted(maps.Keys(a.Options)); len(names) > 0 {
			return b.object(names[0])
		}
	}
	return b.object(object)
}
