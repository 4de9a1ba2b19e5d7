package planner

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

const lateWrite = `title A overwrites B
param ttl=3s pause=5s
resource price=100
client A: acquire; work 2s; write price=80; release
client B: at 1s acquire; work 1s; write price=120; release
fault pause A at 500ms for $pause
mark asked after A.release
ask asked value price at end: A freezes for $pause. What is the price?
`

const refund = `store redis mysql
sql CREATE TABLE refunds (id INT)
rule once <= 1: SELECT count(*) FROM refunds
variant bug
variant fix
client W[2] every 15ms when variant=bug: BEGIN; acquire; n = SELECT count(*) FROM refunds; if n = 1 stop;
    INSERT INTO refunds VALUES (7); release; work 20ms; COMMIT
client W[2] every 15ms when variant=fix: BEGIN; acquire; n = SELECT count(*) FROM refunds; if n = 1 stop;
    INSERT INTO refunds VALUES (7); work 20ms; COMMIT; release
mark asked after W2.SELECT
ask asked value once at end: How many refunds are there in the end?
`

// recheck has a B that resembles A in only one variant.
const recheck = `store redis postgres
param ttl=10s pause=15s
sql CREATE TABLE refunds (id INT)
rule once <= 1: SELECT count(*) FROM refunds
variant shipped
variant recheck expect harmless-violation mutual-exclusion
client A when variant=shipped:
    acquire; n = SELECT count(*) FROM refunds; if n = 1 stop; work 2s; INSERT INTO refunds VALUES (7); release
client A when variant=recheck:
    acquire; work 2s; n = SELECT count(*) FROM refunds; if n = 1 stop; INSERT INTO refunds VALUES (7); release
client B:
    at 1s acquire; n = SELECT count(*) FROM refunds; if n = 1 stop; work 2s; INSERT INTO refunds VALUES (7); release
fault pause A at 500ms for $pause
mark asked at 1s on B
ask asked value once at end: How many refunds go out?
`

var besideInterview = map[string]string{
	"recheck.scn": recheck,
	"strict.scn":  strings.Replace(recheck, "harmless-violation", "violation", 1),
	"refund.scn":  refund,
	"late.scn":    lateWrite,
	"fenced.scn":  lateWrite + "variant plain\nvariant fenced fencing=on resource=fenced expect harmless-violation mutual-exclusion\n",
	"same.scn":    strings.Replace(lateWrite, "value price at end", "B.acquire", 1),
	"floor.scn": "param m=0 pause=1s\nresource stock=1 min=$m\nclient A: take stock; work $pause\nclient B: change stock=-2\n" +
		"mark m at 0s\nask m violation[no-oversell].at: When?\n",
	"bare.scn": strings.Replace(lateWrite, ": A freezes for $pause. What is the price?", "", 1),
	"overlap.scn": "param work=1s\nclient A: acquire lease=3s; work $work; release\nclient B: at 500ms acquire; work 5s; release\n" +
		"mark m at 500ms\nask m A.release: How does it end?\n",
	"index.scn": `store postgres
until 4s
sql CREATE TABLE invoices (id INT)
sql CREATE UNIQUE INDEX one ON invoices (id) when variant=unique
rule once <= 1: SELECT count(*) FROM invoices
variant open
variant unique
client A[2] every 1s: INSERT INTO invoices VALUES (1)
mark m after A2.INSERT
ask m A2.INSERT: How does it end?
`,
	"past.scn": "param work=1s ttl=2s renew=off\nclient A: acquire; work $work; release\nclient B: at 2500ms try; work 100ms\n" +
		"mark m at 10s\nask m A.release: How does it end?\n",
	"tall.scn":   strings.Replace(lateWrite, "work 2s", strings.Repeat("work 100ms; ", 19)+"work 100ms", 1),
	"silent.scn": ownScenario,
	"crowd.scn":  lateWrite + "client C[9]: try\n",
	"never.scn":  lateWrite + "fault crash A after renew.lua#9\n",
	"a lock.go":  "\ufeffpackage x\r\n\r\nfunc Unlock() {\r\n\tdel() // wrong\r\n}\r\n",
	"Lock.java":  "void unlock() {\n\tdel(); // stays\n}\n",
	"long.py":    strings.Repeat("x\n", maxCodeLines+1),
	"wide.py":    strings.Repeat("x", maxCodeColumns+1),
	"roomy.py":   strings.Repeat(strings.Repeat("x", roomyCodeColumns)+"\n", roomyCodeLines),
	"tall.py":    strings.Repeat("x\n", roomyCodeLines+1),
	"broad.py":   strings.Repeat("x", roomyCodeColumns+1),
	"colour.py":  "x\n\x1b[31m\n",
}

