package training

import (
	"cmp"
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/agenda"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/prose"
)

const lessonID = `\b[a-z]+/\d\d\b[a-z0-9-]*`

var (
	citation = regexp.MustCompile(lessonID)
	aside    = regexp.MustCompile(` ?[(（][^()（）]*` + lessonID + `[^()（）]*[)）]`)
	// clause matches a sentence, or its part up to a semicolon.
	clause = regexp.MustCompile(`(?m).+?(?:[.!?;](?: +|$)|[。！？；]|$)`)
	// watchHint ends the summary of a lesson. It is for a reader who is about to see the whole run.
	watchHint = regexp.MustCompile(`(?: Watch [^.]*\.|注意看[^。]*。)$`)
)

// uncited removes the brackets and clauses that cite a lesson: a room knows no lesson by its ID.
func uncited(text string) string {
	if !citation.MatchString(text) {
		return text
	}
	const cut = "\x00"
	text = clause.ReplaceAllStringFunc(aside.ReplaceAllString(text, ""), func(c string) string {
		if citation.MatchString(c) {
			return cut
		}
		return c
	})
	return strings.TrimSpace(strings.NewReplacer("; "+cut, ". ", "；"+cut, "。", cut, "").Replace(text))
}

// forRoom returns a lesson's recording without citations, and without the clients' scripts,
// which its summary tells in words.
func forRoom(rec *catalog.Recording) *catalog.Recording {
	out := *rec
	out.Plans, out.Texts = nil, map[i18n.Lang]catalog.Explanations{}
	for lang, text := range rec.Texts {
		narration := map[string]catalog.Narration{}
		for mark, n := range text.Narration {
			n.Body, n.Aside = uncited(n.Body), false // a workshop chooses its own stops
			narration[mark] = n
		}
		text.Summary, text.Narration = uncited(text.Summary), narration
		out.Texts[lang] = text
	}
	return &out
}

// fixes describes, for each run that goes wrong, a variant of its lesson that does not.
func fixes(questions []agenda.Task, lang i18n.Lang) string {
	var points []string
	for i := range questions {
		q, fix := &questions[i], noFix.In(lang)
		if q.Run.Variant.Verdict == catalog.GoesWrong {
			fix = ""
			for _, v := range q.Lesson.Variants {
				if v.Verdict == catalog.StaysRight || v.Verdict == catalog.DataRight {
					fix = cmp.Or(uncited(v.Text), prose.Escape(v.Name))
				}
			}
		}
		if fix != "" {
			points = append(points, "**"+prose.Escape(q.Lesson.Title)+"**"+i18n.New(": ", "：").In(lang)+fix)
		}
	}
	return list(points)
}
