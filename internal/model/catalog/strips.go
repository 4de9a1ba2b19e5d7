package catalog

import "github.com/lockstep-sim/lockstep/internal/base/i18n"

// NoProof accompanies the strips of an ending that has a clean one.
var NoProof = i18n.New("A clean strip is about this attack, and is no proof.", "整行安全只说明挡住了这一种攻击，不等于证明。")

// Strip is a row with a cell for each position of a round.
type Strip struct {
	*Round
	Patch   int     // an index into the duel's patches, or -1 for the lock as it is
	Verdict Verdict // of the patch; Unjudged for the lock as it is, and for a second attack
}

// Strips returns the strips of the lock as it is, of the wrong patches, and of the right one.
func (d *Duel) Strips() []Strip {
	strips := []Strip{{d.Attack(), -1, Unjudged}}
	for i, p := range d.Patches {
		if p.Right {
			continue
		}
		verdict := GoesWrong
		for _, name := range p.Rounds {
			strips = append(strips, Strip{d.Rounds[name], i, verdict})
			verdict = Unjudged
		}
	}
	if i := d.RightPatch(); i >= 0 {
		strips = append(strips, Strip{d.Rounds[FixLeg], i, StaysRight})
	}
	return strips
}

// InWords describes the cells of a round's strip, for a reader who cannot see them:
// "A works for 100 ms to 200 ms: the rule holds; 300 ms to 1.6 s: the rule breaks."
func (d *Duel) InWords(r *Round) i18n.Text {
	var parts []i18n.Text
	from := 0
	for i, p := range r.Positions {
		if next := i + 1; next < len(r.Positions) && r.Positions[next].Breaks == p.Breaks && r.Positions[next].Count == p.Count {
			continue
		}
		result := i18n.New("the rule holds", "规则成立")
		if p.Breaks {
			result = i18n.New("the rule breaks", "违反规则")
		}
		if p.Count != "" {
			result = i18n.Sprintf("%s, so %s", "%s，%s", p.Count, result)
		}
		parts = append(parts, i18n.Sprintf("%s: %s", "%s：%s", d.span(from, i), result))
		from = i + 1
	}
	return i18n.Sprintf("%s %s.", "%s %s。", r.Dial, i18n.Join(i18n.New("; ", "；"), parts...))
}

// span names the positions from first to last.
func (d *Duel) span(first, last int) i18n.Text {
	if d.Places || first == last {
		return i18n.Join(i18n.New(", ", "、"), d.Values[first:last+1]...)
	}
	return i18n.Sprintf("%s to %s", "%s 到 %s", d.Values[first], d.Values[last])
}
