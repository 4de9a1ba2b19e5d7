package library

import (
	"context"
	"slices"
	"sync"

	"github.com/lockstep-sim/lockstep/internal/analysis/attacks"
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// boardRows says how the board shows an attack. It leaves out those that every version passes.
var boardRows = map[string]struct {
	ending     string // see [catalog.Focus]
	harm, pass i18n.Text
}{
	"crash": {
		"wait:B",
		i18n.New("A's key has no TTL, so B never gets the lock.", "A 的 key 没有 TTL，B 永远拿不到锁。"),
		i18n.New("A's key expires, and B gets the lock. B still has to wait out the TTL.",
			"A 的 key 过期后，B 拿到了锁。只是 B 得等满 TTL。"),
	},
	"release": {
		"lock:B",
		i18n.New("A's DEL removes B's lock, and C gets in while B works.", "A 的 DEL 误删了 B 的锁，B 还没做完，C 就进来了。"),
		i18n.New("B keeps its lock, and C is refused. The frozen A still lost its lease, but its work was done.",
			"B 的锁还在，C 加锁失败。A 的锁仍然在停顿期间过期了，好在业务已经做完。"),
	},
	"work": {
		"workers",
		i18n.New("A's key expires, and B starts while A still works.", "A 的 key 过期了，A 还没做完，B 就进来了。"),
		i18n.New("The watchdog renews A's key, so B waits until A is done.", "看门狗不断给 A 续期，B 等到 A 做完才拿到锁。"),
	},
	"write": {
		"data",
		i18n.New("Without a token, A's old price replaces B's.", "没有 token，A 的旧价格覆盖了 B 写的价格。"),
		i18n.New("A's old token is refused, so B's price stays. But two are still at work: B got in before A was done.",
			"A 的旧 token 被拒绝，B 写的价格保住了。但 A 的业务做到一半时，B 仍然进了临界区。"),
	},
}

// boardCell is an attack on a version of the course's lock. It runs when its result is first needed.
type boardCell struct {
	id     string
	row    attacks.Row
	lock   attacks.Lock
	result func() (attacks.Cell, error)
}

var boardCells = sync.OnceValue(func() (all []*boardCell) {
	for _, row := range attacks.Rows {
		if _, shown := boardRows[row.Name]; !shown {
			continue
		}
		for _, lock := range attacks.Versions {
			result := sync.OnceValues(func() (attacks.Cell, error) { return row.Run(context.Background(), lock) })
			all = append(all, &boardCell{catalog.BoardPrefix + row.Name + "-" + lock.Name, row, lock, result})
		}
	}
	return all
})

// BoardIDs returns the IDs of the board's runs, without running them.
func BoardIDs() []string { return slicex.Map(boardCells(), func(c *boardCell) string { return c.id }) }

func findCell(id string) *boardCell {
	return slicex.Find(boardCells(), func(c *boardCell) bool { return c.id == id })
}

// Board implements [catalog.Extras].
func (*Library) Board() (catalog.Board, error) {
	b := catalog.Board{Versions: slicex.Map(attacks.Versions, func(l attacks.Lock) i18n.Text { return l.Title })}
	for cells := range slices.Chunk(boardCells(), len(b.Versions)) {
		row := catalog.BoardRow{Title: cells[0].row.Title}
		for _, c := range cells {
			result, err := c.result()
			if err != nil {
				return catalog.Board{}, err
			}
			row.Cells = append(row.Cells, catalog.BoardCell{ID: c.id, Passed: result.Passed, Text: c.text()})
		}
		b.Rows = append(b.Rows, row)
	}
	return b, nil
}

func (c *boardCell) text() i18n.Text {
	if result, _ := c.result(); result.Passed {
		return boardRows[c.row.Name].pass
	}
	return i18n.Sprintf("%s See lesson %d.", "%s改法见第 %d 课。", boardRows[c.row.Name].harm, c.row.Lesson)
}

// scenario returns the cell's run as a scenario of its own, so that it can be changed like any other.
func (c *boardCell) scenario() (*script.Scenario, error) {
	result, err := c.result()
	if err != nil {
		return nil, err
	}
	settings, shown := result.Run.Settings, *result.Run.Scenario
	settings.Scenario, shown.Title = &shown, c.row.Title.En+": "+c.lock.Title.En
	if boardRows[c.row.Name].ending != "data" { // its run has no data to check
		shown.Expects = nil
		shown.Checks = slicex.Filter(shown.Checks, func(w script.Word) bool { return w.Text != "no-stale-write" })
	}
	src, err := settings.File(context.Background())
	if err != nil {
		return nil, err
	}
	sc, err := script.Parse(c.id, src)
	if err == nil {
		sc.ID = c.id
	}
	return sc, err
}

func (c *boardCell) entry(lang i18n.Lang) catalog.Lesson {
	result, _ := c.result() // opening the run reports the error
	v := catalog.Variant{Name: c.row.Name, Label: c.lock.Title.In(lang), Verdict: catalog.GoesWrong}
	if result.Passed {
		v.Verdict = catalog.StaysRight
	}
	return catalog.Lesson{
		ID: c.id, Title: c.row.Title.In(lang), Summary: result.Attack.In(lang), Variants: []catalog.Variant{v},
		Question: i18n.New("How does the version “%s” cope?", "“%s”这一代锁扛得住吗？").Format(lang, v.Label),
	}
}