func interviewOf(t *testing.T, plan string, lang i18n.Lang, seed uint64) (*agenda.Interview, error) {
	t.Helper()
	dir := t.TempDir()
	for name, text := range besideInterview {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	src := []byte(plan)
	if slices.Contains(Interviews(), plan) {
		src, _ = Source(plan, Interviews(), lang)
	}
	p, err := ParseInterview(filepath.Join(dir, "plan.txt"), src)
	if err != nil {
		return nil, err
	}
	return p.Interview(t.Context(), lang, seed)
}

func mustInterview(t *testing.T, plan string, lang i18n.Lang, seed uint64) *agenda.Interview {
	t.Helper()
	in, err := interviewOf(t, plan, lang, seed)
	if err != nil {
		t.Fatal(err)
	}
	return in
}

// drawn returns what an interview asks, in the same words for both languages.
func drawn(in *agenda.Interview) (all []string) {
	for _, topic := range in.Topics {
		all = append(all, topic.Source)
		if topic.Task != nil {
			for _, r := range topic.Task.Runs {
				all = append(all, r.Story.En, r.Answer)
			}
		}
	}
	return all
}

func TestInterview_builtIn(t *testing.T) {
	for _, level := range agenda.Levels {
		en, zh := mustInterview(t, level.Plan, i18n.English, 7), mustInterview(t, level.Plan, i18n.Chinese, 7)
		if en.Minutes != level.Minutes || zh.Minutes != level.Minutes {
			t.Errorf("%s takes %d and %d minutes", level.Plan, en.Minutes, zh.Minutes)
		}
		if diff := cmp.Diff(drawn(en), drawn(zh)); diff != "" {
			t.Errorf("%s differs between the languages:\n%s", level.Plan, diff)
		}
		if same := slices.Equal(drawn(en), drawn(mustInterview(t, level.Plan, i18n.English, 8))); same == en.Seeded {
			t.Errorf("%s is the same with another seed: %t, but Seeded is %t", level.Plan, same, en.Seeded)
		}
		for _, topic := range slices.Concat(en.Topics[1:], zh.Topics[1:]) {
			g := topic.Grades
			if g.Weak.IsZero() || g.Solid.IsZero() || g.Strong.IsZero() || g == questionGrades || len(topic.FollowUps) == 0 && topic.Notes == "" {
				t.Errorf("%s lacks examples of answers, or follow-ups", topic.Source)
			}
		}
	}
}

func TestInterview_java(t *testing.T) {
	for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
		topics := mustInterview(t, "java", lang, 1).Topics
		if len(topics) != 3 || topics[0].Puzzle == nil || topics[1].Review == nil || topics[2].Case == nil {
			t.Fatalf("the parts are %+v", topics)
		}
		for _, topic := range topics {
			builtIn := mustInterview(t, "5 min "+topic.Source, lang, 1).Topics[0].Grades
			if g := topic.Grades; g.Weak == builtIn.Weak || g.Solid == builtIn.Solid || g.Strong == builtIn.Strong || topic.Code != nil {
				t.Errorf("%s shows Go, or lacks examples of its own: %v", topic.Source, g)
			}
		}
		if r := topics[1].Review; !strings.Contains(r.Mistake, "tryLock(3, 30, SECONDS)") || strings.Contains(r.Mistake, "//") ||
			!strings.Contains(r.Cure, "tryLock(3, SECONDS)") {
			t.Errorf("the review is %+v", r)
		}
	}
}

func TestInterview_seniorEndsWithACase(t *testing.T) {
	topics := mustInterview(t, "senior", i18n.English, 1).Topics
	if last := topics[len(topics)-1]; len(last.Case) != 6 {
		t.Errorf("it ends with %+v", last)
	}
}

