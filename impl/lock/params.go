package lock

import (
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/suggest"
)

// Params reads the parameters of a URL. A driver asks for every parameter that it
// knows and then calls Err, which also reports those that nobody asked for.
type Params struct {
	given    []param // in the order of the URL
	known    []string
	unlisted []string            // accepted, but not listed in errors
	aliases  map[string][]string // by canonical name
	errs     []error
}

type param struct{ name, value string }

func (p param) String() string { return p.name + "=" + p.value }

func parseParams(query string) (p *Params, ok bool) {
	p = &Params{aliases: map[string][]string{}}
	for pair := range strings.SplitSeq(query, "&") {
		one, err := url.ParseQuery(pair)
		if err != nil {
			return nil, false
		}
		for name := range one {
			p.given = append(p.given, param{name, one.Get(name)})
		}
	}
	return p, true
}

// Alias accepts other spellings of a parameter. Call it before reading name.
func (p *Params) Alias(name string, others ...string) {
	p.aliases[name] = append(p.aliases[name], others...)
}

// Ignore accepts parameters that have no effect on a lock, so that an application
// can pass the URL that it also uses for its own connections.
func (p *Params) Ignore(names ...string) { p.unlisted = append(p.unlisted, names...) }

// readAll returns every occurrence of a parameter, as the URL spells it.
func (p *Params) readAll(name string) []param {
	if !slices.Contains(p.known, name) {
		p.known = append(p.known, name)
		p.Ignore(p.aliases[name]...)
	}
	var all []param
	for _, g := range p.given {
		if g.name == name || slices.Contains(p.aliases[name], g.name) {
			all = append(all, g)
		}
	}
	return all
}

// read returns a parameter as the URL spells it. Giving it twice is an error.
func (p *Params) read(name string) (found param, given bool) {
	all := p.readAll(name)
	switch {
	case len(all) == 0:
		return param{}, false
	case len(all) > 1 && all[0].name == all[1].name:
		p.addError("parameter %s is given %d times", all[0].name, len(all))
	case len(all) > 1:
		p.addError("parameters %s and %s mean the same; give one", all[0].name, all[1].name)
	}
	return all[0], true
}

func (p *Params) knows(name string) bool {
	return slices.Contains(p.known, name) || slices.Contains(p.unlisted, name)
}

func (p *Params) addError(format string, args ...any) {
	p.errs = append(p.errs, fmt.Errorf("%w: "+format, append([]any{ErrInvalid}, args...)...))
}

// String returns a parameter that may be any text.
func (p *Params) String(name, fallback string) string {
	if g, given := p.read(name); given {
		return g.value
	}
	return fallback
}

// Duration returns a parameter such as 300ms, which must be above zero.
func (p *Params) Duration(name string, fallback time.Duration) time.Duration {
	g, given := p.read(name)
	if !given {
		return fallback
	}
	d, err := time.ParseDuration(g.value)
	if err != nil || d <= 0 {
		p.addError("%s=%s is not a duration above zero, such as 10s", g.name, g.value)
		return fallback
	}
	return d
}

// Int returns a parameter that is a whole number above zero.
func (p *Params) Int(name string, fallback int) int {
	g, given := p.read(name)
	if !given {
		return fallback
	}
	n, err := strconv.ParseInt(g.value, 10, 32)
	if err != nil || n <= 0 {
		p.addError("%s=%s is not a whole number above zero", g.name, g.value)
		return fallback
	}
	return int(n)
}

// Bool returns a parameter that is true or false.
func (p *Params) Bool(name string, fallback bool) bool {
	g, given := p.read(name)
	if !given {
		return fallback
	}
	b, err := strconv.ParseBool(g.value)
	if err != nil {
		p.addError("%s=%s is neither true nor false", g.name, g.value)
	}
	return b
}

// Accept returns the risks that the parameter accept lists, separated by commas. It may be repeated.
func (p *Params) Accept() Risk {
	var accepted Risk
	for _, g := range p.readAll("accept") {
		for name := range strings.SplitSeq(g.value, ",") {
			i := slices.Index(riskNames, name)
			if i < 0 {
				p.addError("accept takes one or more of %s, separated by commas", listed(riskNames))
				return 0
			}
			accepted |= 1 << i
		}
	}
	return accepted
}

// Err returns [ErrInvalid] for the first parameter that had a wrong value or that
// nobody asked for, and otherwise nil. It names an unknown parameter by its position,
// because the name may be a piece of a password.
func (p *Params) Err() error {
	if len(p.errs) > 0 {
		return p.errs[0]
	}
	for i, g := range p.given {
		if !p.knows(g.name) {
			return fmt.Errorf("%w: unknown parameter (the %s)%s", ErrInvalid, ordinal(i+1), p.hint(g.name))
		}
	}
	return nil
}

// ordinal returns "1st" for 1. [Address.Redact] would hide a bare number that is also a parameter's value.
func ordinal(n int) string {
	suffix := "th"
	if last := n % 10; last >= 1 && last <= 3 && n%100/10 != 1 {
		suffix = []string{"st", "nd", "rd"}[last-1]
	}
	return strconv.Itoa(n) + suffix
}

// hint suggests a known parameter for an unknown one.
func (p *Params) hint(name string) string {
	candidates := slices.Concat(p.known, p.unlisted)
	if p.knows("ttl") { // it wins a tie with tls
		candidates = slices.Insert(candidates, 0, "ttl")
	}
	if hint := suggest.DidYouMean(name, candidates); hint != "" {
		return hint
	}
	return "; write an & in a value as %26; there are " + listed(slices.Sorted(slices.Values(p.known)))
}
