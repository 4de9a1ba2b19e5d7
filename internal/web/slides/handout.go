package slides

import (
	"html/template"
	"slices"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/web/picture"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/listing"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// takeaway is a lesson on the handout.
type takeaway struct {
	Title, Command string
	Remember       string // Markdown
	Run            string // Markdown that describes the variant of Outcome
	Ending         scene.Ending
	Outcome        scene.Outcome // the wrong one, if there is one
	Figure         template.HTML // of Outcome; empty if the ending has a table
	Lockless       bool          // Figure has no lock, so it needs no key
	Library        string
	Result         string             // Markdown: what a duel's attack does; it replaces the Ending
	Patch          []catalog.CodeLine // the right one of a duel
	Java, Further  []listing.Panel    // the mistake and the cure, and the templates; nil unless the plan shows the Java
}

// handout holds the lessons, and the plan's own slides that follow the last of them.
type handout struct {
	Lessons []takeaway
	Slides  []agenda.Part
}

// NeedsKey reports whether the handout needs the key to the pictures.
func (h *handout) NeedsKey() bool {
	return slices.ContainsFunc(h.Lessons, func(item takeaway) bool { return item.Figure != "" && !item.Lockless })
}

// handout returns nil if there is nothing to take away.
func (t *training) handout() *handout {
	first := len(t.Parts)
	for first > 0 && t.Parts[first-1].Kind != agenda.Lesson {
		first--
	}
	h := &handout{Lessons: t.takeaways()}
	h.Slides = slicex.Filter(t.Parts[first:], func(p agenda.Part) bool { return p.Kind == agenda.Talk && p.Text != "" })
	if len(h.Lessons)+len(h.Slides) == 0 {
		return nil
	}
	return h
}

func (t *training) takeaways() (all []takeaway) {
	for _, p := range t.parts {
		if p.Puzzle != nil && p.Puzzle.Command != "" { // no lesson has it for later
			all = append(all, t.ownPuzzle(&p))
			continue
		}
		if p.Kind != agenda.Lesson {
			continue
		}
		ending, runs := p.ending()
		shown := max(slices.IndexFunc(ending.Outcomes, func(o scene.Outcome) bool { return o.Answer.Tone == scene.ToneWrong }), 0)
		item := takeaway{
			Title:    p.Title,
			Command:  p.runs[0].command(p.Lesson, ""),
			Remember: p.remember(),
			Ending:   ending,
			Outcome:  ending.Outcomes[shown],
		}
		if java := p.Lesson.Java; p.Java {
			panels := listing.Panels(java, t.Lang)
			item.Library, item.Java, item.Further = java.Library, panels[:2], panels[2:]
		}
		comparesAll := ending.Table != nil || ending.Chart != nil
		if p.Duel != nil && !comparesAll {
			item.showDuel(&p)
		} else if !comparesAll {
			r := runs[shown]
			item.Command, item.Run = r.command(p.Lesson, ""), t.say("thisRun", r.description())
			item.Figure = r.thumbnail(item.Outcome.Step, 0.26)
			if r.Steps != "" {
				item.Run, item.Remember = p.Lesson.Summary+"\n\n"+item.Run+"\n\n"+r.Cause.Text, r.Fix
			}
		}
		all = append(all, item)
	}
	return all
}

// ownPuzzle returns the takeaway of a file's or an incident's puzzle. Its win is a picture if the room has seen one.
func (t *training) ownPuzzle(p *part) takeaway {
	game := p.Puzzle
	item := takeaway{Title: game.Title, Command: game.Command, Remember: game.Fix}
	if name := game.Boards[0].Label.In(t.Lang); name != "" {
		item.Run = t.say("variant", prose.Escape(name))
	}
	win := game.Win
	if !game.Unexplained {
		win += "\n\n" + game.Why
	}
	if r := p.attack; r != nil {
		item.Title, item.Figure, win = p.Title, r.thumbnail(len(r.stills.Steps)-1, duelSize.Ahead), game.Why
		item.Lockless = inspect.First(r.Recording.Trace, changesOwner) == nil
	}
	item.Result = "**" + prose.Escape(game.Goal.In(t.Lang)) + "**\n\n" + win
	return item
}

func changesOwner(e *trace.Event) bool { return len(e.Truths)+len(e.Beliefs) > 0 }

// showDuel gives a takeaway the attack and the patch that the room has seen.
func (item *takeaway) showDuel(p *part) {
	d, r := p.Duel.Activities, p.attack
	item.Command = catalog.Command(catalog.Setup{Lesson: p.Lesson.ID}, "")
	if p.Puzzle != nil {
		item.Result = d.Puzzle.Boards[0].Verdict.In(r.lang)
	} else {
		item.Result = d.Attack().Positions[d.Attack().Answer()].Result.In(r.lang)
	}
	item.Figure = r.thumbnail(len(r.stills.Steps)-1, duelSize.Ahead)
	if right := d.RightPatch(); right >= 0 {
		item.Patch = d.Patches[right].Lines
	}
}

// thumbnail draws a run at the size of its column on A4, with labels of about 7 pt. It has no fixed height, which
// would shrink them. For ahead, see [picture.Options.Ahead].
func (r *run) thumbnail(step int, ahead float64) template.HTML {
	size := picture.Options{Width: 340, Type: 9.6, Ahead: ahead, Bare: true}
	return r.stills.Figure(step, size)
}
