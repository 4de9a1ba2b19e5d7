package duel

// wantStrips holds the strips on which the verdicts of patches rest. An x breaks the duel's rule,
// and a number is a cell's count.
var wantStrips = map[string]string{}	"redis/02": `
		..xxxxxxxxxxxxxx move
		.........xxxxxxx longer
		................ check
		xxxxxxxxxxxxxxxx check-paused
		................ rematch`,
}
