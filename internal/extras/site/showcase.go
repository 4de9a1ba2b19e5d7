package site

import (
	"bytes"
	"context"
	"encoding/base64"
	"html/template"

	"github.com/lockstep-sim/lockstep/internal/web/page"
	"github.com/lockstep-sim/lockstep/internal/web/picture"
)

// showcase is the lesson whose slider the front page has.
const showcase = "redis/02-del-mis-delete"

// hero is the top of the front page.
type hero struct {
	Href, Title string
	Minutes     int
	Data        template.JS
	Picture     template.URL // for a reader without script
}

func (d document) hero(ctx context.Context) (h hero, err error) {
	src := d.site.embedded(showcase)
	data, err := page.SliderData(ctx, src, d.Lang, words["partCure"])
	if err != nil {
		return h, err
	}
	rec, err := d.site.lib.Open(ctx, showcase, "")
	if err != nil {
		return h, err
	}
	lesson, _ := src.Lesson(d.Lang)
	var svg bytes.Buffer
	err = picture.SVG(&svg, picture.Selection{ID: showcase, Title: lesson.Title, Recording: rec, Lang: d.Lang})
	return hero{
		Href: coursePath(showcase) + d.fragment(), Title: lesson.Title,
		Minutes: d.site.lib.Minutes(showcase), Data: template.JS(data),
		Picture: template.URL("data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString(svg.Bytes())),
	}, err
}
