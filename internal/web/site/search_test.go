package site

import (
	"fmt"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/course/lookup"
	"github.com/lockstep-sim/lockstep/internal/web/page/browsertest"
)

func TestSearch_ranksLikeTheCommand(t *testing.T) {
	b, dir, s := browsertest.Start(t), t.TempDir(), newSite(t)
	for _, path := range []string{Index, searchPath} {
		data, err := s.Render(t.Context(), path)
		must(t, err)
		must(t, os.WriteFile(filepath.Join(dir, path), data, 0o600))
	}
	table, err := os.ReadFile("../../course/lookup/testdata/tuning.tsv")
	must(t, err)
	queries := []string{"redl", "ＲＥＤＬＯＣＫ", "unleasing renewably", "myWatchdogURL", "constructor __proto__", "锁", "the", "größe"}
	queries = append(queries, "lock expierd", "redlok", "watchdgo", "zoookeeper", "fencong", "xedlock", "rdelok", "Redis/2", "3", "13")
	for _, row := range strings.Split(string(table), "\n")[:30] {
		queries = append(queries, strings.Split(row, "\t")[1:3]...)
	}
	index, err := lookup.Embedded()
	must(t, err)
	b.Open("file://" + filepath.ToSlash(dir) + "/index.html#lang=en")
	for _, query := range queries {
		var got []string
		b.Eval(fmt.Sprintf(`document.getElementById("count").textContent = ""; location.hash = "lang=en&q=%s"`, url.QueryEscape(query)), new(string))
		b.Wait(`document.getElementById("count").textContent !== ""`)
		b.Eval(`[...document.querySelectorAll("#results b")].map(b => b.textContent)`, &got)
		if want := titlesAsListed(index.Parse(query).Find()); !slices.Equal(got, want) {
			t.Errorf("%s:\n got %q\nwant %q", query, got, want)
		}
	}
}

// titlesAsListed puts the best five matches of each kind first.
func titlesAsListed(matches []lookup.Match) []string {
	var best [4][]string
	var others []string
	for _, m := range matches {
		if len(best[m.Kind]) < 5 {
			best[m.Kind] = append(best[m.Kind], m.Title.En)
		} else {
			others = append(others, m.Title.En)
		}
	}
	return append(slices.Concat(best[:]...), others...)
}
