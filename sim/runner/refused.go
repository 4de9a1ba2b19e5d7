package runner

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/internal/testbed"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

// ErrRefused is wrapped, together with a script.Errors that has the reasons, by the error of a run whose own SQL is
// wrong, or is more than the built-in database can run exactly. That error also wraps the [*simsql.Refusal] that has
// ended the run.
var ErrRefused = errors.New("the SQL is refused")

// WithServerOffer puts the advice to use a real server of a store before a message that the built-in database refuses SQL.
func WithServerOffer(store, message string) string {
	return fmt.Sprintf("to run your SQL unchanged, add --database %s://USER@HOST, or call scenarios.VerifyOn in a test. "+
		"Without a server, %s", store, message)
}

// RefusedInDraft returns what the built-in database refuses of the SQL of a file with mistakes.
func RefusedInDraft(d *script.Draft) script.Errors {
	e := &refusedError{sc: &script.Scenario{File: d.Errors[0].File}}
	for _, v := range d.SQL() {
		p := &plan{params: v.Params}
		schema, statements := slicex.Map(v.Schema, p.statement), slicex.Map(v.Statements, p.statement)
		refusals := testbed.Review(v.Store, schema, statements)
		if slices.ContainsFunc(refusals, func(r *simsql.Refusal) bool { return r.Inexact }) {
			e.store = cmp.Or(e.store, v.Store)
		}
		e.refusals = append(e.refusals, refusals...)
	}
	return e.withServer()
}

// refusedError lists the refused statements of a file.
type refusedError struct {
	sc       *script.Scenario
	store    string
	refusals []*simsql.Refusal // in any order, perhaps repeated
}

func (e *refusedError) Error() string { return e.withServer().Error() }

func (e *refusedError) Unwrap() []error { return []error{e.withServer(), ErrRefused, e.refusals[0]} }

// reasons returns each message once, at its first position, and names its further lines.
func (e *refusedError) reasons() (errs script.Errors) {
	refusals := slices.SortedStableFunc(slices.Values(e.refusals), func(a, b *simsql.Refusal) int {
		return cmp.Or(a.Line-b.Line, a.Col-b.Col)
	})
	lines := map[string][]string{}
	for _, r := range refusals {
		msg := r.Error()
		if lines[msg] == nil {
			errs = append(errs, script.Error{File: e.sc.File, Pos: script.Pos{Line: r.Line, Col: r.Col}, Msg: msg})
		}
		lines[msg] = append(lines[msg], strconv.Itoa(r.Line))
	}
	for i, err := range errs {
		switch more := slicex.Unique(lines[err.Msg])[1:]; {
		case len(more) == 1:
			errs[i].Msg += " (also on line " + more[0] + ")"
		case len(more) > 1:
			errs[i].Msg += " (also on lines " + strings.Join(more, ", ") + ")"
		}
	}
	return errs
}

// withServer returns the reasons. The first that a real database would remove begins by offering one.
func (e *refusedError) withServer() script.Errors {
	errs := e.reasons()
	for i, err := range errs {
		if slices.ContainsFunc(e.refusals, func(r *simsql.Refusal) bool { return r.Inexact && strings.HasPrefix(err.Msg, r.Error()) }) {
			errs[i].Msg = WithServerOffer(e.store, err.Msg)
			break
		}
	}
	return errs
}

// refused returns the error for a statement that has ended the run. On the built-in database, it also lists
// all that any variant would have refused before its run.
func (p *plan) refused(r *simsql.Refusal) error {
	e := &refusedError{sc: p.sc, store: p.setup.SQL.Store}
	e.add(p, r)
	if p.setup.SQL.Open != nil {
		return e
	}
	for _, v := range p.sc.Variants {
		if v.Name.Text == p.variant.Name.Text { // with its changed parameters
			e.add(p, p.setup.RefusedSQL()...)
			continue
		}
		other, err := newPlan(Settings{Scenario: p.sc, Variant: v.Name.Text, Lock: p.settings.Lock})
		if err == nil {
			e.add(other, other.setup.RefusedSQL()...)
		}
	}
	return e
}

// add lists refusals of a variant. One without a position gets that of the variant.
func (e *refusedError) add(p *plan, refusals ...*simsql.Refusal) {
	for _, r := range refusals {
		if r.Line == 0 {
			r.Line, r.Col = p.variant.Name.Pos.Line, p.variant.Name.Pos.Col
		}
		e.refusals = append(e.refusals, r)
	}
}

// addRuns runs further variants, and lists their refusals too. Some show only during a run.
func (e *refusedError) addRuns(ctx context.Context, s Settings, variants []script.Variant) {
	for _, v := range variants {
		s.Variant = v.Name.Text
		_, err := s.Run(ctx)
		if more, ok := errors.AsType[*refusedError](err); ok {
			e.refusals = append(e.refusals, more.refusals...)
		}
	}
}