func TestInterview_numbersDoNotDependOnOtherLines(t *testing.T) {
	alone := drawn(mustInterview(t, "5 min task pause", i18n.English, 3))
	all := drawn(mustInterview(t, "5 min task queue\n5 min task pause\n5 min task pause", i18n.English, 3))
	if n := len(alone); !slices.Equal(all[n:2*n], alone) || slices.Equal(all[2*n:], alone) {
		t.Errorf("alone %q, and among others %q", alone, all)
	}
}

func TestInterview_asPeopleType(t *testing.T) {
	clean := mustInterview(t, "interview Ours\n5 min task pause\n4 min q-payment\n> weak: Yes.\n6 min late.scn pause=1s|7s\n"+
		"3 min code a lock.go Unlock\n2 min case leader", i18n.English, 1)
	for _, plan := range []string{
		"Interview: Ours\r\n5 min Task Pause.\r\n4 min Q-Payment # money\r\n> **Weak:** Yes.\r\n6 min 'late.scn': pause = 1s | 7s\r\n" +
			"3 min code: \"a lock.go\", Unlock()\r\n2 min CASE: leader\r\n",
		"标题 Ours\n５分钟 task：pause\n4分钟 q－payment\n》较弱：Yes.\n6分钟 late.scn　pause＝1s｜7s\n3分钟 code “a lock.go” Unlock\n2分钟 case leader。",
	} {
		got := mustInterview(t, plan, i18n.English, 1)
		if diff := cmp.Diff(drawn(clean), drawn(got)); diff != "" || got.Title != "Ours" {
			t.Errorf("%q is titled %q, or differs:\n%s", plan, got.Title, diff)
		}
		if g := got.Topics[1].Grades; g.Weak != clean.Topics[1].Grades.Weak || g.Solid != questionGrades.Solid {
			t.Errorf("%q has the grades %v", plan, g)
		}
	}
}

func TestInterview_code(t *testing.T) {
	for line, want := range map[string]string{
		"code a lock.go Unlock":                    "func Unlock() {|  del()|}",
		"code Lock.java":                           "void unlock() {|  del(); // stays|}",
		"code impl/textbook/onredis/lock.go lease": "type lease struct {|  owner string|  sent  time.Time|  token int64|}",
		"code impl/plain/onredis/lock.go lease":    "type lease struct {|  owner string|  sent  time.Time|  token int64|}",
	} {
		var lines []string
		for _, l := range mustInterview(t, "1 min "+line, i18n.English, 1).Topics[0].Code {
			lines = append(lines, l.Text)
		}
		if got := strings.Join(lines, "|"); got != want {
			t.Errorf("%s shows %q", line, got)
		}
	}
}

func TestInterview_ownScenario(t *testing.T) {
	for line, want := range map[string]map[bool]string{ // the answers, by whether the run breaks
		"late.scn pause=1s|2s|7s|9s":   {false: "120", true: "80"},
		"fenced.scn":                   {false: "120", true: "80"},
		"fenced.scn Plain pause=1s|7s": {false: "120", true: "80"},
	} {
		topic := mustInterview(t, "5 min "+line, i18n.English, 1).Topics[0]
		got := map[bool]string{}
		for _, r := range topic.Task.Runs {
			got[r.Breaks] = r.Answer
			if pause := r.Whole.Params["pause"]; r.Ask.En != "A freezes for "+pause+". What is the price?" || !strings.Contains(r.Story.En, pause) {
				t.Errorf("%s, with %s: %s %s", line, pause, r.Story.En, r.Ask.En)
			}
			if began(r.Stopped, "A", "write") || began(r.Stopped, "B", "write") || len(r.Stopped.Trace.Broken()) > 0 {
				t.Errorf("%s stops only after a write, or after the harm", line)
			}
		}
		if diff := cmp.Diff(want, got); diff != "" || len(topic.Task.Runs) != len(want) {
			t.Errorf("%s has %d runs:\n%s", line, len(topic.Task.Runs), diff)
		}
	}
}

