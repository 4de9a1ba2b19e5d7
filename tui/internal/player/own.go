package player

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

var (
	textNotOwn    = i18n.New("only your own variants have changes", "只有自建方案才有改动")
	textUndone    = i18n.New("Undone; w, then enter, repeats it: %s", "已撤销，按 w 再按 enter 可重做：%s")
	textName      = i18n.New("name: ", "名称：")
	textNameTaken = i18n.New("this name is taken", "这个名称已被使用")
	textSaved     = i18n.New("Saved as a scenario file", "已保存为场景文件")
	textNotSaved  = i18n.New("The file could not be saved", "文件未能保存")
)

// edits remembers how the user's variants came about.
type edits struct {
	parents map[runID]catalog.Setup // the run from which each was made
	undone  *progress.Own           // the variant that was undone last
}

// ownVariants returns the user's variants of the lesson, without those whose origin is gone.
func (p *Player) ownVariants() []progress.Own {
	return slices.DeleteFunc(slices.Clone(p.app.Progress.Lesson(p.lesson.ID).Own), func(o progress.Own) bool {
		_, based := catalog.FindVariant(p.lesson, o.Base)
		_, _, ofDuel := catalog.ParseRunName(o.Base)
		based = based || ofDuel && (p.link != nil || p.duelRunOf(o.Base) != nil) // a link comes before the material
		_, shadowed := catalog.FindVariant(p.lesson, o.Name)
		return !based || shadowed || len(o.If)+len(o.Set) == 0
	})
}

func (p *Player) ownSetup(o progress.Own) catalog.Setup {
	return catalog.Setup{Lesson: p.lesson.ID, Variant: o.Base, Change: catalog.Change{If: o.If, Set: o.Set}}
}

func ownOf(name string, s catalog.Setup) progress.Own {
	return progress.Own{Name: name, Base: s.Variant, If: s.Change.If, Set: s.Change.Set}
}

// setupOf returns the run of a variant, the lesson's or the user's.
func (p *Player) setupOf(variant string) catalog.Setup {
	for _, o := range p.ownVariants() {
		if o.Name == variant {
			return p.ownSetup(o)
		}
	}
	return catalog.Setup{Lesson: p.lesson.ID, Variant: variant}
}

// nameOf returns the variant that has a run, if there is one.
func (p *Player) nameOf(s catalog.Setup) (string, bool) {
	for _, o := range p.ownVariants() {
		if idOf(p.ownSetup(o)) == idOf(s) {
			return o.Name, true
		}
	}
	return s.Variant, s.Change.IsZero()
}

// keep returns the name of a run's variant, and creates the variant if it is new.
func (p *Player) keep(run *loaded) string {
	name, ok := p.nameOf(run.setup)
	if !ok {
		name = p.freeName(p.words(run.trial.Name))
		p.app.Progress.PutOwn(p.lesson.ID, ownOf(name, run.setup))
	}
	return name
}

// freeName adds a number to a name that is taken.
func (p *Player) freeName(name string) string {
	free, all := name, p.variants()
	for n := 2; slices.Contains(all, free); n++ {
		free = fmt.Sprintf("%s (%d)", name, n)
	}
	return free
}

func (p *Player) needsOwn() i18n.Text {
	return screen.ReasonIf(p.setupOf(p.variant).Change.IsZero(), textNotOwn)
}

// parent returns the run before the last change. For a variant of an earlier session, that
// is its last fault, or else its last parameter.
func (p *Player) parent(s catalog.Setup) catalog.Setup {
	if parent, ok := p.edits.parents[idOf(s)]; ok {
		return parent
	}
	if c := &s.Change; len(c.If) > 0 {
		c.If = c.If[:len(c.If)-1]
	} else if len(c.Set) > 0 {
		c.Set = c.Set[:len(c.Set)-1]
	}
	return s
}

// undo takes back the last change of an own variant.
func (p *Player) undo() {
	own := ownOf(p.variant, p.setupOf(p.variant))
	p.discard(func() {
		p.edits.undone = &own
		p.notify(textUndone, own.Name)
	})
}

// discard replaces the own variant on the screen by its parent, and then calls then. A
// variant that no longer runs gives way to its origin.
func (p *Player) discard(then func()) {
	name, parent := p.variant, p.parent(p.setupOf(p.variant))
	if p.run == nil {
		parent.Change = catalog.Change{}
	}
	p.try(parent, func() {
		p.app.Progress.RemoveOwn(p.lesson.ID, name)
		p.loadBeside()
		then()
	})
}

func (p *Player) beginRename() {
	p.closeDialog()
	p.naming = screen.Prompt{Active: true, Label: p.tr(textName)}
	p.naming.SetValue(p.variant)
}

func (p *Player) typedName() (name string, taken bool) {
	name = strings.TrimSpace(p.naming.Value())
	return name, name != p.variant && slices.Contains(p.variants(), name)
}

func (p *Player) typeName(msg tea.KeyMsg) {
	switch name, taken := p.typedName(); {
	case msg.Type == tea.KeyEsc:
		p.naming.Active = false
	case msg.Type != tea.KeyEnter:
		p.naming.Edit(msg)
	case !taken:
		p.naming.Active = false
		p.rename(name)
	}
}

func (p *Player) rename(name string) {
	if name == "" || name == p.variant {
		return
	}
	p.app.Progress.RenameOwn(p.lesson.ID, p.variant, name)
	if p.want == p.variant {
		p.want = name
	}
	p.variant = name
}

// translateName puts an own variant's name into the user's language, unless the user chose it.
func (p *Player) translateName() {
	if p.run == nil || p.run.trial == nil {
		return
	}
	names := p.run.trial.Name
	if name := p.words(names); slices.Contains(slices.Collect(maps.Values(names)), p.variant) && p.freeName(name) == name {
		p.rename(name)
	}
}

// save writes the own variant into the working directory.
func (p *Player) save() {
	p.closeDialog()
	lab, setup, name := p.app.Library.Lab, p.run.setup, p.variant
	p.start(slotSave, func(ctx context.Context) func() {
		path, err := lab.Save(ctx, setup, ".", name)
		if err != nil {
			return func() { p.showError(textNotSaved, err) }
		}
		return func() { p.showText(textSaved, looks.Good, path) }
	})
}
