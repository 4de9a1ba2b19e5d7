package runview

// scene is the former name of stepView.
type scene = stepView

// Clock is the former name of timeText.
func Clock(ns int64) string { return timeText(ns) }
