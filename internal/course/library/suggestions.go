package library

import (
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// AskedNext implements [catalog.Builtin].
func (*Library) AskedNext() []string {
	return []string{"redis/08-reentrant", "redis/03-get-then-del", "redis/20-wake-up"}
}

// Real implements [catalog.Builtin]. The runs of real libraries are an extra, so it finds none.
func (*Library) Real(string) (catalog.Real, bool) { return catalog.Real{}, false }
