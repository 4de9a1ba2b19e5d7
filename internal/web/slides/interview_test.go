package slides

import (
	"bytes"
	"fmt"
	"html"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/web/runpage"
	"github.com/lockstep-sim/lockstep/internal/web/runpage/browsertest"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/planner"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
)

const everyTopic = `interview Everything
> A secret note on the whole.
1 min legend
3 min task release
  > A secret note on a task.
3 min task failover
3 min task reply
3 min task pause
3 min task token
3 min task queue
3 min q-payment
  >> A secret further note.
  > strong: A secret grade.
3 min code impl/plain/internal/count-from-reply/lock.go Do
3 min code redis/05
3 min secret.scn pause=1s|7s
3 min puzzle fencing/01 b
3 min puzzle why/03 java
3 min case leader
3 min case successor
3 min case reports
`

const secretScenario = `title A secret title
# A secret comment.
param ttl=3s pause=5s
resource price=100
variant secret-variant
client A: acquire; work 2s; write price=8081; release
client B: at 1s acquire; work 1s; write price=120; release
fault pause A at 500ms for $pause
mark secret-mark at 1s on B
tell start: A secret narration.
ask secret-mark value price at end: What is the price?
`

// interviewed returns an interview, and its pages by their names without the extension.
func interviewed(t *testing.T, plan string, beside map[string]string, lang i18n.Lang, seed uint64) (*agenda.Interview, map[string][]byte) {
	t.Helper()
	dir := t.TempDir()
	save(t, dir, "secret.scn", secretScenario)
	for name, text := range beside {
		save(t, dir, name, text)
	}
	p, err := planner.ParseInterview(filepath.Join(dir, "plan.txt"), []byte(plan))
	if err != nil {
		t.Fatal(err)
	}
	in, err := p.Interview(t.Context(), lang, seed)
	if err != nil {
		t.Fatal(err)
	}
	in.Command = "lockstep interview secret.txt --seed 4711"
	files, err := InterviewFiles(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	byName := map[string][]byte{}
	for _, f := range files {
		byName[strings.TrimSuffix(f.Name, ".html")] = f.Data
	}
	return in, byName
}

var (
	anyTag   = regexp.MustCompile(`<[^>]*>`)
	anyStyle = regexp.MustCompile(`(?s)<style>.*?</style>`)
)

// wordsOf returns the text of some HTML, with single spaces.
func wordsOf[T ~string | []byte](source T) string {
	return strings.Join(strings.Fields(html.UnescapeString(anyTag.ReplaceAllString(string(source), ""))), " ")
}

func TestInterviewFiles_answersOnlyInTheGuide(t *testing.T) {
	sweep.Wide(t)
	for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
		in, files := interviewed(t, everyTopic, nil, lang, 1)
		secrets := []string{in.Notes}
		for _, topic := range in.Topics {
			secrets = append(secrets, topic.Answer, topic.Notes, topic.Help)
			secrets = append(secrets, topic.Grades.Weak.In(lang), topic.Grades.Solid.In(lang), topic.Grades.Strong.In(lang))
			for _, f := range topic.FollowUps {
				secrets = append(secrets, f.Ask.In(lang), f.Answer.In(lang))
			}
			if topic.Task != nil {
				for _, r := range topic.Task.Runs {
					secrets = append(secrets, r.Why.In(lang))
				}
			}
		}
		guide, shared := wordsOf(files["guide"]), wordsOf(files["candidate"])+wordsOf(files["results"])
		for _, secret := range secrets {
			if text := wordsOf(markdown(secret)); text != "" && (!strings.Contains(guide, text) || strings.Contains(shared, text)) {
				t.Errorf("missing from the guide, or on a shared page: %s", text)
			}
		}
		for _, word := range []string{"secret", "4711", "counted from", "count-from-reply", "WRONG", "✓", "✗", "■", "<!--"} {
			if bytes.Contains(anyStyle.ReplaceAll(files["candidate"], nil), []byte(word)) {
				t.Errorf("the source of the candidate's page has %q", word)
			}
		}
	}
}

// The strongest form of "no answer": whatever the runs and the guide say, the candidate's page stays the same.
func TestInterviewFiles_candidateDoesNotDependOnAnswers(t *testing.T) {
	in, files := interviewed(t, everyTopic, nil, i18n.English, 1)
	for _, topic := range in.Topics {
		if topic.Task != nil {
			a, b := &topic.Task.Runs[0], &topic.Task.Runs[1]
			a.Whole, b.Whole, a.Result, b.Result, a.Breaks, b.Breaks = b.Whole, a.Whole, b.Result, a.Result, b.Breaks, a.Breaks
		}
		for i := range topic.Case {
			topic.Case[i].Passed = !topic.Case[i].Passed
			topic.Case[i].Stopped = !topic.Case[i].Stopped
		}
	}
	swapped, err := InterviewFiles(t.Context(), in)
	if err != nil || !bytes.Equal(swapped[0].Data, files["candidate"]) || bytes.Equal(swapped[1].Data, files["results"]) {
		t.Errorf("the candidate's page changes with the answers, or the results do not: %v", err)
	}
}