func TestInterview_ownScript(t *testing.T) {
	runs := mustInterview(t, "5 min refund.scn", i18n.English, 1).Topics[0].Task.Runs
	for i, want := range [][]string{nil, {"release", "release"}} {
		var marked []string
		for line := range strings.Lines(runs[i].Story.En) {
			if line[0] == '+' || line[0] == '-' {
				marked = append(marked, strings.TrimSpace(line[1:]))
			}
		}
		story := runs[i].Story.En
		if !slices.Equal(marked, want) || strings.Count(story, "\n    BEGIN\n") != 1 || !strings.Contains(story, "W1 and W2, 15ms apart:") {
			t.Errorf("run %d marks %q, or does not list each step once:\n%s", i+1, marked, story)
		}
		if !began(runs[i].Stopped, "W2", "acquire") || began(runs[i].Stopped, "W2", "SELECT") {
			t.Errorf("run %d does not stop at its mark", i+1)
		}
	}
}

func TestInterview_ownRunsDifferInOneThing(t *testing.T) {
	for seed := range uint64(8) {
		runs := mustInterview(t, "5 min strict.scn pause=2s|5s|15s", i18n.English, seed).Topics[0].Task.Runs
		otherPause := runs[0].Whole.Params["pause"] != runs[1].Whole.Params["pause"]
		otherVariant := runs[0].Whole.Trace.Header().Variant != runs[1].Whole.Trace.Header().Variant
		if otherPause == otherVariant {
			t.Errorf("seed %d:\n%s", seed, runs[1].Story.En)
		}
	}
}

// wantOnlyAChanges checks a diff of the variants of [recheck], in which A's work moves and B stays the same.
func wantOnlyAChanges(t *testing.T, diff string) {
	t.Helper()
	var changed []string
	client := ""
	for line := range strings.Lines(diff) {
		if strings.HasPrefix(line[1:], " A") || strings.HasPrefix(line[1:], " B") {
			client = line[2:3]
		}
		if line[0] == '+' || line[0] == '-' {
			changed = append(changed, client)
		}
	}
	if !slices.Equal(changed, []string{"A", "A"}) {
		t.Errorf("the marked lines are those of %q:\n%s", changed, diff)
	}
}

func TestOwnSteps_eachClientKeepsItsLines(t *testing.T) {
	sc, err := script.Parse("recheck.scn", []byte(recheck))
	if err != nil {
		t.Fatal(err)
	}
	for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
		wantOnlyAChanges(t, stepsAsCode(sc, "shipped", "recheck", lang))
		for seed := range uint64(4) { // for both orders of the runs
			wantOnlyAChanges(t, mustInterview(t, "5 min recheck.scn", lang, seed).Topics[0].Task.Runs[1].Story.In(lang))
		}
	}
}

func TestInterview_ownTaskWithoutAnAnswer(t *testing.T) {
	for lang, want := range map[i18n.Lang]string{i18n.English: "below line 2", i18n.Chinese: "第 2 行"} {
		got := mustInterview(t, "1 min legend\n5 min late.scn pause=1s|7s", lang, 1).Notices
		if len(got) != 1 || !strings.Contains(got[0], want) {
			t.Errorf("the notices are %q, want one with %q", got, want)
		}
	}
}

func TestInterview_ownScriptIsShort(t *testing.T) {
	in := mustInterview(t, "5 min late.scn pause=1s|7s\n> A writes late.", i18n.English, 1)
	if story := in.Topics[0].Task.Runs[1].Story.En; strings.Contains(story, "pause=") || len(in.Notices) > 0 {
		t.Errorf("the script repeats its pause, or has the notices %q:\n%s", in.Notices, story)
	}
	if got := mustInterview(t, "5 min tall.scn pause=1s|7s\n> A writes late.", i18n.English, 1).Notices; len(got) != 1 {
		t.Errorf("a tall script has the notices %q", got)
	}
}

func TestInterview_ownPictureHidesTheAnswer(t *testing.T) {
	for _, r := range mustInterview(t, "5 min past.scn work=1s|3s", i18n.English, 1).Topics[0].Task.Runs {
		if began(r.Stopped, "B", "try") {
			t.Errorf("the picture shows the answer %q", r.Answer)
		}
	}
}

