package syllabus

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/runner"
)

func mustCards(t *testing.T, lang Lang) []catalog.Card {
	t.Helper()
	cards, err := Cards(lang)
	if err != nil || len(cards) < 30 {
		t.Fatalf("%s has %d cards; error: %v", lang, len(cards), err)
	}
	return cards
}

func TestCards_completeAndAlike(t *testing.T) {
	shapes := map[Lang][]string{}
	for _, lang := range Langs {
		rank := func(c catalog.Card) int {
			return slices.IndexFunc(levelTitles, func(t i18n.Text) bool { return t.In(lang) == c.Level })
		}
		var last catalog.Card
		seen := map[string]bool{}
		for _, c := range mustCards(t, lang) {
			hasTexts := c.Answer != "" && c.Subject != "" && c.See.Text != ""
			if len(c.Points) != 4 || len(c.FollowUps) != 2 || !hasTexts || seen[c.ID] {
				t.Errorf("%s: incomplete or repeated: %+v", lang, c)
			}
			same := c.Subject == last.Subject
			if same && rank(c) < rank(last) || !same && seen[c.Subject] {
				t.Errorf("%s: %s is out of order", lang, c.ID)
			}
			code := javaComment.ReplaceAllString(c.Code, "")
			shapes[lang] = append(shapes[lang], fmt.Sprint(c.ID, same, rank(c), code, playArguments(sightAnswer(c.See))))
			shapes[lang] = append(shapes[lang], c.Aliases...)
			for _, f := range c.FollowUps {
				if f.Question == "" || f.Answer == "" || !slices.Contains(scenarios.List(), f.Lesson) {
					t.Errorf("%s: %s has the follow-up %+v", lang, c.ID, f)
				}
				shapes[lang] = append(shapes[lang], f.Lesson)
			}
			last, seen[c.ID], seen[c.Subject] = c, true, true
		}
	}
	if diff := cmp.Diff(shapes[English], shapes[Chinese]); diff != "" {
		t.Errorf("the languages differ (-en +zh):\n%s", diff)
	}
}

// releasedCards has a line for each subject.
const releasedCards = `mutex lock key crash commit
setnx del ttl renewal reentrant waiting redisson other-thread set-timeout fair read-write failover redlock
code-release code-finally code-renew code-zookeeper
pause watchdog token store-down token-source
zookeeper herd etcd lock-delay lost-reply cap cas-lease
optimistic table for-update deadlock index
stock payment job workers hot-cache seat-hold choice throughput leader service`

func TestGuide_releasedCardPages(t *testing.T) {
	guide, err := Guide(English)
	if err != nil {
		t.Fatal(err)
	}
	pages := map[string]int{}
	for _, q := range guide {
		pages[q.ID]++
	}
	for line := range strings.Lines(releasedCards) {
		ids := strings.Fields(line)
		if pages["interview-"+ids[0]] != 1 {
			t.Errorf("no subject begins with %s", ids[0])
		}
		for _, id := range ids {
			if n := pages["q-"+id]; n != 1 {
				t.Errorf("%s names %d cards, want 1", id, n)
			}
		}
	}
}

// javaWords matches the names and the vocabulary of Java.
var javaWords = regexp.MustCompile(`Java|java|JVM|Redisson|Curator|Spring|ShedLock|Jedis|RLock|InterProcess|` +
	`Template|@[A-Z]|finally|synchronized|tryLock|leaseTime|[Tt]hread|[Ee]xception|Full GC|线程|抛异常`)

func TestCards_javaOnlyInTheLastGroup(t *testing.T) {
	for _, lang := range Langs {
		var group []string
		for _, c := range mustCards(t, lang) {
			if strings.HasPrefix(c.Subject, "Java") {
				group = append(group, c.ID)
				continue
			}
			if group != nil {
				t.Errorf("%s: %s comes after the Java group", lang, c.ID)
			}
			if word := javaWords.FindString(c.Question + "\n" + cardSolution(&c)); word != "" {
				t.Errorf("%s: %s has %q; move that into a follow-up", lang, c.ID, word)
			}
		}
		want := []string{"trylock", "redisson", "redisson-watchdog", "other-thread", "aspect", "suspended"}
		if !slices.Equal(group, want) {
			t.Errorf("%s: the Java group has %q, want %q", lang, group, want)
		}
	}
}

