package catalog

import (
	"context"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// Tutor is a [Library] whose routes show more than narrated variants: code, and duels.
type Tutor interface {
	// Legs lists the parts of a lesson's route in order. It runs nothing, and returns nil if the route
	// only leads through the lesson's variants.
	Legs(id string) []Leg

	// Material makes all runs of a lesson that has legs, so it must not block a screen. The result is
	// shared, and must not be changed.
	Material(ctx context.Context, id string) (*Material, error)
}

// LegsOf returns a lesson's legs, or nil if the library has none.
func LegsOf(lib Library, id string) []Leg {
	if tutor, ok := lib.(Tutor); ok {
		return tutor.Legs(id)
	}
	return nil
}

// MaterialOf returns a lesson's material, or nil if it has no legs.
func MaterialOf(ctx context.Context, lib Library, id string) (*Material, error) {
	if LegsOf(lib, id) == nil {
		return nil, nil
	}
	return lib.(Tutor).Material(ctx, id)
}

// Material is what a route shows besides narrated variants.
type Material struct {
	Legs   []Leg
	Sheets map[string]Sheet // by the name of a leg
	Duel   *Duel            // may be nil
}

// Leg is a part of a route.
type Leg struct {
	Kind LegKind
	// Name is that of the variant, the sheet or the round, or [MendLeg]. It is unique in the lesson,
	// so a link can use it in place of a variant.
	Name string
}

// LegKind says what the learner does in a [Leg].
type LegKind string

// The kinds of legs.
const (
	LegVariant LegKind = "variant" // steps through a narrated variant
	LegCode    LegKind = "code"    // reads a sheet
	LegRun     LegKind = "run"     // steps through a round of one position, such as the run in which all goes well
	LegAttack  LegKind = "attack"  // turns the dial until the lock breaks, and steps through that run
	LegMend    LegKind = "mend"    // chooses patches, and sees their verdicts, until one is right
	LegFix     LegKind = "fix"     // steps through the same attack on the right patch
)

// The names of the legs that a duel has at most once. Released links use the first and the last.
const (
	AttackLeg = "move"
	MendLeg   = "mend"
	FixLeg    = "rematch"
)

// Sheet is a screen of code: at most 17 rows of 76 columns, with the captions.
type Sheet struct {
	Title  i18n.Text // plain text, in place of the headline
	Blocks []Block
	Chart  *Chart    // takes the place of the blocks, unless it is nil
	Text   i18n.Text // Markdown, for the card
}

// Block is code with its caption. In the course and its paths, it consists of whole declarations.
type Block struct {
	Caption i18n.Text // plain text; may be empty
	Lines   []CodeLine
}

// CodeLine is a line of the code that runs: a part of a source file, a request, or a setting.
// A narrow view must wrap it, and never cut it.
type CodeLine struct {
	Sign string // "-" or "+" if a patch removes or adds it, else empty. A sheet may mark its new lines.
	Text string // without tabs
}
