package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/web/picture"
	"github.com/lockstep-sim/lockstep/internal/web/runpage"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui"
)

type renderer func(context.Context, io.Writer, *Subject, *exportFlags) error

type exportFormat struct {
	name, ext string
	render    renderer
}

// exportFormats begin with the default.
var exportFormats = []exportFormat{
	{"html", ".html", renderPage},
	{"svg", ".svg", renderPicture(picture.SVG)},
	{"mermaid", ".mmd", renderPicture(picture.Mermaid)},
	{"text", ".txt", renderPicture(drawText)},
}

func drawText(w io.Writer, r picture.Selection) error { return picture.Text(w, r, tui.Lanes) }

func exportFormatNames() []string {
	return slicex.Map(exportFormats, func(f exportFormat) string { return f.name })
}

// chooseFormat returns the named format or, without a name, the one that suits the output file.
func chooseFormat(name, output string) (exportFormat, error) {
	ext := strings.ToLower(filepath.Ext(output))
	meant := func(f exportFormat) bool { return f.name == name || name == "" && f.ext == ext }
	if f := slicex.Find(exportFormats, meant); f.name != "" {
		return f, nil
	}
	if name == "" {
		if !slices.Contains([]string{".png", ".jpg", ".jpeg", ".gif", ".pdf", ".json", ".md"}, ext) {
			return exportFormats[0], nil
		}
		name = ext[1:] // nobody expects HTML in such a file
	}
	return exportFormat{}, fmt.Errorf("unknown format %q: --format takes %s", name, strings.Join(exportFormatNames(), ", "))
}

func renderPage(ctx context.Context, w io.Writer, s *Subject, f *exportFlags) error {
	p, err := runpage.Build(ctx, s.Source)
	if err != nil {
		return err
	}
	setup := s.Setup
	setup.Variant = f.Variant // without one, the page chooses
	opts, err := p.Show(ctx, setup, f.At)
	if err != nil {
		return err
	}
	opts.Lang = f.PageLang()
	return p.Write(w, opts)
}

// renderPicture returns a renderer that draws the one run which the flags name.
func renderPicture(draw func(io.Writer, picture.Selection) error) renderer {
	return func(ctx context.Context, w io.Writer, s *Subject, f *exportFlags) (err error) {
		var v runpage.Variant
		switch {
		case s.isPhase:
			v, err = s.phaseRun(ctx)
		case s.Setup.Change.IsZero():
			v.Recording, err = s.Library.Open(ctx, s.ID, s.Setup.Variant)
		default:
			v, err = s.Try(ctx, s.Setup)
		}
		if err != nil {
			return err
		}
		lang := f.Lang
		lesson, _ := s.Lesson(lang)
		label := cmp.Or(v.Label.In(lang), catalog.LabelIn(lesson, v.Recording.Trace.Header().Variant))
		return draw(w, picture.Selection{
			ID: s.Name(), Title: lesson.Title, Variant: label, Recording: v.Recording, Lang: lang, At: f.At,
		})
	}
}
