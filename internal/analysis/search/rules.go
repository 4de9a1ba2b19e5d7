package search

import (
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Reason names the rule that has given a verdict.
type Reason string

// The reasons, in the order of their rules.
const (
	leftWithoutFault Reason = "left-without-fault"
	leftRenewed      Reason = "left-renewed"
	leftForever      Reason = "left-forever"
	wastedTime       Reason = "wasted-time"
	leftToExpire     Reason = "left-to-expire"
	notGranted       Reason = "not-granted"
	notRenewed       Reason = "not-renewed"
	neverTold        Reason = "never-told"
	toldLate         Reason = "told-late"
	referenceHolds   Reason = "reference-holds"
	unfairStory      Reason = "unfair-story"
	noExplanation    Reason = "no-explanation"
	declaredLimit    Reason = "declared-limit"
	avoidableLimit   Reason = "avoidable-limit"
	knownLimit       Reason = "known-limit"
)

// rule gives a verdict on the symptoms that fit it.
type rule struct {
	reason   Reason
	verdict  Verdict
	severity severity
	fits     func(*hearing) bool
	// text is one sentence for the report and for the table in docs/break.md.
	text i18n.Text
}

// rules is the whole policy of the search. The first rule that fits decides.
var rules = []rule{
	{leftWithoutFault, Defect, harmful,
		func(h *hearing) bool { return h.left != nil && !hasFault(h.Story) },
		i18n.New("Without any fault, a client that is done with the lock keeps others out.",
			"没有任何故障，一个已经不用锁的客户端却挡着其他人。")},
	{leftRenewed, Defect, harmful,
		func(h *hearing) bool { return h.left != nil && h.left.renewed() },
		i18n.New("A client is done with the lock, but its lease goes on being renewed.",
			"客户端已经不用锁了，它的租约却还在被续期。")},
	{leftForever, Defect, harmful,
		func(h *hearing) bool { return h.left != nil && h.left.permanent() && !h.combined() },
		i18n.New("A client that is done with the lock keeps others out, and no lease ends that.",
			"一个已经不用锁的客户端挡着其他人，而且没有租约来结束这种状态。")},
	{wastedTime, Slow, costly,
		func(h *hearing) bool { return h.slow != nil },
		i18n.New("Nothing breaks, but a hand-over takes half a TTL longer than it needs to.",
			"没有出错，但交接白白多花了半个 TTL 以上。")},
	{leftToExpire, KnownLimit, costly,
		func(h *hearing) bool { return !h.broken },
		i18n.New("After a fault, a client that is done with the lock keeps others out until its lease ends.",
			"故障之后，一个已经不用锁的客户端挡着其他人，直到它的租约到期。")},
	{notGranted, Defect, harmful,
		func(h *hearing) bool { return h.Evidence.Limit == "" && h.neverGranted(h.violation(h.Invariant)) != "" },
		i18n.New("An acquire reports success, although the store has not granted the lock.",
			"存储并没有授予锁，加锁却报告成功。")},
	{notRenewed, Defect, harmful, (*hearing).losesLaterHold,
		i18n.New("The lock renews, but a hold that began after the faults runs out.",
			"这把锁会续期，但故障结束之后才开始的一次持锁却到期了。")},
	{neverTold, Defect, harmful,
		func(h *hearing) bool {
			v := h.violation(h.Invariant)
			return h.owesWarning() && h.believesOn(h.earlierBeliever(v), v.Step)
		},
		i18n.New("The lock can report a loss, but its holder still believes after the store's next answer.",
			"这把锁能够报告丢锁，可存储再次应答之后，持有者仍以为自己持锁。")},
	{toldLate, Defect, costly, (*hearing).warnsLate,
		i18n.New("The lock can report a loss, and nothing holds its process up, but the warning comes after the lease has ended.",
			"这把锁能够报告丢锁，进程也没有停顿，警告却在租约到期之后才来。")},
	{referenceHolds, Defect, harmful,
		func(h *hearing) bool { return h.Evidence.Limit == "" && h.referenceDoesBetter() },
		i18n.New("No known limit explains it, and the reference lock does better.",
			"已知的局限都解释不了，而且参考实现没有这个问题。")},
	{unfairStory, dismissed, costly,
		func(h *hearing) bool {
			return h.Evidence.Limit == "" && h.workload.can.foreign && !h.subject.isScenario()
		},
		i18n.New("The reference lock does no better than a real library, in a workload that the search has chosen.",
			"在搜索自己选的负载里，参考实现并不比被测的库做得更好。")},
	{noExplanation, Unexplained, harmful,
		func(h *hearing) bool { return h.Evidence.Limit == "" },
		i18n.New("No known limit explains this, and a reference lock does no better.",
			"这不属于已知的局限，参考实现也无法避免。")},
	{declaredLimit, KnownLimit, harmful,
		func(h *hearing) bool { return h.subject.declares(h.Evidence.Limit) },
		i18n.New("The lock declares the known limit that explains it.", "这把锁声明了能解释它的已知局限。")},
	{avoidableLimit, Defect, harmful,
		func(h *hearing) bool { return !h.workload.can.foreign && !h.combined() && h.referenceDoesBetter() },
		i18n.New("A known limit would explain it, but the reference lock avoids that limit.",
			"已知的局限可以解释它，但参考实现避开了这个局限。")},
	{knownLimit, KnownLimit, harmful,
		func(*hearing) bool { return true },
		i18n.New("A known limit explains it.", "已知的局限可以解释它。")},
}

// rule returns the zero value for a panic or a stuck run, which need no rule.
func (r Reason) rule() rule {
	for _, candidate := range rules {
		if candidate.reason == r {
			return candidate
		}
	}
	return rule{}
}

// losesLaterHold reports whether faults that are over have cost a client the renewals of its next hold.
func (h *hearing) losesLaterHold() bool {
	if h.Invariant != "mutual-exclusion" || h.calm() == 0 {
		return false
	}
	v := h.violation(h.Invariant)
	return h.undisturbed(v) && h.storeEnded(h.earlierBeliever(v), v.Step)
}

// owesWarning reports whether one fault has cost a holder a lock that can report losses.
func (h *hearing) owesWarning() bool {
	lost := h.Invariant == "mutual-exclusion" && h.Evidence.Limit != ""
	return lost && h.workload.can.tellsLoss && len(h.Story.Deviations) == 1
}

// warnsLate reports whether a holder's own clock could have warned it: it is only cut off, or there
// is no fault and its warning is later than a timer's imprecision can explain.
func (h *hearing) warnsLate() bool {
	if h.Invariant != "mutual-exclusion" || h.Evidence.Limit != Unnoticed {
		return false
	}
	if hasFault(h.Story) {
		return h.workload.can.tellsLoss && h.workload.onlyCutsOff(h.Story)
	}
	v := h.violation(h.Invariant)
	holder := h.earlierBeliever(v)
	end := firstEvent(h.Trace, func(e *trace.Event) bool { return e.Step > v.Step && endsBelief(e, holder) })
	warned := end != nil && end.State == "" && h.latestCall(holder, end.Step) == Hold
	return warned && time.Duration(end.At-v.At) > scaleOf(h.Story.Base).ttl/2
}
