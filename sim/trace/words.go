package trace

import (
	"regexp"
	"slices"
	"strings"
)

// chinese is the only language besides English.
const chinese = "zh"

// wording puts one kind of fact into words.
type wording struct {
	id               string
	english, chinese templates
}

// templates contain {1} for a fact's first argument, and so on.
type templates struct {
	full  string
	short []string // longest first
}

func say(id, en, zh string) wording { return wording{id, templates{full: en}, templates{full: zh}} }

// orShort adds abbreviations, separated by bars.
func (w wording) orShort(en, zh string) wording {
	w.english.short, w.chinese.short = strings.Split(en, "|"), strings.Split(zh, "|")
	return w
}

var wordings = func() map[string]wording {
	byID := map[string]wording{}
	for _, w := range slices.Concat(eventWords, reasonWords, partWords, termWords) {
		byID[w.id] = w
	}
	return byID
}()

// separators join the items of a series.
var separators = map[string]struct{ english, chinese, chinesePair string }{
	"list":    {", ", ", ", ", "},
	"and":     {" and ", "、", " 和 "},
	"clauses": {"; ", "；", "；"},
}

// String returns the fact in English.
func (f Fact) String() string { return f.In("en") }

// In returns the fact in Chinese if lang is "zh", and otherwise in English. An unknown
// fact is rendered as "?".
func (f Fact) In(lang string) string {
	if f.id == "" {
		text, _ := f.body.(string)
		return text
	}
	args := f.argsIn(lang)
	switch sep, isSeries := separators[f.id]; {
	case !isSeries:
		return fill(f.templates(lang).full, args, lang)
	case lang != chinese:
		return strings.Join(args, sep.english)
	case len(args) == 2:
		return typeset(strings.Join(args, sep.chinesePair))
	default:
		return typeset(strings.Join(args, sep.chinese))
	}
}

// Short returns the abbreviations of [Fact.In], longest first, or nil if there are none.
func (f Fact) Short(lang string) (forms []string) {
	args := f.argsIn(lang)
	for _, template := range f.templates(lang).short {
		forms = append(forms, fill(template, args, lang))
	}
	return forms
}

func (f Fact) templates(lang string) templates {
	switch w, known := wordings[f.id]; {
	case !known:
		return templates{full: "?"}
	case lang == chinese:
		return w.chinese
	default:
		return w.english
	}
}

func (f Fact) argsIn(lang string) (args []string) {
	for c, ok := f.body.(cell); ok; c, ok = c.next.(cell) {
		args = append(args, c.arg.In(lang))
	}
	return args
}

// fill replaces the slots of a template. A slot without an argument stays as it is.
func fill(template string, args []string, lang string) string {
	out := make([]byte, 0, 128)
	for rest := template; rest != ""; {
		if len(rest) >= 3 && rest[0] == '{' && rest[2] == '}' && int(rest[1]-'1') < len(args) {
			out, rest = append(out, args[rest[1]-'1']...), rest[3:]
		} else {
			out, rest = append(out, rest[0]), rest[1:]
		}
	}
	if lang == chinese {
		return typeset(string(out))
	}
	return string(out)
}

var (
	hanSpace = regexp.MustCompile(`(\p{Han}) (\p{Han})`)
	hanComma = regexp.MustCompile(`(\p{Han}), `)
)

// typeset corrects the spaces and commas next to arguments that are Chinese themselves.
func typeset(text string) string {
	return hanComma.ReplaceAllString(hanSpace.ReplaceAllString(text, "$1$2"), "$1，")
}
