// Package progress remembers the learner's settings, finished lessons, own variants and
// interview cards between sessions. Several programs may share one file: each saves by
// repeating its own changes on the file's latest contents.
package progress

import "slices"

// Store holds the progress as this session knows it. Changes reach the file with
// [Store.Save]. A Store is not safe for concurrent use.
type Store struct {
	path     string // empty if nothing is stored
	known    record
	unsaved  []func(*record)
	moved    map[string]Resume // unsaved positions by lesson
	files    map[string]string // the absolute paths of lessons that are files, by ID
	due      bool              // unsaved has grown since the last attempt to save
	reported bool              // a failure to save has been reported
}

// Settings are the choices that apply to all lessons.
type Settings struct {
	Questions  bool   `json:"questions"`          // ask before decisive instants
	LaterSteps bool   `json:"later_steps"`        // show the steps after the cursor
	Lang       string `json:"language,omitempty"` // empty until the user switches
	// Theme names the terminal's background, "dark" or "light"; it is empty if unknown.
	// A program that predates Theme or Still drops it when it saves.
	Theme string `json:"theme,omitempty"`
	Still bool   `json:"still,omitempty"` // the picture jumps from stop to stop
}

// New returns an empty store without a file.
func New() *Store {
	return &Store{known: newRecord(), moved: map[string]Resume{}, files: map[string]string{}}
}

// change applies edit now, and again to the file's contents at the next save.
func (s *Store) change(edit func(*record)) {
	edit(&s.known)
	if s.path != "" {
		s.unsaved, s.due = append(s.unsaved, edit), true
	}
}

// Settings returns the current settings. At first only Questions is on.
func (s *Store) Settings() Settings { return s.known.Settings }

// SetQuestions switches the questions before decisive instants on or off.
func (s *Store) SetQuestions(on bool) { s.change(func(r *record) { r.Settings.Questions = on }) }

// SetLaterSteps shows or hides the steps after the cursor.
func (s *Store) SetLaterSteps(on bool) { s.change(func(r *record) { r.Settings.LaterSteps = on }) }

// SetStill turns motion off or on.
func (s *Store) SetStill(on bool) { s.change(func(r *record) { r.Settings.Still = on }) }

// SetLang records the language that the user switched to.
func (s *Store) SetLang(lang string) { s.change(func(r *record) { r.Settings.Lang = lang }) }

// SetTheme records the terminal's background; see [Settings].
func (s *Store) SetTheme(name string) { s.change(func(r *record) { r.Settings.Theme = name }) }

// Knows reports whether a kind of sign has been explained to the learner.
func (s *Store) Knows(sign string) bool { return slices.Contains(s.known.Signs, sign) }

// Learn records that a kind of sign has been explained.
func (s *Store) Learn(sign string) {
	if !s.Knows(sign) {
		s.change(func(r *record) { r.Signs = setMember(r.Signs, sign, true) })
	}
}

// CardResult is what the learner did with an interview card. The zero value means not practised.
type CardResult struct {
	Practised bool
	Again     bool // to be asked again
}

// Card returns the state of the card with an ID.
func (s *Store) Card(id string) CardResult {
	return CardResult{Practised: slices.Contains(s.known.Practised, id), Again: slices.Contains(s.known.Again, id)}
}

// SetCard records the state of a card.
func (s *Store) SetCard(id string, c CardResult) {
	if s.Card(id) != c {
		s.change(func(r *record) {
			r.Practised, r.Again = setMember(r.Practised, id, c.Practised), setMember(r.Again, id, c.Again)
		})
	}
}

// setMember returns a copy of list with or without item.
func setMember(list []string, item string, member bool) []string {
	list = slices.DeleteFunc(slices.Clone(list), func(s string) bool { return s == item })
	if member {
		list = append(list, item)
	}
	return list
}
