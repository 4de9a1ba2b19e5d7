package runview

import (
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// drawHeader draws the lesson, the variant and the cursor's position. On a narrow screen
// the title gives way first.
func (s *stepView) drawHeader(a cells.Area) {
	right := s.position()
	room := a.Width() - right.Width() - 1
	a.PutLine(room, 0, right)
	var variant cells.Line
	if s.Beside == nil {
		variant = s.variantTitle(max(room*2/3, room-cells.Width(s.Lesson.Title)-6))
	}
	x := a.Put(1, 0, s.Fit(s.Lesson.Title, room-variant.Width()-5), looks.Title)
	a.PutLine(min(x+3, room-variant.Width()-2), 0, variant)
}

// variantTitle returns the variant's sign and name. It spells out an unexpected or unknown
// verdict if enough of the name still fits.
func (s *stepView) variantTitle(room int) cells.Line {
	v, ok := catalog.FindVariant(s.Lesson, s.Variant)
	switch {
	case s.Own:
		return cells.Line{{Text: s.choose(room, []string{s.Sign.Own + " " + s.Variant}), Look: looks.Yours}}
	case !ok || s.HideVerdict || s.Variant == "":
		return cells.Line{{Text: s.Fit(s.Variant, room)}}
	}
	sign, look := s.Verdict(v.Verdict)
	room -= cells.Width(sign) + 1
	name := s.Fit(s.Variant, room)
	if v.Verdict == catalog.Unexpected || v.Verdict == catalog.Unjudged {
		words := looks.VerdictTexts[v.Verdict]
		if rest := room - cells.Width(s.trf(words, "")); rest >= min(partWidth, cells.Width(s.Variant)) {
			name = s.trf(words, s.Fit(s.Variant, rest))
		}
	}
	return cells.Line{{Text: sign + " ", Look: look}, {Text: name}}
}

// position returns the virtual time and the step, and the speed during playback.
func (s *stepView) position() cells.Line {
	forms := s.forms(stepOf, s.step, s.timeline.Len())
	step := forms[1]
	if s.Width >= 120 {
		step = forms[0]
	} else if s.Width < laneScreen {
		step = forms[2]
	}
	l := cells.Line{{Text: timeText(s.world.At)}, {Text: s.Sign.Separator + step, Look: looks.Dim}}
	if s.Playing != "" {
		l = append(cells.Line{{Text: s.Sign.Play + " " + s.Playing + " ", Look: looks.Accent}}, l...)
	}
	return l
}

// drawRuler draws the whole run as a line with its stops. Those to come all look alike.
func (s *stepView) drawRuler(a cells.Area) {
	column := func(step int) int { return step * (a.Width() - 1) / max(s.timeline.Len(), 1) }
	now, broken := column(s.step), -1
	a.Fill(0, 0, now, s.Sign.Past, looks.Dim)
	a.Fill(now, 0, a.Width()-now, s.Sign.Ahead, looks.Dim)
	for _, stop := range s.timeline.Stops {
		switch x := column(stop); {
		case x == broken:
		case stop > s.step:
			a.Put(x, 0, s.Sign.Note, looks.Plain)
		case stop > 0 && len(s.timeline.Trace.Event(stop).Violations) > 0:
			a.Put(x, 0, s.Sign.Broken, looks.Bad)
			broken = x
		default:
			a.Put(x, 0, s.Sign.Mark, looks.Dim)
		}
	}
	a.Put(now, 0, s.Sign.End, looks.Accent|cells.Bold)
}
