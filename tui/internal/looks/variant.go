package looks

import (
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// VerdictTexts spell out the verdicts. Each takes the variant's name.
var VerdictTexts = map[catalog.Verdict]i18n.Text{
	catalog.StaysRight: txt.VariantRight,
	catalog.DataRight:  txt.VariantData,
	catalog.GoesWrong:  txt.VariantWrong,
	catalog.Unexpected: txt.VariantUnexpected,
	catalog.Unjudged:   txt.VariantUnjudged,
}

// Verdict returns the sign and look of a verdict.
func (t *Theme) Verdict(v catalog.Verdict) (string, cells.Look) {
	switch v {
	case catalog.StaysRight:
		return t.Sign.Yes, Good
	case catalog.DataRight:
		return t.Sign.Parted, Doubtful
	case catalog.Unexpected:
		return t.Sign.Surprise, Bad
	case catalog.Unjudged:
		return t.Sign.Unknown, Doubtful
	default:
		return t.Sign.No, Bad
	}
}

// VariantLines renders a variant's sign, name and description. Without a description it
// spells out the verdict.
func (t *Theme) VariantLines(v catalog.Variant, lang i18n.Lang, width int) []cells.Line {
	sign, look := t.Verdict(v.Verdict)
	text := txt.VariantText.Format(lang, v.Name, v.Text)
	if v.Text == "" {
		text = VerdictTexts[v.Verdict].Format(lang, v.Name)
	}
	indent := cells.Width(sign) + 1
	lines := t.Markdown(text, width-indent)
	for i := range lines {
		first := cells.Span{Text: strings.Repeat(" ", indent)}
		if i == 0 {
			first = cells.Span{Text: sign + " ", Look: look}
		}
		lines[i] = append(cells.Line{first}, lines[i]...)
	}
	return lines
}
