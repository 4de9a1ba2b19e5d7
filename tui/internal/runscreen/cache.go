package runscreen

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/figure"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// Cache keeps the layouts of one lesson. The zero value is ready to use.
type Cache struct {
	screen  screenKey
	layouts map[layoutKey]*layout
	cards   map[layoutKey]heights
	bare    map[bareKey]*figure.Figure
	ending  *scene.Ending
}

type screenKey struct {
	theme         *looks.Theme
	lang          i18n.Lang
	width, height int
}

type layoutKey struct {
	run     *Prepared
	width   int
	setting string // see [View.Setting]
}

type bareKey struct {
	run                 *Prepared
	until, width, spare int
	density             figure.Density
	alike               *figure.Figure
}

// Forget drops all layouts, so that the next ones suit the variants that have loaded since.
func (c *Cache) Forget() { *c = Cache{} }

func (v *View) cache() *Cache {
	if key := (screenKey{v.Theme, v.Lang, v.Width, v.Height}); v.Cache.screen != key {
		*v.Cache = Cache{
			screen: key, layouts: map[layoutKey]*layout{}, cards: map[layoutKey]heights{}, bare: map[bareKey]*figure.Figure{},
		}
	}
	return v.Cache
}

func (v *View) bareFigure(key bareKey) *figure.Figure {
	if v.cache().bare[key] == nil {
		v.Cache.bare[key] = figure.New(key.run.Scene, figure.Options{
			Theme: v.Theme, Lang: v.Lang, Width: key.width, Density: key.density, Spare: key.spare, Bare: true, Until: key.until, Alike: key.alike,
		})
	}
	return v.Cache.bare[key]
}
