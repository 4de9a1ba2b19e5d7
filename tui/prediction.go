package tui

import "github.com/lockstep-sim/lockstep/internal/model/catalog"

// Prediction is a question that the reader answers before a decisive step.
type Prediction = catalog.Prediction

// Choice is a possible answer to a [Prediction].
type Choice = catalog.Choice
