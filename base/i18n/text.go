// Package i18n holds texts in English and Chinese, and formats durations and counts for
// readers.
package i18n

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"
)

// Lang is a language of the interface and of the lesson texts.
type Lang string

// The languages.
const (
	English Lang = "en"
	Chinese Lang = "zh"
)

// Text is one text in both languages. The zero value means no text.
type Text struct{ En, Zh string }

// New returns a text. If it is a format, both forms must take the same arguments.
func New(en, zh string) Text { return Text{en, zh} }

// Same returns a text that needs no translation, such as a name.
func Same(s string) Text { return Text{s, s} }

// Of returns the text that render gives for each language.
func Of(render func(Lang) string) Text { return Text{render(English), render(Chinese)} }

// Sprintf is short for New(en, zh).With(args...).
func Sprintf(en, zh string, args ...any) Text { return Text{en, zh}.With(args...) }

// Join puts sep between the parts, and skips the empty ones.
func Join(sep Text, parts ...Text) Text {
	var en, zh []string
	for _, part := range parts {
		if !part.IsZero() {
			en, zh = append(en, part.En), append(zh, part.Zh)
		}
	}
	return Text{strings.Join(en, sep.En), closeGaps(strings.Join(zh, markGaps(sep.Zh)))}
}

// IsZero reports whether t is empty in both languages.
func (t Text) IsZero() bool { return t == Text{} }

// In returns the text in a language, or in English if the language is unknown.
func (t Text) In(lang Lang) string {
	if lang == Chinese {
		return t.Zh
	}
	return t.En
}

// Capitalized returns the text with its first English letter in upper case.
func (t Text) Capitalized() Text {
	if first, size := utf8.DecodeRuneInString(t.En); size > 0 {
		t.En = string(unicode.ToUpper(first)) + t.En[size:]
	}
	return t
}

// With fills in the arguments in both languages, as [Text.Format] does.
func (t Text) With(args ...any) Text {
	return Text{t.Format(English, args...), t.Format(Chinese, args...)}
}

// Format uses t as a format of package fmt. An argument that is a Text or a fact of a run
// is translated, and a time.Duration is written by [Duration].
func (t Text) Format(lang Lang, args ...any) string {
	args = translate(lang, args)
	if lang == Chinese {
		return closeGaps(fmt.Sprintf(markGaps(t.Zh), args...))
	}
	return fmt.Sprintf(t.En, args...)
}

func translate(lang Lang, args []any) []any {
	args = slices.Clone(args)
	for i, arg := range args {
		switch arg := arg.(type) {
		case Text:
			args[i] = arg.In(lang)
		case interface{ In(lang string) string }:
			args[i] = arg.In(string(lang))
		case time.Duration:
			args[i] = Duration(arg)
		}
	}
	return args
}

// gap stands for a space of a Chinese format, as opposed to one within an argument. It is a
// noncharacter, which Unicode reserves for such internal use.
const gap = "\ufdd0"

func markGaps(format string) string { return strings.ReplaceAll(format, " ", gap) }

// closeGaps turns each gap into a space, except between Chinese characters. Formats put
// spaces around their arguments, which is wrong when the argument is Chinese too.
func closeGaps(s string) string {
	out := make([]byte, 0, len(s))
	for part := range strings.SplitAfterSeq(s, gap) {
		s = s[len(part):]
		part, found := strings.CutSuffix(part, gap)
		out = append(out, part...)
		before, _ := utf8.DecodeLastRuneInString(part)
		after, _ := utf8.DecodeRuneInString(s)
		chinese := (before == '”' || unicode.Is(unicode.Han, before)) && (after == '“' || unicode.Is(unicode.Han, after))
		if found && !chinese {
			out = append(out, ' ')
		}
	}
	return string(out)
}

// MarshalJSON writes [English, Chinese], or one string if the two are equal.
func (t Text) MarshalJSON() ([]byte, error) {
	if t.En == t.Zh {
		return json.Marshal(t.En)
	}
	return json.Marshal([]string{t.En, t.Zh})
}

// UnmarshalJSON reads both forms of [Text.MarshalJSON].
func (t *Text) UnmarshalJSON(data []byte) error {
	if json.Unmarshal(data, &t.En) == nil {
		t.Zh = t.En
		return nil
	}
	return json.Unmarshal(data, &[]*string{&t.En, &t.Zh})
}
