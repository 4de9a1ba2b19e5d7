package cells

// Rect is a rectangle on the screen, in cells.
type Rect struct{ X, Y, W, H int }

// NewRect returns the rectangle whose top left cell is (x, y).
func NewRect(x, y, w, h int) Rect { return Rect{x, y, w, h} }

// Of returns the part of a that r covers.
func (r Rect) Of(a Area) Area { return a.Sub(r.X, r.Y, r.W, r.H) }

// Contains reports whether the cell (x, y) lies in r.
func (r Rect) Contains(x, y int) bool { return x >= r.X && x < r.X+r.W && y >= r.Y && y < r.Y+r.H }
