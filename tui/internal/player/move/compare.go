package move

import (
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/player/runs"
)

// ToggleCompare shows another variant beside the cursor's, or removes it.
func (m *Mover) ToggleCompare() {
	on := !m.cursor.Comparing()
	m.display.ClosePane()
	m.UncoverRun()
	if on {
		m.cursor.Compare()
	}
	m.LoadBeside()
}

// UncoverRun removes whatever covers the figure or the diagram, and reports whether anything did.
func (m *Mover) UncoverRun() bool {
	covered := m.display.Uncover() || m.cursor.Comparing()
	m.cursor.StopComparing()
	m.LoadBeside()
	return covered
}

// LoadBeside brings the other half of a comparison up to date.
func (m *Mover) LoadBeside() {
	m.jobs.Cancel(runs.SlotBeside)
	m.display.SetBeside("", nil)
	if len(m.variants.Names()) < 2 {
		m.cursor.StopComparing()
	}
	if !m.cursor.Comparing() {
		return
	}
	other := m.counterpart()
	m.Fetch(runs.SlotBeside, m.variants.SetupOf(other), func(run *runs.Run, err error) {
		if err != nil {
			m.cursor.StopComparing()
			m.display.ShowError(textVariantFails.With(other), err)
			return
		}
		m.display.SetBeside(other, run)
		m.noteBug()
	})
}

// counterpart returns the variant to compare with: an own variant's origin, or else the
// [scene.Counterpart] on the route, or else the next variant.
func (m *Mover) counterpart() string {
	if m.cursor.Changed() {
		return m.cursor.Run().Setup.Variant
	}
	if r := m.cursor.DuelRun(); r != nil {
		s, _ := m.cursor.Here()
		return m.duel.Counterpart(s, r)
	}
	names := m.variants.Main()
	if !slices.Contains(names, m.cursor.Variant()) {
		names = append(names, m.cursor.Variant())
	}
	all := make([]scene.Variant, len(names))
	for i, name := range names {
		listed, _ := catalog.FindVariant(m.variants.Lesson(), name)
		all[i] = scene.Variant{Variant: listed, Run: &scene.Run{}}
		if run := m.variants.Known(name); run != nil && run.Scene != nil {
			all[i].Run = run.Scene
		}
	}
	if i := scene.Counterpart(all, slices.Index(names, m.cursor.Variant())); i != scene.None {
		return names[i]
	}
	names = m.variants.Names()
	return names[(slices.Index(names, m.cursor.Variant())+1)%len(names)]
}
