package progress

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"
)

// version must grow with every new field whose loss would hurt, because older programs drop
// unknown fields. They do not save at all to a file of a higher version.
const version = 1

// maxSize limits the file, in bytes. It leaves room for some 20,000 own variants.
const maxSize = 4 << 20

var (
	errNewer    = errors.New("written by a newer lockstep")
	errTooLarge = fmt.Errorf("larger than %d MiB", maxSize>>20)
)

// record is the file's contents.
type record struct {
	Version   int                    `json:"version"`
	Settings  Settings               `json:"settings"`
	Lessons   map[string]LessonState `json:"lessons,omitempty"`
	Latest    string                 `json:"latest,omitempty"`
	Practised []string               `json:"cards_practised,omitempty"`
	Again     []string               `json:"cards_again,omitempty"`
	Signs     []string               `json:"signs,omitempty"` // the kinds that have been explained
}

func newRecord() record {
	return record{Version: version, Settings: Settings{Questions: true}, Lessons: map[string]LessonState{}}
}

func (r *record) setResume(id string, at Resume) {
	l := r.Lessons[id]
	l.Resume = at
	r.Lessons[id] = l
}

func (r *record) encode() ([]byte, error) {
	var b bytes.Buffer
	e := json.NewEncoder(&b)
	e.SetIndent("", "  ")
	e.SetEscapeHTML(false)
	if err := e.Encode(r); err != nil {
		return nil, err
	}
	if b.Len() > maxSize {
		return nil, errTooLarge
	}
	return b.Bytes(), nil
}

// decode parses a file. Any error but errNewer describes damage.
func decode(data []byte) (record, error) {
	data = bytes.TrimPrefix(data, []byte("\ufeff"))
	if !utf8.Valid(data) {
		return record{}, errors.New("not UTF-8")
	}
	// The version is read alone first: a newer file may give other fields new types.
	var head struct{ Version int }
	switch err := json.Unmarshal(data, &head); {
	case err != nil:
		return record{}, withLine(data, err)
	case head.Version > version:
		return record{}, errNewer
	case head.Version < 1:
		return record{}, errors.New(`no "version"`)
	}
	r := newRecord()
	if err := json.Unmarshal(data, &r); err != nil {
		return record{}, withLine(data, err)
	}
	if r.Lessons == nil {
		r.Lessons = map[string]LessonState{}
	}
	for id, l := range r.Lessons {
		r.Lessons[id] = l.cleaned()
	}
	return r, nil
}

func withLine(data []byte, err error) error {
	line := func(offset int64) int { return 1 + bytes.Count(data[:min(int(offset), len(data))], []byte("\n")) }
	if e, ok := errors.AsType[*json.SyntaxError](err); ok {
		return fmt.Errorf("line %d: %w", line(e.Offset), err)
	}
	if e, ok := errors.AsType[*json.UnmarshalTypeError](err); ok {
		return fmt.Errorf("line %d: unexpected %s", line(e.Offset), e.Value)
	}
	return err
}

// cleaned makes a lesson from a hand-edited file safe to show and to copy: texts contain
// no control characters, and own variants have distinct names.
func (l LessonState) cleaned() LessonState {
	l.Resume = Resume{printable(l.Resume.Variant), max(l.Resume.Step, 0), printable(l.Resume.Time)}
	taken := map[string]bool{"": true}
	for i := range l.Own {
		o := &l.Own[i]
		o.Name, o.Base = printable(o.Name), printable(o.Base)
		for taken[o.Name] {
			o.Name = strings.TrimSpace(fmt.Sprintf("%s (%d)", o.Name, i+1))
		}
		taken[o.Name] = true
		for _, texts := range [][]string{o.If, o.Set} {
			for j, text := range texts {
				texts[j] = printable(text)
			}
		}
	}
	return l
}

func printable(text string) string {
	return strings.Map(func(r rune) rune {
		switch {
		case r == '\t':
			return ' '
		case unicode.IsControl(r), unicode.Is(unicode.Bidi_Control, r):
			return '?'
		}
		return r
	}, text)
}