func TestBuild_voteOnANumber(t *testing.T) {
	dir := t.TempDir()
	for name, text := range map[string]string{"refund.scn": refund, "plan.txt": "5 min refund.scn bug? fix"} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	s, err := Build(t.Context(), filepath.Join(dir, "plan.txt"), i18n.English)
	if err != nil {
		t.Fatal(err)
	}
	var choices []string
	for _, c := range s.Parts[0].Runs[0].Asks[0].Choices {
		choices = append(choices, c.Text)
	}
	if !slices.Contains(choices, "1") || !slices.Contains(choices, "2") {
		t.Errorf("the choices are %q", choices)
	}
}

func TestInterview_ownRunsDifferVisibly(t *testing.T) {
	for line, want := range map[string][]string{
		"index.scn":              {"CREATE UNIQUE INDEX", "until 4s"},
		"late.scn pause=1s|7s":   {"renew=on", "ttl=3s"},
		"floor.scn m=0|-5":       {"m=0", "m=-5"},
		"overlap.scn work=1s|4s": {"work 4s", "Two clients work at once."},
	} {
		runs := mustInterview(t, "5 min "+line, i18n.English, 1).Topics[0].Task.Runs
		all := strings.ReplaceAll(runs[0].Story.En+runs[0].Why.En+runs[1].Story.En+runs[1].Why.En, `\`, "")
		if !strings.Contains(all, want[0]) || !strings.Contains(all, want[1]) || runs[0].Story == runs[1].Story {
			t.Errorf("%s: %s", line, all)
		}
	}
}

func TestInterview_listInANoteStaysPrivate(t *testing.T) {
	topic := mustInterview(t, "5 min slide Q\n  - shown\n  > strong - knows\n    1. one\n  > - two", i18n.English, 1).Topics[0]
	if strong := topic.Grades.Strong.En; topic.Text != "- shown" || !strings.Contains(strong, "one") || !strings.Contains(strong, "two") {
		t.Errorf("the candidate sees %q, and the grade is %q", topic.Text, strong)
	}
}

func TestInterview_pointBelowANote(t *testing.T) {
	_, err := interviewOf(t, "5 min slide Q\n  > Things to hear:\n  1. the owner", i18n.English, 1)
	if err == nil || !strings.Contains(err.Error(), "plan.txt:3:1: the candidate would see this line") {
		t.Errorf("got %v", err)
	}
}

func TestInterview_casesDoNotRepeat(t *testing.T) {
	in := mustInterview(t, strings.Repeat("5 min case\n", 3), i18n.English, 1)
	if slices.ContainsFunc(in.Topics, func(c agenda.Topic) bool { return c.Grades.Strong.IsZero() }) {
		t.Error("a case has no grades")
	}
	sources := drawn(in)
	if slices.Sort(sources); len(slices.Compact(sources)) != 3 {
		t.Errorf("got %q", sources)
	}
}

func began(rec *catalog.Recording, client, verb string) bool {
	for step := 1; step <= rec.Trace.Len(); step++ {
		if e := rec.Trace.Event(step); e.Kind == trace.KindCall && e.Actor == client && strings.EqualFold(e.Act().Verb, verb) {
			return true
		}
	}
	return false
}

func TestInterview_mistakes(t *testing.T) {
	for line, want := range map[string]string{
		"task pause":                       "the minutes are missing",
		"5 min":                            "nothing follows the minutes",
		"5 min tsak pause":                 `did you mean "task"`,
		"5 min task xyzzy":                 "the tasks are release, failover",
		"5 min puzzle redis/15":            "has no puzzle: these have one: consul/02, database/04, etcd/05, ",
		"5 min puzzle redis/02 b":          `write no letter, or a for "GET, then DEL"`,
		"5 min task puase":                 `did you mean "pause"`,
		"5 min task pause ttl=3s":          "only a .scn file takes values",
		"5 min q-paymnet":                  `did you mean "q-payment"`,
		"5 min q-ttl, q-payment":           "a line of its own",
		"5 min case pause":                 "the cases are successor, reports, leader",
		"5 min redis/02":                   "cannot be part of an interview",
		"5 min quiz":                       "cannot be part of an interview",
		"5 min code":                       "name a file",
		"5 min code redis/05 watchdog":     "or only a lesson",
		"5 min code choose/03":             "has no mistake in Java",
		"5 min code gone.go F":             "gone.go",
		"5 min code a lock.go Lock":        `does not declare "Lock"`,
		"5 min code Lock.java unlock":      "only in a Go file",
		"5 min code long.py":               "31 lines",
		"5 min code wide.py":               "121 characters",
		"5 min code colour.py":             "colour.py:2:",
		"5 min gone.scn":                   "gone.scn",
		"5 min silent.scn":                 `"del" has no question`,
		"5 min same.scn pause=1s|7s":       `the answer "ok" in every run`,
		"5 min bare.scn":                   "line 8 needs its question",
		"5 min late.scn":                   "every run of this line breaks",
		"5 min late.scn pause=1s|2s":       "no run of this line breaks",
		"- weak: Yes.":                     `begins with ">"`,
		"5 min crowd.scn":                  "12 clients and faults",
		"5 min never.scn pause=1s|2s":      "with pause=1s: ",
		"5 min late.scn puase=1s":          `"puase"`,
		"5 min late.scn pause=1s|soon":     `"soon"`,
		"5 min late.scn pause=1s|":         "lacks a name or a value",
		"5 min late.scn pause=1s, 2s":      "values are written like",
		"5 min late.scn pause=1s pause=2s": "given twice",
		"5 min late.scn pause=1s|2s|3s|4s|5s ttl=1s|2s|3s|4s|5s poll=1s|2s|3s|4s|5s": "more than 100 combinations",
	} {
		_, err := interviewOf(t, "interview Ours\n1 min legend\n"+line, i18n.English, 1)
		all, ok := errors.AsType[script.Errors](err)
		if !ok || len(all) != 1 || all[0].Pos.Line != 3 || !strings.Contains(all[0].Msg, want) {
			t.Errorf("%q: got %v, want line 3 and %q", line, err, want)
		}
	}
}

func TestParse_interviewAsWorkshop(t *testing.T) {
	src, _ := Source("senior", Interviews(), i18n.English)
	_, err := Parse("ours.txt", src)
	if all, _ := errors.AsType[script.Errors](err); len(all) != 1 || !strings.Contains(all[0].Msg, "lockstep interview") {
		t.Errorf("got %v", err)
	}
}

func FuzzParseInterview(f *testing.F) {
	f.Add([]byte("interview X\n5 min code 'a.go' F\n> weak: a\n  b\n5 min a.scn x ttl = 1s｜2s\n1 min case\n1 min q-a"))
	for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
		src, _ := Source("junior", Interviews(), lang)
		f.Add(src)
	}
	f.Fuzz(func(t *testing.T, src []byte) {
		p, err := ParseInterview("p", src)
		if err != nil {
			if all, ok := errors.AsType[script.Errors](err); !ok || all[0].Pos.Line < 1 {
				t.Fatalf("the error names no line: %v", err)
			}
			return
		}
		for _, it := range p.items {
			if it.minutes < 1 || it.kind != agenda.Talk && it.kind != agenda.Legend {
				t.Fatalf("not a part of an interview: %+v", it)
			}
		}
	})
}

// A pause of 3 s breaks a rule, but leaves the same price as a harmless one.
func TestInterview_ownRunsHaveDifferentAnswers(t *testing.T) {
	for seed := range uint64(8) {
		runs := mustInterview(t, "5 min late.scn pause=1s|2s|3s|5s|7s", i18n.English, seed).Topics[0].Task.Runs
		if runs[0].Answer == runs[1].Answer {
			t.Errorf("with seed %d, both answers are %s", seed, runs[0].Answer)
		}
	}
}

func TestInterview_warnsOfSmallCode(t *testing.T) {
	for file, want := range map[string]int{"roomy.py": 0, "tall.py": 1, "broad.py": 1} {
		if got := mustInterview(t, "5 min code "+file, i18n.English, 1).Notices; len(got) != want {
			t.Errorf("%s has the notices %q", file, got)
		}
	}
}
