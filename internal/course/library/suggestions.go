package library

import (
	"github.com/lockstep-sim/lockstep/internal/course/lessondata"
)

// AskedNext implements [catalog.Extras].
func (*Library) AskedNext() (ids []string) {
	lessondata.MustDecode("asked-next", &ids)
	return ids
}
