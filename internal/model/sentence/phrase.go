package sentence

import (
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// Phrase is a label of a picture. ID and Args are its claim, which tests compare with the run, and Forms
// are its words. The zero value is no label.
type Phrase struct {
	ID    string
	Args  []any
	Forms []i18n.Text // longest first; they may contain names from a user's file
}

// Say returns the phrase with an ID from phrases*.go and the operands that it lists. An unknown ID has no forms.
func Say(id string, args ...any) Phrase {
	p := Phrase{ID: id, Args: args}
	words := slices.Clone(args)
	for i, arg := range args {
		if inner, ok := arg.(Phrase); ok {
			words[i] = inner.Text()
		}
	}
	words = append(words, "")
	optional := fmt.Sprintf("%%[%d]s", len(words)) // once an operand is numbered, fmt lets a form leave others out
	for _, pair := range formatsOf(id) {
		form := i18n.Sprintf(pair[0]+optional, pair[1]+optional, words...)
		p.Forms = append(p.Forms, form)
	}
	return p
}

// phrasebook maps IDs to formats in English and Chinese, longest first.
type phrasebook map[string][][2]string

func formatsOf(id string) [][2]string {
	for _, book := range []phrasebook{phrases, gists} {
		if formats, ok := book[id]; ok {
			return formats
		}
	}
	return nil
}

// or returns p, or other if p is zero.
func (p Phrase) or(other Phrase) Phrase {
	if p.IsZero() {
		return other
	}
	return p
}

// IsZero reports whether there is no label.
func (p Phrase) IsZero() bool { return len(p.Forms) == 0 }

// Text returns the longest form, or the zero Text.
func (p Phrase) Text() i18n.Text {
	if p.IsZero() {
		return i18n.Text{}
	}
	return p.Forms[0]
}
