package catalog

// Picture is the run of a game's moves so far. Its axis has a fixed place for each move, and room for more.
type Picture struct {
	*Recording
	Now   float64   // the end of the last move, in ms
	Ticks []float64 // the times worth naming, in ms and in order
}
