package progress

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
)

// LessonState is the progress in one lesson.
type LessonState struct {
	Seen   []string `json:"seen,omitempty"` // the variants seen to their end
	Done   bool     `json:"done,omitempty"`
	Resume Resume   `json:"resume,omitzero"`
	Own    []Own    `json:"own,omitempty"`
	// A program that predates Answers, Broke and Shown drops them when it saves.
	Answers map[string]Guess `json:"answers,omitempty"`
	Broke   bool             `json:"broke,omitempty"` // see [Store.SetBroke]
	Shown   []string         `json:"shown,omitempty"` // the phases whose answers the learner has seen
}

// Finished reports whether the lesson is done, and the learner is not in the middle of taking it again.
func (l LessonState) Finished() bool { return l.Done && l.Resume == Resume{} }

// Resume is where the learner left a lesson. The zero value means the beginning.
type Resume struct {
	Variant string `json:"variant"` // or the name of a phase, without a step
	Step    int    `json:"step"`
	Time    string `json:"time"` // as shown, such as "403 ms"
}

// Own is a variant that the learner made.
type Own struct {
	Name string   `json:"name"`
	Base string   `json:"base"` // the lesson's variant that it changes
	If   []string `json:"if,omitempty"`
	Set  []string `json:"set,omitempty"`
}

func (o Own) equal(p Own) bool {
	return o.Name == p.Name && o.Base == p.Base && slices.Equal(o.If, p.If) && slices.Equal(o.Set, p.Set)
}

// AddFile declares that a lesson comes from a file. Its progress is then kept under the
// file's absolute path.
func (s *Store) AddFile(id, file string) {
	path, err := filepath.Abs(file)
	if err != nil {
		return
	}
	if target, err := filepath.EvalSymlinks(path); err == nil {
		path = target
	}
	s.files[id] = path
}

func (s *Store) key(id string) string { return cmp.Or(s.files[id], id) }

// Lesson returns the progress in a lesson. The caller must not modify its slices or maps.
func (s *Store) Lesson(id string) LessonState { return s.known.Lessons[s.key(id)] }

// Seen reports whether a variant has been seen to its end.
func (s *Store) Seen(id, variant string) bool { return slices.Contains(s.Lesson(id).Seen, variant) }

func (s *Store) changeLesson(id string, edit func(*LessonState)) {
	id = s.key(id)
	s.change(func(r *record) {
		l := r.Lessons[id]
		l.Own = slices.Clone(l.Own) // callers may still hold the old list
		edit(&l)
		r.Lessons[id] = l
	})
}

// Finish records that a variant has been seen to its end. A lesson is done after its route,
// and stays done if the route changes.
func (s *Store) Finish(lesson catalog.Lesson, variant string) {
	if l := s.Lesson(lesson.ID); s.Seen(lesson.ID, variant) && (l.Done || l.Missing(lesson) != "") {
		return
	}
	s.changeLesson(lesson.ID, func(l *LessonState) {
		l.Seen = setMember(l.Seen, variant, true)
		l.Done = l.Done || l.Missing(lesson) == ""
	})
}

// SetDone records that the learner has reached the end of a route without variants.
func (s *Store) SetDone(id string) {
	if !s.Lesson(id).Done {
		s.changeLesson(id, func(l *LessonState) { l.Done = true })
	}
}

// Missing returns the first variant of the lesson's route that has not been seen, or "".
func (l LessonState) Missing(lesson catalog.Lesson) string {
	for _, name := range route.MainVariants(lesson) {
		if !slices.Contains(l.Seen, name) {
			return name
		}
	}
	return ""
}

// SetResume records where to go on. Positions change with every key, so they are saved
// only along with other changes and by [Store.Flush].
func (s *Store) SetResume(id string, at Resume) {
	if s.Lesson(id).Resume != at {
		s.known.setResume(s.key(id), at)
		s.moved[s.key(id)] = at
	}
}

// Latest returns the ID of the course's lesson in which the learner last moved, or "".
func (s *Store) Latest() string { return s.known.Latest }

// SetLatest records the lesson for [Store.Latest].
func (s *Store) SetLatest(id string) {
	if s.Latest() != id {
		s.change(func(r *record) { r.Latest = id })
	}
}

// PutOwn adds an own variant, or replaces the one with the same name.
func (s *Store) PutOwn(id string, own Own) {
	own.If, own.Set = slices.Clone(own.If), slices.Clone(own.Set)
	if old, _ := s.Lesson(id).FindOwn(own.Name); !old.equal(own) {
		s.changeLesson(id, func(l *LessonState) { l.replace(old, own) })
	}
}

// RemoveOwn removes an own variant, if it exists.
func (s *Store) RemoveOwn(id, name string) {
	if old, ok := s.Lesson(id).FindOwn(name); ok {
		s.changeLesson(id, func(l *LessonState) {
			l.Own, l.Seen = slices.DeleteFunc(l.Own, old.equal), setMember(l.Seen, name, false)
		})
	}
}

// RenameOwn renames an own variant, if it exists.
func (s *Store) RenameOwn(id, from, to string) {
	old, ok := s.Lesson(id).FindOwn(from)
	if !ok || from == to {
		return
	}
	renamed, seen := old, s.Seen(id, from)
	renamed.Name = to
	s.changeLesson(id, func(l *LessonState) {
		l.replace(old, renamed)
		l.Seen = setMember(setMember(l.Seen, from, false), to, seen)
	})
	if at := s.Lesson(id).Resume; at.Variant == from {
		at.Variant = to
		s.SetResume(id, at)
	}
}

// FindOwn returns the own variant with a name.
func (l LessonState) FindOwn(name string) (own Own, ok bool) {
	if i := l.ownIndex(name); i >= 0 {
		return l.Own[i], true
	}
	return Own{}, false
}

func (l LessonState) ownIndex(name string) int {
	return slices.IndexFunc(l.Own, func(o Own) bool { return o.Name == name })
}

// replace puts own in the place of old, or appends it. Another program may have saved a
// different variant under the same name; that one gets a number instead of being lost.
func (l *LessonState) replace(old, own Own) {
	l.Own = slices.DeleteFunc(l.Own, own.equal)
	at := slices.IndexFunc(l.Own, old.equal)
	if other := l.ownIndex(own.Name); other >= 0 && other != at {
		name := own.Name
		for n := 2; l.ownIndex(name) >= 0; n++ {
			name = fmt.Sprintf("%s (%d)", own.Name, n)
		}
		l.Own[other].Name = name
	}
	if at < 0 {
		l.Own = append(l.Own, own)
		return
	}
	l.Own[at] = own
}
