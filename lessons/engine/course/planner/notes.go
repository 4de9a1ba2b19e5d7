package planner

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/lessonid"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
)

// slideName lets a note name a slide of a duel, as in ">> [vote] Count the hands."
type slideName string

const (
	firstSlide   slideName = "first" // only in a lesson's notes
	codeSlide    slideName = "code"
	attackSlide  slideName = "attack"
	resultSlide  slideName = "result"
	voteSlide    slideName = "vote"
	fixSlide     slideName = "fix"
	endingSlide  slideName = "ending"
	mistakeSlide slideName = "mistake"
	cureSlide    slideName = "cure"
	lastSlide    slideName = "last"
)

var slideNames = []slideName{
	codeSlide, attackSlide, resultSlide, voteSlide, fixSlide, endingSlide, mistakeSlide, cureSlide, lastSlide,
	"a", "b", "c", "d", "e", "f", "g", "h", "i", // the last slide of that option
}

// lessonNotes returns the Markdown of a built-in lesson's notes by slide. It is empty for most lessons outside the course.
func lessonNotes(id string, lang i18n.Lang) map[slideName]string {
	file, _, _ := manifest.Notes(id) // opening the lesson has reported any error
	notes := map[slideName]string{}
	for name, texts := range file {
		notes[slideName(name)] = paragraphs(slicex.Map(texts, func(t i18n.Text) string { return t.In(lang) })...)
	}
	return notes
}

// addLessonNotes gives a part without a duel its lesson's notes, where the plan has none.
func addLessonNotes(p *agenda.Part, lang i18n.Lang) {
	notes := lessonNotes(p.Lesson.ID, lang)
	p.Notes = cmp.Or(p.Notes, notes[firstSlide])
	if len(p.Further) == 0 {
		p.Closing = cmp.Or(p.Closing, notes[lastSlide])
		p.JavaNotes = [2]string{notes[mistakeSlide], notes[cureSlide]}
	}
}

// placeNotes moves the notes of a part with a duel to their slides, given the slides that have names.
// The lesson's notes fill the slides for which the plan has none.
func placeNotes(p *agenda.Part, named map[slideName]int, lang i18n.Lang) {
	var after []slideName // the slides that follow the duel's
	if p.Compares {
		after = append(after, endingSlide)
	}
	if p.Java {
		after = append(after, mistakeSlide, cureSlide)
	}
	for i, name := range after {
		named[name] = len(p.Duel.Slides) + i
	}
	named[firstSlide] = 0
	own := placePlanNotes(p, named, after)
	placed := slices.Clone(own)
	notes := lessonNotes(p.Lesson.ID, lang)
	for _, name := range append([]slideName{firstSlide}, slideNames...) {
		if slide, exists := named[name]; exists && own[slide] == "" {
			placed[slide] = paragraphs(placed[slide], notes[name])
		}
	}
	command := catalog.Command(catalog.Setup{Lesson: lessonid.Short(p.Lesson.ID), Variant: catalog.AttackPhase}, "")
	howTo := tryDial.Format(lang, command)
	if p.Puzzle != nil {
		howTo = boardNotes(p.Puzzle, lang)
	}
	placed[named[attackSlide]] = paragraphs(placed[named[attackSlide]], howTo)
	p.Notes, p.Further, p.Closing = placed[0], placed[1:], cmp.Or(p.Closing, notes[lastSlide])
}

// placePlanNotes returns the plan's notes for each slide of a duel and for the slides after it, and adds the
// others to the part's Closing. If its ">>" notes name no slide, they are for the attack, its result, the ending
// and the Java.
func placePlanNotes(p *agenda.Part, named map[slideName]int, after []slideName) []string {
	order := append([]slideName{attackSlide, resultSlide}, after...)
	if manifest.Of(p.Lesson.ID).Released.AttackLast {
		order = append(after, attackSlide, resultSlide)
	}
	inOrder := len(p.Further) > 0 && !hasNamedNotes(p)
	placed, at := make([]string, len(p.Duel.Slides)+len(after)), -1
	for i, note := range append([]string{p.Notes}, p.Further...) {
		name, text := cutName(note)
		if name == "" && inOrder {
			name = lastSlide
			if i < len(order) {
				name = order[i]
			}
		}
		switch slide, exists := named[name]; {
		case exists:
			at = slide
		case name == "":
			at++
		default:
			at = len(placed)
		}
		if at < len(placed) {
			placed[at] = paragraphs(placed[at], text)
		} else {
			p.Closing = paragraphs(p.Closing, text)
		}
	}
	return placed
}

// hasNamedNotes reports whether any of a part's ">>" notes names its slide.
func hasNamedNotes(p *agenda.Part) bool {
	return slices.ContainsFunc(slideNames, func(name slideName) bool { return slices.ContainsFunc(p.Further, isFor(name)) })
}

// isFor returns a function that reports whether a note names a slide.
func isFor(slide slideName) func(note string) bool {
	return func(note string) bool {
		name, _ := cutName(note)
		return name == slide
	}
}

// cutName returns the name with which a note's Markdown begins, or "", and the rest.
func cutName(note string) (slideName, string) {
	for _, name := range slideNames {
		if rest, ok := strings.CutPrefix(note, prose.Escape("["+string(name)+"]")); ok {
			return name, strings.TrimSpace(rest)
		}
	}
	return "", note
}
