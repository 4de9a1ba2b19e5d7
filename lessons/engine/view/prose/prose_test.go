package prose

import (
	"strings"
	"testing"

	"github.com/yuin/goldmark/v2/renderer/html"
)

func TestParse_dialect(t *testing.T) {
	for src, want := range map[string]string{
		"**锁没了。**于是":          "<strong>锁没了。</strong>于是",
		"是**“锁”**吗":           "是<strong>“锁”</strong>吗",
		"用**`DEL`**删":         "用<strong><code>DEL</code></strong>删",
		"**甲。**和*乙。*B":        "<strong>甲。</strong>和<em>乙。</em>B",
		"甲 * 乙 * 丙":           "甲 * 乙 * 丙",
		"2*TTL and 3*TTL":     "2*TTL and 3*TTL",
		"*lease*s":            "<em>lease</em>s",
		"锁已经\n不在了":            "锁已经不在了",
		"用 SET\n加锁":           "用 SET\n加锁",
		"**没了。**\nRedis\n（甲）": "<strong>没了。</strong>Redis（甲）",
		"<b>x</b>":            "&lt;b&gt;x&lt;/b&gt;",
	} {
		var got strings.Builder
		if err := html.New().Render(&got, []byte(src), Parse([]byte(src))); err != nil || got.String() != "<p>"+want+"</p>\n" {
			t.Errorf("%q gives %q (error: %v), want %q", src, &got, err, want)
		}
	}
}

func TestCode(t *testing.T) {
	for text, want := range map[string]string{
		"<b>*x*</b>":  "&lt;b&gt;*x*&lt;/b&gt;",
		"`a` ``*b*``": "`a` ``*b*``",
		"a\n\n# b":    "a  # b",
	} {
		var got strings.Builder
		src := []byte(Code(text))
		if err := html.New().Render(&got, src, Parse(src)); err != nil || got.String() != "<p><code>"+want+"</code></p>\n" {
			t.Errorf("%q gives %q (error: %v), want %q", text, &got, err, want)
		}
	}
}
