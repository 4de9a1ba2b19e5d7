package route

// watchedPart opens a variant at its first stop, so that the first picture is not empty. A reader who
// steps back beyond that gets the screens of [Plan.wholePart].
func (p *Plan) watchedPart(v Variant) *part {
	opening := 0
	if v.Run != nil {
		opening = MainStops(v.Run.Recorded)[0]
	}
	return p.variantPart(v, p.screensFrom(v.Run, opening), true)
}

// FirstWatchedStep returns the earliest step that a watcher can go back to: that of the run's first request,
// before which the picture is empty. It is never after the first stop. A nil run gives 0.
func FirstWatchedStep(run *Run) int {
	if run == nil || run.Scene == nil {
		return 0
	}
	for _, step := range run.Scene.Steps {
		if step.Request != nil {
			return min(step.Event, MainStops(run.Recorded)[0])
		}
	}
	return 0
}
