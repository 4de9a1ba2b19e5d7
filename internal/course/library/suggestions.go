package library

import (
	"sync"

	"github.com/lockstep-sim/lockstep/internal/base/lessonid"
	"github.com/lockstep-sim/lockstep/internal/course/lessondata"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

var _ catalog.Suggester = (*Library)(nil)

var dares = sync.OnceValue(func() (byShortID map[string]catalog.Dare) {
	lessondata.MustDecode("dares", &byShortID)
	return byShortID
})

// Dare implements [catalog.Suggester].
func (*Library) Dare(id string) catalog.Dare { return dares()[lessonid.Short(id)] }

// AskedNext implements [catalog.Suggester].
func (*Library) AskedNext() (ids []string) {
	lessondata.MustDecode("asked-next", &ids)
	return ids
}
