package lookup

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

func TestPlain_tableAndCode(t *testing.T) {
	got := Plain("| store | **guard** |\n|---|:-:|\n| S3 | `If-None-Match: *` |\nSee [the docs](https://example.org).")
	if want := "store · guard\n\nS3 · If-None-Match: *\nSee the docs."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFind(t *testing.T) {
	x := New([]Entry{
		{ID: "1", Title: i18n.Same("Release"), Text: i18n.Same("First. See the docs on a replica.")},
		{ID: "2", Title: i18n.Same("Pauses"), Text: i18n.Same("A pauses. The barrier guards leases.")},
		{ID: "3", Title: i18n.Same("Barrier"), Text: i18n.Same("It waits.")},
		{ID: "4", Title: i18n.Same("排队"), Text: i18n.Same("先登记。等待者向 Redis 排队。")},
		{ID: "5", Text: i18n.Same(strings.Repeat("word ", 30) + "needle.")},
	})
	for query, want := range map[string]string{
		"BARRIER":            "3: It waits.|2: The barrier guards leases.|",
		"leasing":            "2: The barrier guards leases.|",
		"ｄｏｃｓ":               "1: See the docs on a replica.|",
		"slave":              "1: See the docs on a replica.|",
		"从库":                 "1: See the docs on a replica.|",
		"guar":               "2: The barrier guards leases.|",
		"myLeaseGuard":       "2: The barrier guards leases.|",
		"needle in haystack": "5: … word word word word word needle.|",
		"redis等待者怎么排队？":      "4: 等待者向 Redis 排队。|",
		"barreir":            "3: It waits.|2: The barrier guards leases.|",
		"replca":             "1: See the docs on a replica.|",
		"neeedle":            "5: … word word word word word needle.|",
		"guerds":             "2: The barrier guards leases.|",
		"berreir":            "",
		"ease":               "",
		"what is the":        "",
	} {
		got, q := "", x.Parse(query)
		for _, m := range q.Find() {
			got += m.ID + ": " + q.Excerpt(m.Text.En) + "|"
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", query, got, want)
		}
	}
}

func TestFind_wordsOfTheField(t *testing.T) {
	x := mustEmbedded(t)
	for query, want := range map[string]string{
		"idempotent": "why/04", "cron": "why/05", "antirez": "redis/13", "ephemeral znode": "zookeeper/01", "slave": "redis/09",
		"IllegalMonitorStateException": "redis/27", "waitTime": "redis/05", "缓存击穿": "why/07",
		"JoinPointMatch was NOT bound": "why/03",
		"redlok":                       "redis/12", "lock expired on arrival": "redis/24", "waiter misses the unlock notification": "redis/20",
		"attempt to unlock lock, not locked by current thread by node id: 5f2a thread-id: 61": "redis/27",
		"ERROR 1205 (HY000): Lock wait timeout exceeded; try restarting transaction":          "database/08",
	} {
		if got := firstLessons(x, query); !slices.Contains(got, want) {
			t.Errorf("%s: got %v, want %s", query, got, want)
		}
	}
}

func TestFind_typoRanksLikeTheWord(t *testing.T) {
	x := mustEmbedded(t)
	for typo, word := range map[string]string{"lock expierd": "lock expired", "watchdgo": "watchdog", "zookeper": "zookeeper"} {
		if got, want := firstLessons(x, typo), firstLessons(x, word); !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", typo, got, want)
		}
	}
}

func TestFind_lessonByNumber(t *testing.T) {
	x := mustEmbedded(t)
	for _, query := range []string{"redis/02", " Redis/2 ", "3", "3/7", "3/12"} {
		if got := x.Parse(query).Find(); len(got) != 1 || got[0].ID != "redis/02-del-mis-delete" {
			t.Errorf("%q finds %v among %d matches, want only redis/02", query, firstLessons(x, query), len(got))
		}
	}
}

