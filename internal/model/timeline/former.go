package timeline

// Former names, which packages whatif and runview still use.
const (
	ClaimHolds = HolderValid
	ClaimWorks = HolderUnleased
)

// Partings is the former name of [Timeline.Contradictions].
func (t *Timeline) Partings(step int) []int { return t.Contradictions(step) }
