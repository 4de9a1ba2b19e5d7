package scene

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// topic says what a run is about, and thus which details its picture includes.
type topic struct {
	kind      string   // a key of kinds
	client    string   // the client that the headline asks about; may be empty
	resource  string   // the one that the run is about; may be empty
	database  string   // see [timeline.Timeline.Database]
	rule      string   // the first of [history.ownRules], or ""
	permits   int      // of a semaphore, or 0
	lesson    bool     // its author has chosen what to narrate
	ownNames  bool     // neither a lesson nor the board has named the resources
	waking    bool     // the run checks how waiters are woken
	lockIsRow bool     // in a run about likes, the lock is a row in their database
	questions []int    // the steps of the trace that a reader is asked to predict
	used      []string // see [catalog.Recording.Used]
}

func topicOf(rec *catalog.Recording, past *history) topic {
	t := topic{permits: rec.Focus.Permits, lesson: rec.Focus.Headline != "", resource: past.mainResource()}
	t.database, t.used = past.Database, rec.Used
	if rules := past.ownRules(); len(rules) > 0 {
		t.rule = rules[0]
	}
	t.kind, t.client, _ = strings.Cut(headlineKind(rec.Focus, past, t), ":")
	t.ownNames = !t.lesson && rec.Focus.Ending == ""
	t.lockIsRow = t.kind == "likes" && lockIsRow(past.Timeline)
	t.waking = slices.Contains(past.Header.Checks, "no-herd") ||
		slices.Contains(past.Header.Checks, "no-forgotten-waiter")
	for _, q := range catalog.TextIn(rec, i18n.English).Predictions {
		t.questions = append(t.questions, q.Event)
	}
	return t
}

// isLease reports whether the run is about who has the lock, so that the time left always matters.
func (t topic) isLease() bool { return t.kind == "holders" || t.kind == "tokens" }

// fewChecks is the number of rules up to which each one tells what a run is about.
const fewChecks = 6

// headlineKind returns the lesson's kind of headline, or else the one that fits what the run checks
// and what its clients do to the resource.
func headlineKind(focus catalog.Focus, h *history, t topic) string {
	checks, resource := h.Header.Checks, t.resource
	checked := func(rule string) bool { return slices.Contains(checks, rule) }
	about := func(rule string) bool {
		return checked(rule) && (len(checks) <= fewChecks || h.breaks(rule))
	}
	taken := h.isTakenFrom(resource)
	switch {
	case focus.Headline != "":
		return focus.Headline
	case !h.breaks(t.rule) && h.endsStuck():
		return "stuck"
	case t.rule != "" && (h.breaks(t.rule) || len(h.violations) == 0):
		return "rule"
	case focus.Permits > 1:
		return "permits"
	case taken && h.breaks("no-lost-update") && !h.breaks("no-oversell"):
		return "sum"
	case taken && (checked("no-oversell") || checked("no-lost-sale")) && !about("no-long-wait"):
		return "left"
	case checked("no-lost-update") && h.isAddedTo(resource):
		return "sum"
	case checked("no-duplicates") && h.first(verbs.Like, verbs.LockAndLike) != nil:
		return "likes"
	case checked("no-duplicates") && h.first(verbs.Enter) != nil && !h.breaks("no-skipped-job"):
		return "entries"
	case about("no-skipped-job"):
		return "runs"
	case about("no-herd") && len(h.wakes) > 0:
		return "woken"
	case about("no-deadlock"):
		return "circle"
	case about("fifo"):
		return "order"
	case (about("no-long-wait") || about("no-forgotten-waiter")) && !h.breaks("mutual-exclusion", "no-stale-write"):
		return "wait"
	case checked("no-stale-write") && slices.ContainsFunc(h.writes, func(w write) bool { return w.checked }):
		return "tokens"
	case h.breaks("no-oversell") && !h.breaks("mutual-exclusion"): // the lock is not to blame
		return "left"
	}
	return "holders"
}
