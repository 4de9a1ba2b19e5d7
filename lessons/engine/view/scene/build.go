package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
)

// OfRecording returns the picture of a run; tl must be the timeline of the recording's trace. Its
// stops, violations and questions, and the trace steps in keep, are never folded into a crowd.
// The error wraps [ErrTooLarge] beyond [MaxSteps].
func OfRecording(rec *catalog.Recording, tl *timeline.Timeline, keep ...int) (*Run, error) {
	keep = slices.Clone(keep)
	for _, p := range catalog.TextIn(rec, i18n.English).Predictions {
		keep = append(keep, p.Event-1, p.Event)
	}
	past := newHistory(tl)
	about := topicOf(rec, past)
	x, err := newIndex(tl, about, keep)
	if err != nil {
		return nil, err
	}
	flights, renewals := flightsOf(x), renewalsOf(x)

	r := &Run{
		Home:      x.home,
		Primary:   primaryOf(x),
		Steps:     stepsOf(x, about, flights),
		Stops:     stopsOf(x, rec),
		Questions: questionsOf(x, rec),
		Rules:     rulesOf(rec),
		Waits:     waitsOf(x, past),
		Crowd:     crowdOf(x),
		Rows:      rowsOf(x, about, rec.Focus.Rows),
		Paths:     pathsOf(x, flights),
		Ghosts:    ghostsOf(x),
		Watches:   watchesOf(x),
		Proposals: proposalsOf(x),
		Outages:   outagesOf(x),
		Tenure:    x.clients.tenure,
		Subject:   tl.Subject,
		OwnSQL:    tl.Database != "",
		Requests:  int(tl.Counts(tl.Len()).Requests),
		Changed:   tl.Changed,
		Axis:      rec.Focus.Axis,
		history:   past,
		topic:     about,
		lanes:     x.laneSet,
	}
	if !rec.Focus.Stopped {
		r.Gauges = gaugesOf(x, rec.Focus.Axis != nil && about.isLease())
	}
	r.Violations, r.Broken = violationsOf(x)
	r.Keys, r.Contents = contentsOf(x)

	sql := transactionsOf(x, about)
	lines := linesOf(x, past.delays, about.lockIsRow)
	wouldCross := lines.wouldCross(x)
	var locks []Row
	if wouldCross {
		locks = lockRows(x)
	} else {
		r.Lines = lines.all
	}
	r.Lanes = lanesOf(x, rec, renewals)
	r.Occurrences = slices.Concat(
		waitOccurrences(x, r.Waits),
		requestOccurrences(x, about, past, r.Rows),
		renewalOccurrences(x, renewals),
		faultOccurrences(x, r.Lanes),
		expiryOccurrences(x, r.Gauges),
		wakeOccurrences(x, about),
		refusalOccurrences(x, about, past),
		beliefOccurrences(x, past, r.Lanes),
		mistakeOccurrences(r.Lanes, r.Lasts),
		leaseOccurrences(x, r.Gauges),
		turnOccurrences(x, r.Lanes),
		workOccurrences(x, r),
		costOccurrences(x, about, past),
	)
	r.Occurrences = mergeOccurrences(x, withStory(x, about, r))
	labelRenewals(x, r.Occurrences, rec.Focus.Stopped)
	for i := range r.Lanes {
		lane := &r.Lanes[i]
		if wouldCross {
			lane.Owns = ownsOf(x, lines, i)
		} else {
			lane.Holds = holdsOf(x, lines, i)
		}
		if rec.Focus.Stopped {
			lane.Until = nil
		}
		lane.Transaction = sql.open[i]
		lane.Tags = sql.tags[i]
	}
	rules := ruleRows(x, past)
	r.addRowLanes(slices.Concat(tokenRows(x), waitingRows(x, about), rules[:min(len(rules), maxRules)]), append(locks, gapRows(x)...))

	r.addHeadlines(x, evidence{past, about, renewals, sql.uncommitted, r})
	return r, nil
}
