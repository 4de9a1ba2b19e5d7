package planner

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/attacks"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/tasks"
)

// The tasks and the puzzles that the seed draws. Each puzzle's code already has the obvious defence.
var (
	hardTasks = []topic{
		{kind: taskTopic, name: "reply"},
		{kind: taskTopic, name: "pause"},
		{kind: taskTopic, name: "token"},
		{kind: taskTopic, name: "queue"},
	}
	hardPuzzles = []topic{
		{kind: puzzleTopic, name: "fencing/01-stale-write", names: []string{"b"}},
		{kind: puzzleTopic, name: "etcd/05-revision-as-token", names: []string{"a"}},
		{kind: puzzleTopic, name: "why/03-lock-and-transaction"},
	}
)

// insight is something that a candidate must see to solve a part, or learns from its results and follow-ups.
type insight int

const (
	mutexIsLocal insight = iota
	expiryWithTheKey
	checksGetOld // between a check and the act that relies on it
	countFromRequest
	renewal
	dataRefusesTheWrite // by a token or a version
	copyComesLater      // than the store's OK
	waitersLeave
	commitBeforeUnlock
	lockEndsWithConnection
	workMustStop
	holderNeedsConnection
	idempotency
)

// insights has those of every part that a built-in interview can have, and of every task, puzzle and case.
// Two parts with one in common give each other away.
var insights = map[string][]insight{
	"release":  {checksGetOld},
	"failover": {copyComesLater},
	"reply":    {countFromRequest},
	"pause":    {countFromRequest, renewal, checksGetOld},
	"token":    {dataRefusesTheWrite},
	"queue":    {waitersLeave},

	"why/01-local-mutex":            {mutexIsLocal},
	"why/03-lock-and-transaction":   {commitBeforeUnlock},
	"redis/01-setnx-expire-crash":   {expiryWithTheKey},
	"redis/02-del-mis-delete":       {checksGetOld},
	"redis/05-watchdog":             {renewal},
	"redis/09-failover":             {copyComesLater, dataRefusesTheWrite},
	"fencing/01-stale-write":        {checksGetOld, dataRefusesTheWrite},
	"etcd/05-revision-as-token":     {dataRefusesTheWrite},
	"zookeeper/04-middle-leaves":    {waitersLeave},
	"database/04-for-update":        {lockEndsWithConnection},
	"consul/02-session-invalidated": {workMustStop},

	"successor": {lockEndsWithConnection},
	"reports":   {holderNeedsConnection},
	"leader":    {copyComesLater},

	"q-mutex":   {mutexIsLocal},
	"q-payment": {idempotency},
}

// alike reports whether one of two parts gives the other away.
func alike(a, b string) bool {
	return slices.ContainsFunc(insights[a], func(i insight) bool { return slices.Contains(insights[b], i) })
}

// teaches reports whether one of the items has an insight.
func teaches(items []item, i insight) bool {
	return slices.ContainsFunc(items, func(it item) bool { return slices.Contains(insights[it.topic.name], i) })
}

// finaleCases returns the rows of the finale in which somebody chooses a lock.
func finaleCases() []attacks.FinaleRow {
	return slicex.Filter(attacks.FinaleRows(), func(r attacks.FinaleRow) bool { return r.Case })
}

func dependsOnSeed(it item) bool {
	t := it.topic
	return t.kind == taskTopic || t.kind == scenarioTopic || t.kind != plainTopic && t.name == ""
}

// withDrawn returns a copy of the items in which each task, puzzle and case has a name.
func withDrawn(items []item, seed uint64) []item {
	items = slices.Clone(items)
	// The kind that is drawn first leaves the other little choice, so the seed also decides that order.
	pools, names := [][]topic{hardPuzzles, hardTasks}, []string{"puzzle", "task"}
	for _, i := range tasks.Lot(seed, "order").Perm(len(pools)) {
		draw(items, pools[i], tasks.Lot(seed, names[i]).Perm(len(pools[i])))
	}
	cases := slicex.Map(finaleCases(), func(r attacks.FinaleRow) topic { return topic{kind: caseTopic, name: r.Name} })
	draw(items, cases, tasks.Lot(seed, "case").Perm(len(cases)))
	return items
}

// draw names the items of a pool's kind that have no name. Each gets the topic that repeats the plan least,
// and among those the first in an order.
func draw(items []item, pool []topic, order []int) {
	shuffled := slicex.Map(order, func(i int) topic { return pool[i] })
	for i := range items {
		if t := &items[i].topic; t.kind == pool[0].kind && t.name == "" {
			*t = slices.MinFunc(shuffled, func(a, b topic) int { return repetition(items, a) - repetition(items, b) })
		}
	}
}

// repetition says how much a topic would repeat the items. The topic itself weighs more than all that are alike.
func repetition(items []item, t topic) (weight int) {
	for _, it := range items {
		switch name := it.topic.name; {
		case name == t.name:
			weight += MaxParts
		case alike(name, t.name):
			weight++
		}
	}
	return weight
}
