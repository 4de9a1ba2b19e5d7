package script

import "github.com/lockstep-sim/lockstep/internal/base/slicex"

// directive defines one kind of line, named by its first word.
type directive struct {
	Entry
	once     bool // at most one line in a file
	joined   bool // all items of the scenario fit on one line
	verbatim bool // the rest of the line is not cut into tokens

	// parse adds the line to the scenario, and reports errors to the parser.
	parse func(*parser, source)
	// print formats the items of a line, one string for each row.
	print func(*Scenario, line) []string
	// count returns how many items of this directive the scenario has.
	count func(*Scenario) int
}

// directives lists all directives in the canonical order of a file.
var directives = []directive{
	{Entry: Entry{"title", "TEXT", "what the scenario shows, at most 60 columns wide; the first directive", "title DEL deletes another's lock"},
		once: true, verbatim: true,
		parse: (*parser).title, print: printTitle,
		count: func(s *Scenario) int { return present(s.Title != "") }},
	{Entry: Entry{"store", "STORE …", "the store; list several if the variants need different ones, or to [keep the data apart](#data-in-another-store)", "store redis"},
		once:  true,
		parse: (*parser).store, print: printStore,
		count: func(s *Scenario) int { return present(len(s.Stores) > 0) }},
	{Entry: Entry{"lock", "KEY …", "the keys of the locks that the scenario is about; steps and expectations use the first by default", "lock lock:order:1"},
		once: true, verbatim: true,
		parse: (*parser).lock, print: printLock,
		count: func(s *Scenario) int { return present(len(s.Locks) > 0) }},
	{Entry: Entry{"param", "NAME=VALUE …", "sets built-in parameters or declares your own", "param ttl=300ms work=400ms"},
		joined: true,
		parse:  (*parser).params, print: printParams,
		count: func(s *Scenario) int { return len(s.Params) }},
	{Entry: Entry{"resource", "NAME=N [min=N]", "something that clients read and write, and its value at the start", "resource stock=1 min=0"},
		parse: (*parser).resource, print: printResource,
		count: func(s *Scenario) int { return len(s.Resources) }},
	{Entry: Entry{"check", "INVARIANT …", "the invariants to judge by, instead of the default ones", "check mutual-exclusion only-owner-releases"},
		once: true, joined: true,
		parse: (*parser).checks, print: printChecks,
		count: func(s *Scenario) int { return len(s.Checks) }},
	{Entry: Entry{"until", "T", "the end of the run, at most 24h; without it the run ends when nothing is left to happen", "until 60s"},
		once:  true,
		parse: (*parser).until, print: printUntil,
		count: func(s *Scenario) int { return present(s.Until != nil) }},
	{Entry: Entry{"variant", "NAME [PARAM=VALUE …] [expect VERDICT]",
		"a run with some parameters changed, and its expected verdict",
		"variant del-unlock kind=redis/plain-delete expect violation only-owner-releases"},
		parse: (*parser).variant, print: printVariant,
		count: func(s *Scenario) int { return len(s.Variants) }},
	{Entry: Entry{"client", "NAME [when variant=V,…]: STEP; STEP; …", "a client and its steps, run in order; `NAME[N] every D` defines a group, NAME1 to NAMEN, whose members start D apart",
		"client A: acquire; work $work; release"},
		parse: (*parser).client, print: printClient,
		count: func(s *Scenario) int { return len(s.Clients) }},
	{Entry: Entry{"fault", "FAULT [when variant=V,…]", "something that goes wrong at a place", "fault pause A after GET for 400ms"},
		parse: (*parser).fault, print: printFault,
		count: func(s *Scenario) int { return len(s.Faults) }},
	{Entry: Entry{"mark", "NAME at T [on LANE [WORD]] [when variant=V,…]", "names an instant, or the end of the run, for the narration. It picks the last step at that instant; LANE limits the choice to one client, store or resource, and WORD to steps that contain it", "mark a-sold at 9ms on stock ADD"},
		parse: (*parser).mark, print: printMark,
		count: func(s *Scenario) int { return len(s.Marks) }},
	{Entry: Entry{"tell", "MARK [when variant=V,…]: TEXT", "the narration at a mark, or at `start`, as plain text", "tell start: A works longer than its lease lasts."},
		verbatim: true,
		parse:    (*parser).tell, print: printTell,
		count: func(s *Scenario) int { return len(s.Tells) }},
	{Entry: Entry{"ask", "MARK SUBJECT [or VALUE …] [when variant=V,…][: TEXT]", "a question before the step of a mark, at most three per variant; the run gives the answer, and the other variants and each `or` give the other choices", "ask a-sold value stock at 9ms or 1: How many are left?"},
		verbatim: true,
		parse:    (*parser).ask, print: printAsk,
		count: func(s *Scenario) int { return len(s.Asks) }},
	{Entry: Entry{"expect", "SUBJECT OP VALUE, … [when variant=V,…]", "a claim that the run must confirm", "expect A.release = not-held"},
		parse: (*parser).expect, print: printExpect,
		count: func(s *Scenario) int { return len(s.Expects) }},
	{Entry: Entry{"measure", "NAME = SUBJECT [- SUBJECT or - T] [when variant=V,…]", "a column of the table that compares the variants", "measure waited = A.release.at - A.release.start"},
		parse: (*parser).measure, print: printMeasure,
		count: func(s *Scenario) int { return len(s.Measures) }},
	{Entry: Entry{"trace", "VARIANT", "the variant's recorded run, between two `----` lines", "trace del-unlock"},
		parse: (*parser).trace, print: printTrace,
		count: func(s *Scenario) int { return len(s.Goldens) }},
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
