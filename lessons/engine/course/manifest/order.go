package manifest

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

const orderFile = "order.yaml"

// Levels is the content of order.yaml: the lessons' IDs by level, in the order in which they are taken.
type Levels struct {
	Course         []Act
	Former         []string // see [Numbered]
	More, Advanced []string

	// Drafts has the lessons that the file does not list. Advanced ends with them.
	Drafts []string `yaml:"-"`
}

// Act is a part of the course.
type Act struct {
	Title   i18n.Text
	Lessons []string
}

// courseParts is the number of the course's parts, which the views rely on.
const courseParts = 2

// ByLevel returns the lessons of each level, as [LoadOrder] does.
func ByLevel() Levels {
	l, _ := LoadOrder()
	return l
}

// LoadOrder reads order.yaml. Callers must not change the result. If the file is malformed, the lessons
// still have a level: each part of the course has one, and its title is the error.
func LoadOrder() (Levels, error) {
	return Once(orderFile, func() (Levels, error) {
		ids, _ := fs.Glob(files, "*/[0-9]*")
		l, err := readOrder(ids)
		if err != nil {
			l = Levels{}
			for _, id := range ids[:courseParts] {
				l.Course = append(l.Course, Act{i18n.Same(err.Error()), []string{id}})
			}
		}
		listed := l.all()
		l.Drafts = slices.DeleteFunc(ids, func(id string) bool { return slices.Contains(listed, id) })
		l.Advanced = append(l.Advanced, l.Drafts...)
		return l, err
	})
}

func readOrder(ids []string) (l Levels, err error) {
	source, err := Decode(orderFile, &l)
	if err != nil {
		return l, err
	}
	c := checker{Manifest: &Manifest{source: source}}
	if len(l.Course) != courseParts {
		c.fail("course", "the course must have %d parts", courseParts)
	}
	seen := map[string]bool{}
	check := func(path string, list []string) {
		for i, id := range list {
			item := fmt.Sprintf("%s.%d", path, i)
			c.name(item, "lesson", id, ids)
			if seen[id] {
				c.fail(item, "the lesson %q is listed twice", id)
			}
			seen[id] = true
		}
	}
	for i, act := range l.Course {
		path := fmt.Sprintf("course.%d.lessons", i)
		c.require(path, len(act.Lessons) > 0)
		check(path, act.Lessons)
	}
	check("more", l.More)
	check("advanced", l.Advanced)
	c.names("former", "lesson", l.Former, ids)
	return l, errors.Join(c.errs...)
}

func (l Levels) course() (ids []string) {
	for _, act := range l.Course {
		ids = append(ids, act.Lessons...)
	}
	return ids
}

func (l Levels) all() []string { return slices.Concat(l.course(), l.More, l.Advanced) }

// Course returns the IDs of the course's lessons, in order.
func Course() []string { return ByLevel().course() }

// Numbered returns the IDs of the lessons that a number opens, from 1: the course's first part, and then the
// lessons that followed it in released versions.
func Numbered() []string { return slices.Concat(ByLevel().Course[0].Lessons, ByLevel().Former) }

// Order returns the IDs of all lessons, in the order in which they are taken.
func Order() []string { return ByLevel().all() }
