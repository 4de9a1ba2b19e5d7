package layout

// Measures holds the numbers that the page and the SVG share. Unless noted, lengths are multiples of
// the painter's base font size.
var Measures = struct {
	LeastUnit   float64 `json:"leastUnit"`   // pixels for a unit of [Figure.Gaps]; a longer run is shown in part
	LabelSize   float64 `json:"labelSize"`   // of an ordinary label
	LabelGap    float64 `json:"labelGap"`    // between two texts in a row, so that they do not read as one
	SlideStep   float64 `json:"slideStep"`   // pixels between the positions that a label tries along a sign
	GlyphRoom   float64 `json:"glyphRoom"`   // pixels around a glyph's centre that labels keep clear of
	LineRoom    float64 `json:"lineRoom"`    // the same beside an upright line
	Stub        float64 `json:"stub"`        // the least length of an open stretch, so that it shows at once
	Promise     float64 `json:"promise"`     // the opacity of the part of a lease that lies ahead
	Corner      float64 `json:"corner"`      // the radius of a lock's line where it turns, in pixels
	StrandShare float64 `json:"strandShare"` // the thickness of a strand, as a share of their distance
	CoreShare   float64 `json:"coreShare"`   // the core of a hollow strand, as a share of its thickness
	HeapShare   float64 `json:"heapShare"`   // the height of a full crowd, as a share of its lane
	HeadLength  float64 `json:"headLength"`  // of an arrow's head in pixels, before its line's width is added
	HeadGrowth  float64 `json:"headGrowth"`  // pixels of head for each pixel of that width
	HeadAngle   float64 `json:"headAngle"`   // between the shaft and each side of the head, in radians
	LeastSlant  float64 `json:"leastSlant"`  // pixels; a past message that is narrower is faint

	// A label up to this rank may cover lines, and try LastSpots, before it is dropped.
	Insistent Rank   `json:"insistent"`
	LastSpots []Spot `json:"lastSpots"`
}{
	LeastUnit: 2.5, LabelSize: 0.78, LabelGap: 0.75, SlideStep: 6, GlyphRoom: 4, LineRoom: 2, Stub: 1.1, Promise: 0.4,
	Corner: 7, StrandShare: 0.66, CoreShare: 0.4, HeapShare: 0.76, HeadLength: 5, HeadGrowth: 1.8, HeadAngle: 0.4,
	LeastSlant: 6, Insistent: RankStory, LastSpots: append(beside(level), over(above, below)...),
}
