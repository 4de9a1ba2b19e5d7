package lessons

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/course/lessondata"
	"github.com/lockstep-sim/lockstep/scenarios"
)

// ideas lists what a reader cannot be expected to know: the lesson that teaches each idea, and
// its words in English and in Chinese.
var ideas = []struct{ lesson, en, zh string }{
	{"redis/01", `\bTTL`, `TTL`},
	{"redis/01", `\bleases?\b`, `租约|租期`},
	{"redis/05", `watchdog`, `看门狗`},
	{"redis/05", `reentran|re-ent`, `重入`},
	{"fencing/01", `\btokens?\b|fencing`, `令牌|栅栏`},
	{"redis/09", `failover|\breplica|sentinel`, `故障转移|副本|哨兵`},
	{"redis/13", `Redlock`, `Redlock`},
	{"redis/13", `\bdrift`, `漂移`},
	{"zookeeper/02", `ZooKeeper`, `ZooKeeper`},
	{"zookeeper/02", `\bsessions?\b`, `会话`},
	{"zookeeper/02", `ephemeral`, `临时节点`},
	{"zookeeper/02", `\bherd|predecessor`, `惊群|前驱`},
	{"database/01", `unique index`, `唯一索引`},
	{"why/03", `repeatable read`, `可重复读`},
	{"choose/01", `row lock|FOR UPDATE`, `行锁|FOR UPDATE`},
	{"redis/08", `deadlock`, `死锁`},
	{"redis/20", `subscri|\bpublish`, `订阅`},
	{"redis/11", `fsync|append-only`, `fsync|AOF`},
	{"redis/17", `read-write lock`, `读写锁`},
	{"redis/18", `semaphore`, `信号量`},
	{"etcd/01", `revision`, `修订`},
	{"consul/01", `Consul`, `Consul`},
	{"consul/02", `lock-delay`, `锁延迟`},
	{"database/05", `\bpool`, `连接池`},
	{"database/09", `NOWAIT`, `NOWAIT`},
	{"database/10", `SKIP LOCKED`, `SKIP LOCKED`},
	{"database/12", `gap lock`, `间隙锁`},
}

// teachingOrder returns all lessons in the order in which they are taken.
func teachingOrder() []string {
	ids := Path()
	for _, stage := range []Stage{More, Advanced} {
		for _, c := range Chapters() {
			ids = append(ids, slices.DeleteFunc(c.Lessons(), func(id string) bool { return StageOf(id) != stage })...)
		}
	}
	return ids
}

// onRoute returns the texts that a reader meets on a lesson's route.
func onRoute(t *testing.T, id string, lang Lang) string {
	t.Helper()
	l, err := Load(id, lang)
	if err != nil {
		t.Fatal(err)
	}
	sc, err := scenarios.Load(id)
	if err != nil {
		t.Fatal(err)
	}
	all := []string{l.Title, l.Question, l.Intro(), l.Section("remember")}
	for _, variant := range RouteOf(id).Variants {
		all = append(all, l.Variant(variant))
		for _, mark := range l.Marks() {
			if slices.Contains(variantsOf(sc, mark), variant) {
				narration, _ := l.Narration(mark, variant)
				ask, _ := l.Ask(mark)
				asides := lessondata.Asides(id, variant)
				if !slices.Contains(asides, mark) {
					all = append(all, narration)
				}
				if !slices.Contains(asides, mark+"?") {
					all = append(all, ask.Text)
				}
			}
		}
	}
	return strings.Join(all, "\n")
}

func TestOrder_noIdeaBeforeItIsTaught(t *testing.T) {
	order := teachingOrder()
	for _, lang := range Langs {
		var routes []string
		for _, id := range order {
			routes = append(routes, neighbour.ReplaceAllString(onRoute(t, id, lang), ""))
		}
		for _, idea := range ideas {
			words := regexp.MustCompile(`(?i)` + map[Lang]string{English: idea.en, Chinese: idea.zh}[lang])
			taught := slices.IndexFunc(order, func(id string) bool { return strings.HasPrefix(id, idea.lesson+"-") })
			if taught < 0 || !words.MatchString(routes[taught]) {
				t.Errorf("%s: the route of %s does not teach %s", lang, idea.lesson, words)
				continue
			}
			for i, text := range routes[:taught] {
				if word := words.FindString(text); word != "" {
					t.Errorf("%s: %s uses %q before %s teaches it", lang, order[i], word, idea.lesson)
				}
			}
		}
	}
}

// The course shows its lessons by number, so an ID tells its reader nothing.
func TestPath_citesNoIDOnItsRoutes(t *testing.T) {
	for _, lang := range Langs {
		for _, id := range Path() {
			if cited := neighbour.FindString(onRoute(t, id, lang)); cited != "" {
				t.Errorf("%s: the route of %s cites %s; name the subject instead", lang, id, cited)
			}
		}
	}
}

func TestStageOf_everyLesson(t *testing.T) {
	if got := slices.Sorted(slices.Values(teachingOrder())); !slices.Equal(got, scenarios.List()) {
		t.Errorf("routes.txt must mark the lessons of path.go as course, and all others as more or advanced; it lists %q", got)
	}
	order := teachingOrder()
	for _, c := range Chapters() {
		if !slices.IsSortedFunc(c.Lessons(), func(a, b string) int { return slices.Index(order, a) - slices.Index(order, b) }) {
			t.Errorf("routes.txt must list the course, then more, then advanced; it has %q", c.Lessons())
		}
	}
}

func TestPath_tellsThePausedHolderOnce(t *testing.T) {
	var got []string
	for _, id := range Path() {
		sc, err := scenarios.Load(id)
		if err != nil {
			t.Fatal(err)
		}
		for _, variant := range Tour(id) {
			for _, f := range sc.FaultsOf(variant) {
				// why/03 pauses a client only to widen a gap, and its lease never ends.
				if f.Kind.Text == "pause" && id != "why/03-lock-and-transaction" {
					got = append(got, id)
				}
			}
		}
	}
	if got = slices.Compact(got); !slices.Equal(got, []string{"redis/15-long-pause"}) {
		t.Errorf("a holder pauses in %q", got)
	}
}