func TestEmbedded_textsHaveNoMarkup(t *testing.T) {
	markup := regexp.MustCompile("(?m)^ *\\|.*|.*(\\|--|`|\\*\\*|\\]\\(|\\{\\{).*")
	for _, e := range mustEmbedded(t).Entries {
		if line := markup.FindString(strings.Join([]string{e.Title.En, e.Title.Zh, e.Text.En, e.Text.Zh}, "\n")); line != "" {
			t.Errorf("%s: %q", e.ID, line)
		}
	}
}

func TestSynonyms_eachPhraseCanMatch(t *testing.T) {
	x, group := New(nil), map[string]string{}
	for _, row := range rows(synonyms) {
		for phrase := range strings.SplitSeq(strings.ToLower(row), ",") {
			terms := x.learn(phrase)
			key := strings.Join(terms, " ")
			if len(terms) == 0 || len(terms) > longestPhrase {
				t.Errorf("%q has %d terms", phrase, len(terms))
			} else if other, ok := group[key]; ok && other != row {
				t.Errorf("%q is also in the group %.30q", phrase, other)
			}
			group[key] = row
		}
	}
}

func BenchmarkNew(b *testing.B) {
	entries := mustEmbedded(b).Entries
	for b.Loop() {
		New(entries)
	}
}

func TestFind_everyTitle(t *testing.T) {
	x := mustEmbedded(t)
	for _, e := range x.Entries {
		for _, title := range []string{e.Title.En, e.Title.Zh} {
			if got := firstIDs(x, title); title != "" && !slices.Contains(got, e.ID) {
				t.Errorf("%q finds %v, want %s", title, got, e.ID)
			}
		}
	}
}

func TestFind_otherWaysToAsk(t *testing.T) {
	const least = 3 // in each language
	x := mustEmbedded(t)
	for _, e := range x.Entries {
		chinese := 0
		for _, question := range e.alsoAsked {
			if IsChinese(question) {
				chinese++
			}
			if got := firstIDs(x, question); !slices.Contains(got, e.ID) {
				t.Errorf("%q finds %v, want %s", question, got, e.ID)
			}
		}
		required := e.Kind == catalog.CardText || slices.Contains(syllabus.Path(), e.ID)
		if english := len(e.alsoAsked) - chinese; required && min(english, chinese) < least {
			t.Errorf("%s has %d English and %d Chinese ways to ask, want %d of each", e.ID, english, chinese, least)
		}
	}
}

func TestFind_questionFindsItsAnswer(t *testing.T) {
	x := mustEmbedded(t)
	for query, want := range map[string]string{
		"分布式锁怎么优化":                                    "q-throughput",
		"分散式鎖怎麼優化":                                    "q-throughput",
		"什么是分布式锁":                                     "lock",
		"What is a distributed lock?":                 "lock",
		"Can you explain what a distributed lock is?": "lock",
		"分布式锁应该具备哪些特性":                                "q-lock",
		"可重入怎么实现":                                     "q-reentrant",
		"JoinPointMatch was NOT bound":                "q-aspect",
		"How did you use it in your project?":         "q-project",
		"ZAB":                                         "zab",
		"客观下线":                                        "odown",
		"持久节点":                                        "ephemeral",
		"SETEX":                                       "setex",
		"状态机":                                         "state-machine",
		"过期写入":                                        "fencing/01-stale-write",
	} {
		if got := firstIDs(x, query); slices.Index(got, want) != 0 {
			t.Errorf("%q finds %v, want %s first", query, got, want)
		}
	}
}

func TestFind_librariesAndErrors(t *testing.T) {
	x := mustEmbedded(t)
	for want, queries := range map[string][]string{
		"hash-tag": {
			"CROSSSLOT", "CROSSSLOT Keys in request don't hash to the same slot", "hash tags", "hashtag", "哈希槽", "哈希标签",
		},
		"redlock-deprecated": {
			"Why did Redisson deprecate Redlock?", "redlock deprecated", "RedissonRedLock deprecated",
			"Redisson 为什么废弃红锁", "红锁被弃用",
		},
		"python": {
			"python", "redis-py", "Is redis-py's Lock safe?", "python redis lock", "redis-py 的锁安全吗",
		},
		"context-canceled": {
			"context canceled", "context cancelled", "unlock context canceled", "context deadline exceeded", "解锁报 context canceled",
		},
	} {
		for _, query := range queries {
			if got := firstIDs(x, query); slices.Index(got, want) != 0 {
				t.Errorf("%q finds %v, want %s first", query, got, want)
			}
		}
	}
}

