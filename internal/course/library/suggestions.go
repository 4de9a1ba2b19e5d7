package library

import (
	"github.com/lockstep-sim/lockstep/internal/course/lessondata"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// AskedNext implements [catalog.Builtin].
func (*Library) AskedNext() (ids []string) {
	lessondata.MustDecode("asked-next", &ids)
	return ids
}

// Real implements [catalog.Builtin]. The runs of real libraries are an extra, so it finds none.
func (*Library) Real(string) (catalog.Real, bool) { return catalog.Real{}, false }
