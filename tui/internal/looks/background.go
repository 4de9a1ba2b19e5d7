package looks

import (
	"strconv"
	"strings"
)

// Background is the terminal's background, if known. The terminal is never queried,
// because many do not answer and the program would have to wait.
type Background int

// The backgrounds.
const (
	BackgroundUnknown Background = iota
	BackgroundDark
	BackgroundLight
)

// BackgroundFrom parses COLORFGBG, which some terminals set to the colour numbers
// "text;background" or "text;other;background".
func BackgroundFrom(colorFGBG string) Background {
	parts := strings.Split(colorFGBG, ";")
	number, err := strconv.Atoi(parts[len(parts)-1])
	isColour := err == nil && 0 <= number && number <= 15
	switch {
	case len(parts) < 2 || parts[0] == "" || !isColour:
		return BackgroundUnknown
	case number == 7 || number > 8: // white and the bright colours; 8 is grey
		return BackgroundLight
	default:
		return BackgroundDark
	}
}