func TestFind_incidents(t *testing.T) {
	x := mustEmbedded(t)
	for query, want := range map[string]string{
		"@Transactional unlock before commit":                                   "unlock-before-commit",
		"lock released before transaction committed":                            "unlock-before-commit",
		"事务提交前释放锁":                                                              "unlock-before-commit",
		"Spring service unlocks Redisson in finally, and we get duplicate rows": "unlock-before-commit",
		"check if exists then insert under redis lock still creates duplicates": "unlock-before-commit",
		"synchronized with @Transactional not working, two records saved":       "unlock-before-commit",
		"@Transactional 和 Redisson 一起用，锁失效，出现重复记录":                              "unlock-before-commit",
		"先查后插加了锁仍然有两条数据":                                                        "unlock-before-commit",
		"check outside of the lock":                                             "check-before-lock",
		"支付回调重复入账":                                                              "check-before-lock",
		"stale read after acquiring lock, repeatable read":                      "snapshot-before-lock",
		"可重复读 加锁后读到旧数据":                                                         "snapshot-before-lock",
		"pg_advisory_unlock current transaction is aborted":                     "unlock-in-aborted",
		"事务报错后咨询锁没释放":                                                           "unlock-in-aborted",
		"select for update subquery stale":                                      "count-while-locking",
		"for update 子查询":                                                        "count-while-locking",
	} {
		if got := firstIDs(x, query); !slices.Contains(got, "incidents/"+want) {
			t.Errorf("%q finds %v, want %s", query, got, want)
		}
	}
}

func TestFind_traditionalRanksLikeSimplified(t *testing.T) {
	x := mustEmbedded(t)
	for traditional, simplified := range map[string]string{"看門狗": "看门狗", "主從切換導致鎖丟失": "主从切换导致锁丢失"} {
		if got, want := firstIDs(x, traditional), firstIDs(x, simplified); len(got) == 0 || !slices.Equal(got, want) {
			t.Errorf("%s finds %v, want %v", traditional, got, want)
		}
	}
}

// firstIDs returns the three best matches of any kind.
func firstIDs(x *Index, query string) (ids []string) {
	for _, m := range x.Parse(query).Find() {
		ids = append(ids, m.ID)
	}
	return ids[:min(3, len(ids))]
}

func TestFind_goLibraries(t *testing.T) {
	x := mustEmbedded(t)
	for library, queries := range map[string][]string{
		"redsync":      {"redsync", "go-redsync/redsync"},
		"redislock":    {"redislock", "bsm/redislock"},
		"concurrency":  {"concurrency", "etcd concurrency", "etcd 的 concurrency"},
		"go-zookeeper": {"go-zookeeper", "go-zookeeper/zk"},
		"consul/api":   {"consul/api", "hashicorp/consul/api"},
		"pgx":          {"pgx", "jackc/pgx"},
	} {
		for _, query := range queries {
			q := x.Parse(query)
			found := q.Find()
			if len(found) == 0 {
				t.Errorf("%q finds nothing", query)
				continue
			}
			for _, text := range []string{found[0].Text.En, found[0].Text.Zh} {
				if excerpt := q.Excerpt(text); found[0].ID != "go" || !strings.Contains(excerpt, library) {
					t.Errorf("%q finds %s first, with %q; want the guide's page go on %s", query, found[0].ID, excerpt, library)
				}
			}
		}
		for _, question := range []string{"how do I use " + library, library + " 怎么用"} {
			if got := firstIDs(x, question); slices.Index(got, "go") != 0 {
				t.Errorf("%q finds %v, want go first", question, got)
			}
		}
	}
}