func TestCards_answersNameTheGoLibraries(t *testing.T) {
	for _, lang := range Langs {
		answers := map[string]string{}
		for _, c := range mustCards(t, lang) {
			answers[c.ID] = c.Answer
		}
		for id, library := range map[string]string{
			"redlock": "redsync", "redis-lock": "redislock", "etcd": "concurrency",
			"zookeeper": "go-zookeeper", "lock-delay": "consul/api", "for-update": "pgx",
		} {
			if !strings.Contains(answers[id], library) {
				t.Errorf("%s: the answer of %s does not name %s", lang, id, library)
			}
		}
	}
}

func TestCards_answersTakeAMinute(t *testing.T) {
	for _, c := range mustCards(t, English) {
		if n := len(strings.Fields(c.Answer)); n < 110 || n > 150 {
			t.Errorf("%s: the model answer has %d words, want 110 to 150", c.ID, n)
		}
	}
	syllable := regexp.MustCompile(`\p{Han}|\w+`)
	for _, c := range mustCards(t, Chinese) {
		if n := len(syllable.FindAllString(c.Answer, -1)); n < 160 || n > 260 {
			t.Errorf("%s: the Chinese model answer has %d characters and words, want 160 to 260", c.ID, n)
		}
	}
}

func TestCardScripts_equalThePlainLock(t *testing.T) {
	source := readText(t, repository, "impl/plain/onredis/lock.go")
	for name, shown := range cardScripts {
		_, script, _ := strings.Cut(source, "`-- "+name)
		script, _, _ = strings.Cut(script, "`")
		if !slices.Equal(luaWords(shown), luaWords(script)) {
			t.Errorf("the cards show %s as\n%s\nbut the lock runs\n%s", name, shown, script)
		}
	}
}

// luaWords splits a script after its first line, which is a comment.
func luaWords(script string) []string {
	_, code, _ := strings.Cut(script, "\n")
	return strings.Fields(code)
}

func TestCards_marksOccurInRuns(t *testing.T) {
	for _, c := range mustCards(t, English) {
		sc, err := scenarios.Load(c.See.Lesson)
		if err != nil {
			t.Fatalf("%s: %v", c.ID, err)
		}
		r, err := runner.Settings{Scenario: sc, Variant: c.See.Variant}.Run(t.Context())
		if err != nil {
			t.Fatalf("%s: %v", c.ID, err)
		}
		var marks []string
		for _, m := range r.Trace.Marks() {
			marks = append(marks, m.Name)
		}
		if r.Variant != c.See.Variant || !slices.Contains(marks, c.See.Mark) {
			t.Errorf("%s links to %+v, but variant %s has the marks %q", c.ID, c.See, r.Variant, marks)
		}
	}
}

func TestGuidePage_printsCardsOnce(t *testing.T) {
	for _, lang := range Langs {
		page, err := GuidePage(lang)
		if err != nil {
			t.Fatal(err)
		}
		for _, c := range mustCards(t, lang) {
			texts := []string{c.Question, "`q-" + c.ID + "`", c.Points[3], c.Answer, c.FollowUps[1].Answer}
			if c.Code != "" {
				texts = append(texts, c.Code)
			}
			for _, text := range texts {
				if n := strings.Count(page, text); n != 1 {
					t.Errorf("%q is printed %d times", text, n)
				}
			}
		}
	}
}

func TestParseCard_mistakes(t *testing.T) {
	for _, c := range [][3]string{
		{"del Why not?", "- a point", "a level"},
		{"del basic Why?", "a stray line", `begins with "a"`},
		{"del basic Why?", "Code: unlock.lua", `"unlock.lua" is neither`},
		{"del basic Why?", "See: it -> redis/02 --mark x", `"--mark x"`},
	} {
		if _, err := parseCard(c[0], c[1], English); err == nil || !strings.Contains(err.Error(), c[2]) {
			t.Errorf("%q: got %v", c, err)
		}
	}
}

func TestParseAnswer_flags(t *testing.T) {
	const target = "redis/02 --variant del --at 1s --if 'pause A at 1s for 2s' --if 'crash B at 2s' --set ttl=1s"
	want := catalog.Answer{
		Text: "See", Lesson: "redis/02", Variant: "del", At: "1s",
		Changes: &catalog.Change{If: []string{"pause A at 1s for 2s", "crash B at 2s"}, Set: []string{"ttl=1s"}},
	}
	got, err := parseAnswer("See -> " + target)
	if diff := cmp.Diff(want, got); err != nil || diff != "" || playArguments(got) != target {
		t.Errorf("error %v, arguments %s, difference:\n%s", err, playArguments(got), diff)
	}
}
