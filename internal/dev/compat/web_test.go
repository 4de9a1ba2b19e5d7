package compat_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/lessonid"
	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// relabelled maps the released label of an option to its current wording.
var relabelled = map[string]string{}

// TestPlay_releasedLinks checks that "pick=N" means the same option, with the same outcome.
// Package site opens the links in a browser.
func TestPlay_releasedLinks(t *testing.T) {
	each(t, "links.json", func(t *testing.T, file string) {
		var links []struct {
			Page, Fragment, Move, Option string
			Wins                         bool
		}
		decodeFile(t, file, &links)
		lib, games := library.New(nil), map[string]*catalog.Game{}
		for _, link := range links {
			if link.Option == "" {
				continue
			}
			params, err := url.ParseQuery(link.Fragment)
			must(t, err)
			pick, err := strconv.Atoi(params.Get("pick"))
			must(t, err)
			id := strings.TrimSuffix(strings.TrimPrefix(link.Page, "path/"), ".html")
			if games[id+link.Move] == nil {
				games[id+link.Move], err = lib.Play(t.Context(), id, link.Move)
				must(t, err)
			}
			options := games[id+link.Move].Options
			if pick > len(options) {
				t.Fatalf("%+v: the move has only %d options", link, len(options))
			}
			o := options[pick-1]
			if label := o.Label.En; o.Wins != link.Wins || label != link.Option && label != relabelled[link.Option] {
				t.Errorf("%+v: the option is %q, and wins: %v", link, label, o.Wins)
			}
		}
	})
}

// A browser stores an answer under the number of its question, so a variant's questions must keep their order.
func TestProgress_releasedQuestionNumbers(t *testing.T) {
	want := []string{
		"choose/01 row/1 b-waits",
		"database/01 insert-only/1 a-crashes",
		"redis/05 watchdog-crash/1 a-crashes",
		"redis/05 watchdog/1 first-renewal",
		"redis/09 lost-token/1 a-writes",
		"why/01 local-mutex/1 two-hold",
		"why/01 shared-lock/1 others-wait",
		"why/03 early-snapshot/1 b-sees-nothing",
	}
	var storage map[string]string
	decodeFile(t, "testdata/4ddd3021/storage.json", &storage)
	var progress map[string]struct{ Answers map[string]bool }
	must(t, json.Unmarshal([]byte(storage["lockstep-progress"]), &progress))
	lib := library.New(nil)
	var got []string
	for id, lesson := range progress {
		for key := range lesson.Answers {
			variant, _, _ := strings.Cut(key, "/")
			r, err := lib.Open(t.Context(), id, variant)
			must(t, err)
			for i, q := range catalog.TextIn(r, i18n.English).Predictions {
				if key == fmt.Sprintf("%s/%d", variant, i+1) {
					got = append(got, lessonid.Short(id)+" "+key+" "+q.Mark)
				}
			}
		}
	}
	slices.Sort(got)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}
