package catalog

import "github.com/lockstep-sim/lockstep/internal/base/i18n"

// Approach is a kind of lock with a short path of lessons, which ends at its one-file lock.
type Approach struct {
	ID      string    // such as "etcd"; it can be part of a file's name
	Name    i18n.Text // such as "row locks"
	Idea    i18n.Text // plain text of at most 50 columns
	Lessons []string  // IDs, in order; Redis has those of the course, and no other path has any of them
	File    string    // as [Library.Source] takes it
}

// FinishedLock returns the approach that the course builds, for the two lessons that offer its file:
// the one that finishes it, and the course's last.
func (c *Content) FinishedLock(lesson string) (built Approach, offered bool) {
	approaches, course := c.Approaches(), c.Path()
	if len(approaches) == 0 || len(course) == 0 {
		return Approach{}, false
	}
	built = approaches[0]
	return built, lesson == built.Lessons[len(built.Lessons)-1] || lesson == course[len(course)-1]
}
