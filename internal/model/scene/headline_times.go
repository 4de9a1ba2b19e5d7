package scene

import (
	"slices"
	"strconv"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// The simulator's tables for the actions "like" and "enter".
const (
	likesTable  = "likes"
	ledgerTable = "ledger"
)

var likesAsk = i18n.New("How often is the like stored?", "这个赞存了几次？")

var runsAsk = i18n.New("How often is the job done?", "任务执行了几次？")

// copies returns how often the most frequent row of a table is stored, and the step at which
// it got there. A row that counts its likes stands for that many.
func (h *history) copies(table string, step int) (most, since int) {
	values, counts := map[string]string{}, map[string]int{} // by key, and by value
	for _, c := range changesUpTo(h.rows[table], step) {
		counts[values[c.Key]]--
		if values[c.Key] = c.Value; c.Deleted {
			continue
		}
		counts[c.Value]++
		n := counts[c.Value]
		if args := c.Fact.Args(); c.Fact.ID() == "likes" && len(args) > 0 {
			n, _ = strconv.Atoi(args[0].String())
		}
		if n > most {
			most, since = n, c.step
		}
	}
	return most, since
}

// jobRuns counts the entries that a job has made, or else its starts that no crash cuts short.
func (h *history) jobRuns(step int) (n, since int) {
	if h.first("enter") != nil {
		return h.copies(ledgerTable, step)
	}
	for _, d := range h.actions {
		// It starts with the grant.
		works := d.Verb == "work" && d.outcome != "skipped" && !d.cutBy(step)
		if works && d.from <= step+1 && h.At(d.from) <= h.At(step) {
			n, since = n+1, d.from
		}
	}
	return n, since
}

func likesHeadline(m moment) Headline {
	n, _ := m.past.copies(likesTable, m.world.Step)
	h := onceHeadline(m, n, likesAsk, i18n.New("likes stored", "已存的赞"), i18n.New("likes", "赞"))
	if uncommitted := m.uncommitted.At(m.step); len(uncommitted) > 0 && n <= 1 {
		h.Sides[1].Note = clipf("inserted, not committed: %s", "已插入，未提交：%s", both(uncommitted))
		if n == 1 {
			h.Sign, h.Tone, h.Sides[0].Tone = SignUnsettled, ToneQuiet, ToneTruth
		}
	}
	return h
}

func runsHeadline(m moment) Headline {
	n, _ := m.past.jobRuns(m.world.Step)
	return onceHeadline(m, n, runsAsk, i18n.New("runs of the job", "任务执行次数"), i18n.New("runs", "次数"))
}

// onceHeadline counts something that should happen exactly once.
func onceHeadline(m moment, n int, ask, label, brief i18n.Text) Headline {
	h := Headline{Ask: ask, Sides: []Side{
		{Tone: ToneTruth, Label: label, Brief: brief, Value: number(n)},
		{Tone: ToneBelief, Label: i18n.New("wanted", "应为"), Value: number(1)},
	}}
	h.Sign, h.Tone = compared(n, 1)
	if n == 0 && len(m.past.broken(0, m.world.Step, "no-skipped-job")) > 0 {
		h.Tone, h.Sides[1].Note = ToneWrong, damage("no-skipped-job")
	}
	if h.Tone != ToneQuiet {
		h.Sides[0].Tone = h.Tone
	}
	if h.Tone != ToneWrong {
		h.Sides[1].Note = repetitionNote(m)
	}
	return h
}

// repetitionNote names the client whose repetition was stopped, or else the holders.
func repetitionNote(m moment) i18n.Text {
	if writes := m.past.writesUpTo(m.world.Step); len(writes) > 0 && !writes[len(writes)-1].Accepted {
		return clipf("%s's write is rejected", "%s 的写入被拒绝", writes[len(writes)-1].client)
	}
	for _, d := range slices.Backward(m.past.actions) {
		if d.outcome == "already" && d.endedBy(m.world.Step) {
			return clipf("%s finds it done", "%s 发现已经做过", d.client)
		}
	}
	switch holders := acting(m); len(holders) {
	case 0:
		return i18n.Text{}
	case 1:
		return clipf("%s acts as holder", "%s 按持有者行事", holders[0])
	default:
		return clipf("%s act as holders", "%s 都按持有者行事", both(holders))
	}
}
