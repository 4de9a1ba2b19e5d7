package library

import (
	"context"
	"slices"
	"sync"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/course/attacks"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// boardCell is an attack on a version of the course's lock. It runs when its result is first needed.
type boardCell struct {
	id     string
	row    attacks.Row
	lock   attacks.Lock
	result func() (attacks.Cell, error)
}

var boardCells = sync.OnceValue(func() (all []*boardCell) {
	for _, row := range slices.Concat(attacks.Rows, []attacks.Row{attacks.Failover}) {
		if row.Board == nil {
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

// Board implements [catalog.Builtin].
func (*Library) Board() (catalog.Board, error) {
	b := catalog.Board{Versions: slicex.Map(attacks.Versions, func(l attacks.Lock) i18n.Text { return l.Title })}
	for cells := range slices.Chunk(boardCells(), len(b.Versions)) {
		row := catalog.BoardRow{Title: cells[0].row.Title}
		for _, c := range cells {
			result, err := c.result()
			if err != nil {
				return catalog.Board{}, err
			}
			cell := catalog.BoardCell{ID: c.id, Passed: result.Passed, Name: c.name(), Text: c.text()}
			row.Cells = append(row.Cells, cell)
		}
		b.Rows = append(b.Rows, row)
	}
	return b, nil
}

func (c *boardCell) name() i18n.Text {
	verdict := i18n.New("fails", "扛不住")
	if result, _ := c.result(); result.Passed {
		verdict = i18n.New("passes", "扛得住")
	}
	return i18n.Sprintf("%s: the version “%s” %s", "%s：“%s”这一代锁%s", c.row.Title, c.lock.Title, verdict)
}

func (c *boardCell) text() i18n.Text {
	if result, _ := c.result(); result.Passed {
		return c.row.Board.Pass
	}
	harm := c.row.Board.Harm
	if c.lock.HasToken() {
		harm = c.row.Board.HarmWithToken
	}
	return i18n.Sprintf("%s See lesson %d.", "%s改法见第 %d 课。", harm, c.row.Lesson)
}

// scenario returns the cell's run as a scenario of its own, so that it can be changed like any other.
func (c *boardCell) scenario() (*script.Scenario, error) {
	result, err := c.result()
	if err != nil {
		return nil, err
	}
	settings, shown := result.Run.Settings, *result.Run.Scenario
	settings.Scenario, shown.Title = &shown, c.row.Title.En+": "+c.lock.Title.En
	if c.row.Board.Ending != "data" { // its run has no data to check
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

// Unlisted implements [catalog.Builtin] for the runs of the board.
func (*Library) Unlisted(id string, lang i18n.Lang) (catalog.Lesson, bool) {
	c := findCell(id)
	if c == nil {
		return catalog.Lesson{}, false
	}
	result, _ := c.result() // opening the run reports the error
	v := catalog.Variant{Name: c.row.Name, Label: c.lock.Title.In(lang), Verdict: catalog.GoesWrong}
	if result.Passed {
		v.Verdict = catalog.StaysRight
	}
	return catalog.Lesson{
		ID: c.id, Title: c.row.Title.In(lang), Summary: result.Attack.In(lang), Variants: []catalog.Variant{v},
		Question: i18n.New("How does the version “%s” cope?", "“%s”这一代锁扛得住吗？").Format(lang, v.Label),
	}, true
}
