package script

import "github.com/lockstep-sim/lockstep/base/slicex"

// directive defines one kind of line, named by its first word.
type directive struct {
	Entry
	once   bool // at most one line in a file
	joined bool // all items of the scenario fit on one line

	// parse adds the line to the scenario, and reports errors to the parser.
	parse func(*parser, source)
	items
}

// items gives Format access to the lines of a directive.
type items struct {
	// print formats the items of a line, one string for each row.
	print func(*Scenario, line) []string
	// count returns how many items of this directive the scenario has.
	count func(*Scenario) int
}

// listed returns the items of a list of the scenario. Spaces separate those of one line.
func listed[T any](list func(*Scenario) []T, text func(T) string) items {
	return items{
		print: func(s *Scenario, l line) []string { return []string{spaced(list(s)[l.from:l.to], text)} },
		count: func(s *Scenario) int { return len(list(s)) },
	}
}

// directives lists all directives in the canonical order of a file.
var directives = []directive{
	{Entry: Entry{"title", "TEXT", "what the scenario shows, at most 60 columns wide; the first directive", "title DEL deletes another's lock"},
		once:  true,
		parse: (*parser).title, items: items{printTitle, func(s *Scenario) int { return present(s.Title != "") }}},
	{Entry: Entry{"store", "STORE …", "the store; list several if the variants need different ones, or to [keep the data apart](#data-in-another-store)", "store redis mysql"},
		once:  true,
		parse: (*parser).store, items: items{printStore, func(s *Scenario) int { return present(len(s.Stores) > 0) }}},
	{Entry: Entry{"lock", "KEY …", "the keys of the locks that the scenario is about; steps and expectations use the first by default", "lock lock:order:1"},
		once:  true,
		parse: (*parser).lock, items: items{printLock, func(s *Scenario) int { return present(len(s.Locks) > 0) }}},
	{Entry: Entry{"param", "NAME=VALUE …", "sets built-in parameters or declares your own", "param ttl=300ms work=400ms"},
		joined: true,
		parse:  (*parser).params, items: listed(func(s *Scenario) []Setting { return s.Params }, printSetting)},
	{Entry: Entry{"resource", "NAME=N [min=N]", "something that clients read and write, and its value at the start", "resource stock=1 min=0"},
		parse: (*parser).resource, items: listed(func(s *Scenario) []Resource { return s.Resources }, printResource)},
	{Entry: Entry{"sql", "STATEMENT [when variant=V,…]", "creates or fills a table before the run; see [Your own SQL](sql.md)", "sql CREATE TABLE invoices (order_id INT)"},
		parse: (*parser).schema, items: items{printSchema, func(s *Scenario) int { return len(s.Schema) }}},
	{Entry: Entry{"rule", "NAME OP N: QUERY", "an invariant of your own, checked on the committed data after each commit", "rule one-invoice <= 1: SELECT count(*) FROM invoices"},
		parse: (*parser).rule, items: items{printRule, func(s *Scenario) int { return len(s.Rules) }}},
	{Entry: Entry{"check", "INVARIANT …", "the invariants to check, instead of the default ones", "check mutual-exclusion only-owner-releases"},
		once: true, joined: true,
		parse: (*parser).checks, items: listed(func(s *Scenario) []Word { return s.Checks }, printWord)},
	{Entry: Entry{"until", "T", "the end of the run, at most 24h; without it the run ends when nothing is left to happen", "until 60s"},
		once:  true,
		parse: (*parser).until, items: items{printUntil, func(s *Scenario) int { return present(s.Until != nil) }}},
	{Entry: Entry{"variant", "NAME [PARAM=VALUE …] [expect VERDICT]",
		"a run with some parameters changed, and its expected verdict",
		"variant del-unlock kind=redis/plain-delete expect violation only-owner-releases"},
		parse: (*parser).variant, items: listed(func(s *Scenario) []Variant { return s.Variants }, printVariant)},
	{Entry: Entry{"client", "NAME [when variant=V,…]: STEP; STEP; …", "a client and its steps, run in order; `NAME[N] every D` defines a group of N clients that start D apart",
		"client A: acquire; work $work; release"},
		parse: (*parser).client, items: items{printClient, func(s *Scenario) int { return len(s.Clients) }}},
	{Entry: Entry{"fault", "FAULT [when variant=V,…]", "something that goes wrong, at an instant or at a request", "fault pause A after GET for 400ms"},
		parse: (*parser).fault, items: listed(func(s *Scenario) []Fault { return s.Faults }, printFault)},
	{Entry: Entry{"mark", "NAME after CLIENT.VERB[#N] [when variant=V,…]",
		"names the end of a step that has run, for the narration. To name an instant instead, write `mark NAME at T [on LANE [WORD]]`, where T can be `end`. If several steps happen at that instant, the mark takes the last one. With LANE, only the steps of that client, store or resource count, and with WORD only those that contain that word",
		"mark a-sold at 9ms on stock ADD"},
		parse: (*parser).mark, items: listed(func(s *Scenario) []Mark { return s.Marks }, printMark)},
	{Entry: Entry{"tell", "MARK [when variant=V,…]: TEXT", "the narration at a mark, or at `start`, as plain text", "tell start: A works longer than its lease lasts."},
		parse: (*parser).tell, items: listed(func(s *Scenario) []Tell { return s.Tells }, printTell)},
	{Entry: Entry{"ask", "MARK SUBJECT [or VALUE …] [when variant=V,…][: TEXT]", "a question that is asked before the step of a mark; a variant can have three. The right answer is SUBJECT's value in this run. The wrong answers are its values in the other variants, and the values that you write after `or`", "ask a-sold value stock at 9ms or 1: How many are left?"},
		parse: (*parser).ask, items: listed(func(s *Scenario) []Ask { return s.Asks }, printAsk)},
	{Entry: Entry{"expect", "SUBJECT OP VALUE, … [when variant=V,…]", "a claim that the run must confirm", "expect A.release = not-held"},
		parse: (*parser).expect, items: listed(func(s *Scenario) []Expect { return s.Expects }, printExpect)},
	{Entry: Entry{"measure", "NAME = SUBJECT [- SUBJECT or - T] [when variant=V,…]", "a column of the table that compares the variants", "measure waited = A.release.at - A.release.start"},
		parse: (*parser).measure, items: listed(func(s *Scenario) []Measure { return s.Measures }, printMeasure)},
	{Entry: Entry{"puzzle", "goal INVARIANT[: TEXT]", "makes [a puzzle](../scenario-language.md#make-it-a-puzzle) of the file. It also needs a line `puzzle moves: MOVES`, where MOVES is `order`, `slow`, `freeze` or `crash`. `puzzle say STEP: TEXT` renames the steps that begin with STEP. `puzzle holds: VARIANT, …` makes `verify` fail if an order breaks one of these variants. A run ignores these lines", "puzzle goal only-owner-releases: Make A delete B's lock."},
		parse: (*parser).puzzle, items: listed(func(s *Scenario) []PuzzleLine { return s.Puzzle }, printPuzzleLine)},
	{Entry: Entry{"trace", "VARIANT", "the variant's recorded run, between two `----` lines", "trace del-unlock"},
		parse: (*parser).trace, items: listed(func(s *Scenario) []Golden { return s.Goldens }, printTrace)},
}

// Directives returns the words that a line can begin with.
func Directives() []Entry { return slicex.Map(directives, func(d directive) Entry { return d.Entry }) }

func directiveNames() []string { return names(Directives()) }

func findDirective(name string) *directive {
	return slicex.FindPointer(directives, func(d *directive) bool { return d.Name == name })
}

func present(b bool) int {
	if b {
		return 1
	}
	return 0
}