func TestInterviewFiles_holderThatStops(t *testing.T) {
	in, _ := interviewed(t, everyTopic, nil, i18n.English, 1)
	var cases int
	for _, topic := range in.Topics {
		for i := range topic.Case {
			topic.Case[i].Passed, topic.Case[i].Stopped = true, i == 0
		}
		if topic.Case != nil {
			cases++
		}
	}
	files, err := InterviewFiles(t.Context(), in)
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files[1:] { // the results and the guide
		if got := strings.Count(wordsOf(file.Data), "■ stops in time"); got != cases {
			t.Errorf("%s shows %d holders that stop, want %d", file.Name, got, cases)
		}
	}
}

var (
	anyStill   = regexp.MustCompile(`(?s)<svg class="still".*?</svg>`)
	stillWord  = regexp.MustCompile(`[A-Za-z]{3,}|≠`)
	stillLabel = regexp.MustCompile(`aria-label="[^"]*"|>[^<]+<`)
)

func TestInterviewFiles_stoppedPicturesGiveNothingAway(t *testing.T) {
	sweep.Wide(t)
	for _, id := range []string{"release", "failover", "reply", "pause", "token", "queue"} {
		for seed := range uint64(8) {
			_, files := interviewed(t, "5 min task "+id, nil, i18n.English, seed)
			var words [][]string
			for _, still := range anyStill.FindAllString(string(files["candidate"]), -1) {
				all := stillWord.FindAllString(strings.Join(stillLabel.FindAllString(still, -1), " "), -1)
				slices.Sort(all)
				words = append(words, slices.Compact(all))
			}
			if len(words) != 2 || !slices.Equal(words[0], words[1]) {
				t.Fatalf("%s, seed %d: the harmless and the breaking run look different: %q", id, seed, words)
			}
			for _, word := range []string{"left", "until", "lease", "never", "expires"} {
				if slices.Contains(words[0], word) {
					t.Fatalf("%s, seed %d: the picture says %q", id, seed, word)
				}
			}
		}
	}
}

func TestInterviewFiles_guideNamesTheRightSlides(t *testing.T) {
	in, _ := interviewed(t, everyTopic, nil, i18n.English, 1)
	p := interviewPages{lang: in.Lang}
	for i := range in.Topics {
		if err := p.add(&in.Topics[i]); err != nil {
			t.Fatal(err)
		}
	}
	for _, g := range p.guide {
		if g.Task == nil {
			continue
		}
		for i, r := range g.Task.Runs {
			asked, ended := p.candidate[g.First+i], p.results[g.First+i] // the opening comes first
			if asked.Text != r.Story.En || ended.Heading != r.Ask.En || ended.Answer != r.Result.En || g.First+2 != g.Last {
				t.Errorf("%s, run %d: the slides show %q and %q", g.Source, i+1, asked.Text, ended.Text)
			}
		}
	}
}

func TestInterviewFiles_markedAndRepeatable(t *testing.T) {
	_, first := interviewed(t, everyTopic, nil, i18n.English, 1)
	_, again := interviewed(t, everyTopic, nil, i18n.English, 1)
	for name, data := range first {
		if !bytes.Contains(data[:200], []byte(runpage.Generator)) || !bytes.Equal(data, again[name]) {
			t.Errorf("%s lacks the mark, or differs the second time", name)
		}
	}
}

func TestInterviewFiles_textStaysText(t *testing.T) {
	const text = `<img src=x> [a](http://x.test) _b_`
	plan := fmt.Sprintf("interview %s\n> %[1]s\n1 min slide %[1]s\n- %[1]s\n> %[1]s\n> weak: %[1]s\n1 min code a.txt\n1 min a.scn pause=1s|7s", text)
	scenario := strings.NewReplacer("A secret title", text, "What is the price?", text, "work 2s", `work 2s "`+text+`"`).Replace(secretScenario)
	_, files := interviewed(t, plan, map[string]string{"a.txt": text, "a.scn": scenario}, i18n.English, 1)
	for name, data := range files {
		if found := regexp.MustCompile(`<img|href="http|<em>`).Find(data); found != nil {
			t.Errorf("%s has %s", name, found)
		}
		if n := strings.Count(wordsOf(data), text); n < 3 {
			t.Errorf("%s shows the text only %d times", name, n)
		}
	}
}

func TestBrowser_interview(t *testing.T) {
	b := browsertest.Start(t)
	for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
		_, files := interviewed(t, everyTopic, nil, lang, 1)
		for _, name := range []string{"candidate", "results"} {
			b.Size(1280, 720)
			b.OpenHTML(files[name], "")
			b.Press(kb.ArrowLeft, kb.ArrowRight, " ", kb.PageDown, kb.PageUp)
			waitForSlide(b, 3)
			b.Click(".shown footer a:last-child")
			waitForSlide(b, 4)

			var faults []string
			b.Eval(`document.body.classList.remove("live");
				[...document.querySelectorAll(".content")]
					.filter(c => c.scrollHeight > c.clientHeight + 2 || c.scrollWidth > c.clientWidth + 2 ||
						[...c.querySelectorAll("pre, p, li")].some(e => parseFloat(getComputedStyle(e).fontSize) < 19))
					.map(c => c.closest(".slide").id + ": " + c.innerText.slice(0, 60))`, &faults)
			if len(faults) > 0 {
				t.Errorf("%s, %s: slides overflow, or their text is too small: %q", name, lang, faults)
			}
			b.Axe()
		}
		b.OpenHTML(files["guide"], "")
		b.Axe()
	}
	for _, address := range b.Requests() {
		if !strings.Contains(address, "/page.html") {
			t.Errorf("requested %s", address)
		}
	}
}
