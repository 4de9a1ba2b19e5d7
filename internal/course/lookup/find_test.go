package lookup

import (
	"strings"
	"testing"
)

func TestPlain_tableAndCode(t *testing.T) {
	got := Plain("| store | **guard** |\n|---|:-:|\n| S3 | `If-None-Match: *` |")
	if want := "store · guard\n\nS3 · If-None-Match: *"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFind(t *testing.T) {
	entries := []Entry{
		{ID: "a", Title: "Release", Text: "First. See [the **docs**](https://example.org/watchdog)."},
		{ID: "b", Title: "Pauses", Text: "A pauses. The watchdog renews `leases`."},
		{ID: "c", Title: "Watchdog", Text: "It renews."},
		{ID: "d", Title: "续期", Text: "先加锁。看门狗向 Redis 续期。"},
		{ID: "e", Text: strings.Repeat("word ", 30) + "needle."},
	}
	for query, want := range map[string]string{
		"WATCHDOG":       "c: It renews.|b: The watchdog renews leases.|",
		"lease":          "b: The watchdog renews leases.|",
		"ｄｏｃｓ":           "a: See the docs.|",
		"watchdog first": "",
		"redis看门狗续期？":    "d: 看门狗向 Redis 续期。|",
		"看门狗崩溃":          "",
		"needle":         "e: … word word word word word needle.|",
	} {
		got := ""
		for _, m := range Find(entries, Words(query)) {
			got += m.ID + ": " + m.Excerpt + "|"
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", query, got, want)
		}
	}
}
