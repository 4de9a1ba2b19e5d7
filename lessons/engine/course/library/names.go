package library

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/base/lessonid"
	"github.com/lockstep-sim/lockstep/base/textfile"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/scenarios"
)

// courseNumber matches a lesson's number in the course, as in "3" or "3/7".
var courseNumber = regexp.MustCompile(`^\d+(/\d+)?$`)

// IsCourseNumber reports whether a name has the form of a number in the course.
func IsCourseNumber(name string) bool { return courseNumber.MatchString(textfile.Narrow(name)) }

// Numbered implements [catalog.Library].
func (*Library) Numbered() []string { return manifest.Numbered() }

// Resolve returns the ID of the lesson that a user names: by its number, or as [scenarios.Resolve] takes it.
// A number may be followed by the length of the first part, or by that of the released course, as in "3/12".
func Resolve(name string) (string, error) {
	if !IsCourseNumber(name) {
		return scenarios.Resolve(name)
	}
	if _, err := manifest.LoadOrder(); err != nil {
		return "", err
	}
	number, of, _ := strings.Cut(textfile.Narrow(name), "/")
	numbered, first := manifest.Numbered(), syllabus.Acts()[0].Lessons
	if of == strconv.Itoa(len(first)) {
		numbered = first
	}
	n, _ := strconv.Atoi(number) // one that overflows is out of range too
	if n < 1 || n > len(numbered) || of != "" && of != strconv.Itoa(len(numbered)) {
		return "", fmt.Errorf("the course has the lessons 1 to %d, and no %s: the others have IDs such as redis/20", len(first), name)
	}
	return numbered[n-1], nil
}

// ShortID returns a lesson's ID up to its number, such as redis/02, if that is unambiguous.
func ShortID(id string) string {
	short := lessonid.Short(id)
	if full, err := scenarios.Resolve(short); err == nil && full == id {
		return short
	}
	return id
}

// File implements [catalog.Library].
func (l *Library) File(id string) string {
	switch {
	case l.Watches(id):
		return id
	case l.isRecording(id):
		return l.recorded.path
	}
	return ""
}

// Command returns the shell command that opens a setup at a moment, which may be empty.
func (l *Library) Command(s catalog.Setup, at string) string {
	switch {
	case l.Watches(s.Lesson):
		s.Lesson = l.own.Load().sc.File
	case l.isRecording(s.Lesson):
		s = catalog.Setup{Lesson: l.recorded.path}
	default:
		s.Lesson = ShortID(s.Lesson)
	}
	return catalog.Command(s, at)
}
