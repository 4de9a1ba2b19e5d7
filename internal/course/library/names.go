package library

import (
	"fmt"
	"regexp"
	"strconv"

	"github.com/lockstep-sim/lockstep/internal/base/lessonid"
	"github.com/lockstep-sim/lockstep/internal/base/textfile"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/scenarios"
)

// courseNumber matches a lesson's position in the course, as in "3" or "3/12".
var courseNumber = regexp.MustCompile(`^(\d+)(/\d+)?$`)

// IsCourseNumber reports whether a name has the form of a position in the course.
func IsCourseNumber(name string) bool { return courseNumber.MatchString(textfile.Narrow(name)) }

// Resolve returns the ID of the lesson that a user names: by its position in the course, or as
// [scenarios.Resolve] takes it.
func Resolve(name string) (string, error) {
	m, course := courseNumber.FindStringSubmatch(textfile.Narrow(name)), lessons.Path()
	if m == nil {
		return scenarios.Resolve(name)
	}
	n, _ := strconv.Atoi(m[1])
	if n < 1 || n > len(course) || m[2] != "" && m[2][1:] != strconv.Itoa(len(course)) {
		return "", fmt.Errorf("the course has the lessons 1 to %d, and no %s: the others have IDs such as redis/20", len(course), name)
	}
	return course[n-1], nil
}

// ShortID returns a lesson's ID up to its number, such as redis/02, if that is unambiguous.
func ShortID(id string) string {
	short := lessonid.Short(id)
	if full, err := scenarios.Resolve(short); err == nil && full == id {
		return short
	}
	return id
}

// File implements [catalog.Builtin].
func (l *Library) File(id string) string {
	switch {
	case l.Watches(id):
		return id
	case l.Recorded(id):
		return l.recorded.path
	}
	return ""
}

// Command returns the shell command that opens a setup at a moment, which may be empty.
func (l *Library) Command(s catalog.Setup, at string) string {
	switch {
	case l.Watches(s.Lesson):
		s.Lesson = l.own.Load().sc.File
	case l.Recorded(s.Lesson):
		s = catalog.Setup{Lesson: l.recorded.path}
	default:
		s.Lesson = ShortID(s.Lesson)
	}
	return catalog.Command(s, at)
}
