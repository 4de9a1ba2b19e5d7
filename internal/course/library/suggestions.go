package library

import (
	"github.com/lockstep-sim/lockstep/internal/course/lessondata"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

var _ catalog.Suggester = (*Library)(nil)

// AskedNext implements [catalog.Suggester].
func (*Library) AskedNext() (ids []string) {
	lessondata.MustDecode("asked-next", &ids)
	return ids
}
