// Package lessons embeds the texts of the course in every language; lessons/engine/syllabus reads them.
// Each lesson has a folder, named by its scenario's ID:
//
//	en.md, zh.md   the texts, described below
//	lesson.yaml    the manifest, with labels and keywords; see lessons/engine/course/manifest
//	screens.yaml   the sheets of code, and the dial or the puzzle's texts; see lessons/engine/course/duel
//	puzzle.scn     the puzzle's rules, if it has one; see sim/schedule
//	puzzle.json    all positions of that puzzle, generated from runs
//	strips.golden  where the dial breaks each lock; only tests read it
//
// # The format of a lesson
//
// A text has the title, the question that the lesson answers, five sections and
// the narration:
//
//	# Title
//
//	The question, in one paragraph.
//
//	## what
//
//	What happens.
//
//	## why
//
//	## instead
//
//	What to do instead.
//
//	## remember
//
//	- one to three points
//
//	## source
//
//	The incident, paper or document that it comes from, with its address.
//
//	## variant del
//
//	How this variant differs from the others, in a sentence.
//
//	## mark start
//
//	The narration before the first step.
//
//	## mark a-expires
//
//	The narration from this mark of the scenario on.
//
//	## mark a-expires variant=del,script
//
//	The same for some variants; it replaces the general text.
//
//	## ask a-releases
//
//	A's release is on its way. Who owns the lock afterwards?
//
//	- A: A
//	- B: still B
//	- none: nobody
//
// The words after ## are keys, the same in every language. A draft needs no zh.md.
//
// # Questions
//
// The scenario says where to ask and what to look at, "ask a-releases owner at 403ms", and
// has a line "expect owner at 403ms = VALUE" for each variant that asks. The player stops
// one step before the mark, so mark the first step that shows the answer.
//
// The lesson has only the words, as plain text: a question of at most 120 cells and two to
// four choices of at most 60. Before the colon of a choice is the value as "expect" writes
// it, several values ("ok | already") or an inclusive range ("9s..11s", "2..999"). The reader
// sees only the words after it. The run decides which choice is right.
//
// # Other content
//
// order.yaml lists the lessons by level, and retired.yaml the dials that only stored progress needs. The folders en and zh hold the glossary, the guide and
// the interview.
//
// The files in lessons/engine/course/lessondata write a text as [English, Chinese]. The Go type that
// a file is decoded into documents its keys:
//
//	redisson, curator  the stories of real libraries; internal/extras/reallib.Story
package lessons

import "embed"

// Texts contains the lessons' folders, their order, the glossary, the guide and the interview.
//
//go:embed en zh order.yaml retired.yaml */[0-9]*/*.md */[0-9]*/*.yaml */[0-9]*/puzzle.*
var Texts embed.FS

// Java contains the Java project. Its files are named by pattern, which keeps Maven's output out of the program.
//
//go:embed java/pom.xml java/captions.*.md java/comments.zh.txt java/src/main/java/lockstep/*.java
var Java embed.FS
