package picture

// Sizes of type, in pixels.
const (
	smallType = 12 // times, the legend and ordinary labels
	noteType  = 13
	bodyType  = 14
	nameType  = 15 // the names of lanes
)

// Widths of strokes, in pixels.
const (
	hairline  = 1
	thinLine  = 1.5
	thickLine = 2
	heavyLine = 2.5
)

// Distances in a figure, in pixels.
const (
	aboveAxis   = 36.5 // the half keeps the axis on one row of pixels
	belowAxis   = 12   // down to the first lane
	belowFigure = 13.5
	nowReach    = 14 // half the width of the band that marks the present
	namePadding = 10 // left and right of a lane's name
)

// tolerance absorbs rounding errors when a width is compared with its room.
const tolerance = 0.01
