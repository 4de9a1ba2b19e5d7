package planner

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/lessonid"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
)

const ownScenario = `title Our outage
store redis
lock lock:order:1
param kind=redis/plain ttl=300ms renew=off
variant del kind=redis/plain/del
variant checked
client A: acquire; work 400ms; release
client B: at 320ms acquire ttl=5s; work 1s; release
`

// buildText builds a plan that has a good and a wrong scenario beside it.
func buildText(t *testing.T, plan string) (*agenda.Training, error) {
	t.Helper()
	dir := t.TempDir()
	for name, text := range map[string]string{"plan.txt": plan, "our files/an outage.scn": ownScenario, "payout.scn": payout, "asks.scn": payout + payoutAsk, "told.scn": payout + payoutTold, "wrong.scn": ownScenario + "client C: aquire\n"} {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o777), os.WriteFile(path, []byte(text), 0o666)); err != nil {
			t.Fatal(err)
		}
	}
	return Build(t.Context(), filepath.Join(dir, "plan.txt"), i18n.English)
}

func mustBuild(t *testing.T, plan string) *agenda.Training {
	t.Helper()
	s, err := buildText(t, plan)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func waypoints(p *agenda.Part) (n int) {
	for _, r := range p.Runs {
		n += len(r.Waypoints())
	}
	return n
}

// shown returns the narrations at the stops of a lesson.
func shown(p *agenda.Part) (texts []string) {
	for _, r := range p.Runs {
		for _, step := range r.Stops {
			texts = append(texts, narration(r.Recording, timeline.New(r.Recording.Trace), step, i18n.English))
		}
	}
	return texts
}

// shape returns what a workshop has in common with its translation.
func shape(s *agenda.Training) (out []string) {
	for _, p := range s.Parts {
		out = append(out, fmt.Sprint(p.Kind, p.Start, p.Lesson.ID, p.Java, strings.Count(p.Text, "\n"), strings.Count(p.Notes+p.Closing, "\n"), len(p.Further), len(p.Solutions)))
		for _, r := range p.Runs {
			out = append(out, fmt.Sprint(r.Variant.Name, r.Stops, len(r.Asks)))
		}
		for _, q := range p.Questions {
			out = append(out, fmt.Sprint(q.Lesson.ID, q.Run.Stops, q.Prediction.Answer))
		}
	}
	return out
}

func TestBuild_builtIn(t *testing.T) {
	for _, name := range BuiltIn() {
		s, err := Build(t.Context(), name, i18n.English)
		zh, zhErr := Build(t.Context(), name, i18n.Chinese)
		if err := errors.Join(err, zhErr); err != nil {
			t.Fatal(err)
		}
		if strconv.Itoa(s.Minutes) != strings.Replace(name, "java", "60", 1) || !slices.Equal(shape(s), shape(zh)) {
			t.Errorf("%s takes %d minutes, or its languages differ:\n%q\n%q", name, s.Minutes, shape(s), shape(zh))
		}
		seen, kinds := map[string]bool{}, map[agenda.Kind]bool{}
		for _, p := range s.Parts {
			kinds[p.Kind] = true
			for _, r := range p.Runs {
				seen[p.Lesson.ID+r.Variant.Name] = p.Duel == nil
			}
			if p.Duel != nil && duelTime(&p) > time.Duration(p.Minutes)*time.Minute {
				t.Errorf("%s: the slides of %q take %v, and it has %d minutes", name, p.Title, duelTime(&p), p.Minutes)
			}
			if p.Needs > p.Minutes || p.Notes == "" {
				t.Errorf("%s: %q has %d minutes and needs %d, or has no notes", name, p.Title, p.Minutes, p.Needs)
			}
			for _, q := range p.Questions {
				if q.Run.Recording != nil && seen[q.Lesson.ID+q.Run.Variant.Name] || manifest.Of(q.Lesson.ID).NoQuiz || q.Setting+q.Scene == "" || q.Why == "" {
					t.Errorf("%s: the question on %s is known to the room, gives itself away or lacks a text", name, q.Lesson.ID)
				}
				seen[q.Lesson.ID+q.Run.Variant.Name] = true
			}
		}
		if kinds[agenda.Lab] != (name == "90") || !kinds[agenda.Quiz] {
			t.Errorf("%s lacks a quiz, or only the 90 minutes may have the lab", name)
		}
	}
}

func TestBuild_sixTimelines(t *testing.T) {
	six := []string{"redis/01", "redis/02", "redis/05", "fencing/01", "redis/09", "zookeeper/02"}
	for name, want := range map[string][]string{"60": six, "90": six[:5]} {
		s, err := Build(t.Context(), name, i18n.English)
		if err != nil {
			t.Fatal(err)
		}
		var got []string
		for _, p := range s.Parts {
			if p.Duel != nil {
				got = append(got, lessonid.Short(p.Lesson.ID))
			}
		}
		quiz := s.Parts[len(s.Parts)-2]
		letters := map[int]bool{}
		for _, q := range quiz.Questions {
			letters[q.Prediction.Answer] = true
		}
		if !slices.Equal(got, want) || len(letters) != min(len(quiz.Questions), 3) || !strings.HasPrefix(quiz.Questions[0].Scene, "```go") {
			t.Errorf("%s shows %q, and the answers of its quiz use %d letters", name, got, len(letters))
		}
	}
}

func TestBuild_waypointsFollowTheMinutes(t *testing.T) {
	s := mustBuild(t, "1 redis/02\n7 redis/02\n30 redis/02")
	short := &s.Parts[0]
	if a, b, c := waypoints(short), waypoints(&s.Parts[1]), waypoints(&s.Parts[2]); a >= b || b >= c || short.Needs <= 1 {
		t.Errorf("got %d, %d and %d clicks; the first part needs %d minutes", a, b, c, short.Needs)
	}
	if r := short.Runs[0]; len(r.Asks) != 1 || !slices.Contains(r.Stops, catalog.AnswerStep(&r.Asks[0])) || len(short.Runs[1].Asks) > 0 {
		t.Errorf("want one vote with its answer, got %+v", short.Runs)
	}
}

func TestBuild_votesAndJavaTakeTime(t *testing.T) {
	p := mustBuild(t, "9 redis/02 del compare-and-delete\n9 redis/02 del？ compare-and-delete ?\n9 redis/02 del compare-and-delete Java").Parts
	if votes := len(p[1].Runs[0].Asks) + len(p[1].Runs[1].Asks); len(p[0].Runs[0].Asks) > 0 || votes != 2 || p[1].Needs != p[0].Needs+2 {
		t.Errorf("%d votes take %d minutes", votes, p[1].Needs-p[0].Needs)
	}
	if p[0].Java || !p[2].Java || waypoints(&p[2]) >= waypoints(&p[0]) {
		t.Errorf("%d clicks with Java, %d without", waypoints(&p[2]), waypoints(&p[0]))
	}
}

func TestBuild_keepsThePayoffAndADelay(t *testing.T) {
	for plan, want := range map[string]string{"1 redis/05 no-renewal watchdog": "still refuses", "1 fencing/01": "stuck in the network"} {
		if got := strings.Join(shown(&mustBuild(t, plan).Parts[0]), "\n"); !strings.Contains(got, want) {
			t.Errorf("%s lacks %q:\n%s", plan, want, got)
		}
	}
}

func TestBuild_notesBySlide(t *testing.T) {
	parts := mustBuild(t, "5 redis/02\n> a\n> b\n>> c\n> d*\n》》 e\n>> f\n5 redis/02\n> a\n> b").Parts
	var got []string
	for _, p := range parts {
		got = append(got, p.NotesAt(0, false), p.NotesAt(1, false), p.NotesAt(2, true))
	}
	if want := []string{"a\n\nb", "c\n\nd\\*", "e\n\nf", "a", "", "b"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// The Java of a question is a lesson's snippet, so the question must follow when that changes.
func TestBuild_transferQuiz(t *testing.T) {
	questions := mustBuild(t, "8 quiz Transfer.").Parts[0].Questions
	for i, named := range []string{"setIfAbsent(key, owner);", "isHeldByCurrentThread", "lock()", "ZooKeeper"} {
		q := questions[i]
		if v, _ := catalog.FindVariant(q.Lesson, q.Run.Variant.Name); v.Verdict != catalog.GoesWrong {
			t.Errorf("question %d refers to no run that goes wrong", i+1)
		}
		if !strings.Contains(q.Scene, named) || strings.Contains(q.Scene, "//") || q.Run.Recording != nil {
			t.Errorf("question %d lacks %q, or has a comment or a picture:\n%s", i+1, named, q.Scene)
		}
	}
}

func TestBuild_exerciseHasSolutions(t *testing.T) {
	for plan, want := range map[string][]string{
		"exercise redis/13":                  {"Guard the write with a version column"},
		"exercise redis/03, redis/06 script": {"one atomic step"}, // the second run needs no change
		"exercise redis/03\n- ours":          {"- ours"},
		"exercise payout.scn":                {"+   acquire"},
	} {
		got := mustBuild(t, "8 "+plan).Parts[0].Solutions
		if !slices.EqualFunc(got, want, func(s agenda.Solution, text string) bool { return strings.Contains(s.Text, text) }) {
			t.Errorf("%s: got %q, want %q", plan, got, want)
		}
	}
}

func TestUncited(t *testing.T) {
	for text, want := range map[string]string{
		"It stops (redis/15). Fine.":           "It stops. Fine.",
		"At 5.3 s. See why/04-second. Done.":   "At 5.3 s. Done.",
		"B only polls; redis/20 shows a cure.": "B only polls.",
		"- 会停（redis/15）。\n- 只是轮询；见 redis/20。":  "- 会停。\n- 只是轮询。",
		"Read and/or write 1/30 of it.":        "Read and/or write 1/30 of it.",
	} {
		if got := uncited(text); got != want {
			t.Errorf("uncited(%q) = %q, want %q", text, got, want)
		}
	}
}

func TestBuild_ownScenario(t *testing.T) {
	s := mustBuild(t, "5 our files\\an outage.scn\n1 quiz\n4 exercise our files/an outage.scn checked")
	if p := s.Parts[0]; p.Title != "Our outage" || len(p.Runs) != 2 || len(p.Runs[0].Asks) == 0 {
		t.Errorf("got %q with the runs %+v", p.Title, p.Runs)
	}
	for i, want := range map[int]string{1: "B", 2: "B"} { // the quiz leaves out the run that the room has voted on
		q := s.Parts[i].Questions[0]
		if got := q.Prediction.Choices[q.Prediction.Answer].Value; got != want || q.Why == "" {
			t.Errorf("%q: got %q because %q, want %q", q.Prediction.Text, got, q.Why, want)
		}
	}
}

func TestBuild_exerciseChoosesUnseenRuns(t *testing.T) {
	seen := map[string]bool{"redis/03-get-then-del": true}
	for _, p := range mustBuild(t, "8 exercise\n5 redis/03\n40 exercise").Parts {
		for _, q := range p.Questions {
			if seen[q.Lesson.ID] {
				t.Errorf("%s comes twice", q.Lesson.ID)
			}
			seen[q.Lesson.ID] = true
		}
	}
	if len(seen) != len(spareTasks) {
		t.Errorf("got only %v", seen)
	}
}

func TestBuild_mistakes(t *testing.T) {
	for plan, want := range map[string]string{
		"5 missing.scn":                     "missing.scn: ",
		"5 wrong.scn":                       `wrong.scn:9:11: unknown`,
		"5 redis/02 dell":                   `no variant "dell": did you mean "del"?`,
		"5 redis/02 del del":                "named twice",
		"5 redis/01, redis/02":              "a line of its own",
		"5 redis/07 stop-and-join?":         "asks no question",
		"5 redis/22 java":                   "has no Java",
		"5 why/01 move":                     "has no patches",
		"5 redis/02 move del?":              "remove each",
		"1 legend redis/02":                 "nothing may follow",
		"30 lab own":                        "nothing may follow",
		"5 incidents/check-before-lock":     "not available",
		"5 puzzle":                          "name the puzzle's lesson: consul/02, database/04, etcd/05, ",
		"5 puzzle redis/02 move":            "only one patch",
		"5 quiz":                            "no lesson before this quiz",
		"5 exercise redis/07 stop-and-join": "asks no question",
	} {
		if _, err := buildText(t, "title T\n"+plan); err == nil || !strings.Contains(err.Error(), "plan.txt:2:") || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want line 2 and %q", plan, err, want)
		}
	}
}

func TestBuild_cancelled(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := Build(ctx, "30", i18n.English); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

func TestBuild_variantsInAnyLetterCase(t *testing.T) {
	s := mustBuild(t, "5 min redis/05 No-Renewal?\n5 min quiz redis/02 DEL\n5 min our files/an outage.scn Checked")
	if r := s.Parts[0].Runs; len(r) != 1 || r[0].Variant.Name != "no-renewal" || len(r[0].Asks) != 1 {
		t.Errorf("got %d runs, want no-renewal with its vote", len(r))
	}
	if _, err := buildText(t, "5 min redis/02 del DEL"); err == nil || !strings.Contains(err.Error(), "named twice") {
		t.Errorf("got %v, want a variant that is named twice", err)
	}
}
