package sentence

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// noun names an action by its verb.
func (t *teller) noun(verb string) string {
	if t.lang == i18n.Chinese {
		return cmp.Or(chineseNouns[verb], verb)
	}
	return verb
}

// begin words the start of an action.
func (t *teller) begin() {
	a := t.e.Act()
	if format := verbs[a.Verb].begins; !format.IsZero() {
		t.tell(format, t.e.Actor, t.objectOf(a))
	} else {
		t.say("%s starts “%s”.", "%s 开始执行 %s。", t.e.Actor, strings.Join(append([]string{a.Verb}, a.Args...), " "))
	}
	if t.e.State == trace.StateCrashed {
		t.struck()
	}
}

// end words the end of an action.
func (t *teller) end() {
	e, a := t.e, t.e.Act()
	switch id, format := e.Fact.ID(), verbs[a.Verb].ends; {
	case strings.HasPrefix(id, "granted") || timeline.Granted(e, e.Actor) && a.Verb != "renew":
		t.grant(a)
	case id == "ok" && !format.IsZero():
		t.tell(format, e.Actor, t.objectOf(a))
	case id == "ok":
		t.say("%s finishes “%s”.", "%s 完成了 %s。", e.Actor, a.Verb)
	case id == "lost" && (a.Verb == "acquire" || a.Verb == "try"):
		t.say("%s does not get the lock, because its lease has ended in the meantime.", "%s 的租约在这期间已经结束，没能拿到锁。", e.Actor)
	case !failures[id].IsZero():
		t.tell(failures[id], e.Actor, t.noun(a.Verb))
	default:
		t.fact()
	}
}

// grant words the end of a successful attempt, with its token and its deadline.
func (t *teller) grant(a trace.Action) {
	e := t.e
	if args := e.Fact.Args(); strings.HasPrefix(e.Fact.ID(), "granted-token") && len(args) > 2 {
		t.say("%s gets %s, with token %s.", "%s 拿到了 %s，令牌为 %s。", e.Actor, t.lockOf(a), args[2])
	} else {
		t.tell(verbs["acquire"].ends, e.Actor, t.lockOf(a))
	}
	if until, ok := t.deadline(e.Actor); ok {
		t.say("It counts on its lease until %s.", "按它的计算，租约到 %s 为止。", until)
	}
	t.rivals()
}

// rivals names the clients that act as holders beside one that rightly gets the lock.
func (t *teller) rivals() {
	step := t.e.Step
	if since := t.ContradictedSince(step); since == 0 || since == step || len(t.Locks) > 1 || t.holder(step, t.e.Actor) != timeline.HolderValid {
		return
	}
	if names := t.Holders(step, timeline.HolderMistaken); len(names) > 0 {
		t.say("But %s still believes it holds the lock too.", "可 %s 也还以为自己持有锁。", names[0])
	} else if names := t.Holders(step, timeline.HolderUnleased); len(names) > 0 {
		t.say("But %s is still at work, without a lease.", "可 %s 没有租约，却还在工作。", names[0])
	}
}

// deadline returns the end of a client's lease by its own reckoning, if it has one.
func (t *teller) deadline(client string) (time.Duration, bool) {
	actor, known := t.Actor(client)
	if !known {
		return 0, false
	}
	l, expires := t.Lease(t.e.Step, actor)
	return time.Duration(l.Until), expires
}

// objectOf returns what an action is about.
func (t *teller) objectOf(a trace.Action) any {
	object := strings.Join(a.Args, " ")
	switch a.Verb {
	case "acquire", "try", "release", "renew":
		return t.lockOf(a)
	case "work", "do":
		if d, err := time.ParseDuration(object); err == nil {
			return d
		}
	case "write", "change":
		if names := slices.Sorted(maps.Keys(a.Options)); len(names) > 0 {
			return t.object(names[0])
		}
	}
	return t.object(object)
}
