package whatif

import (
	"context"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// longRun is the number of steps from which a run is too slow to repeat for a menu.
const longRun = 5000

// parameters offers other values for declared parameters that affect the run.
func (m *menu) parameters(ctx context.Context) {
	limit := len(m.offers) + maxParams
	for _, name := range []string{"ttl", "work", "pause", "lag", "lock-delay", "renew", "poll"} {
		if !m.x.settings.Scenario.Declares(name) {
			continue
		}
		offer := catalog.Offer{Subject: catalog.TranslationsOf(i18n.New("the run", "全局参数"))}
		lasting := func(d time.Duration) (catalog.OfferOption, error) { return m.x.paramOption(name, instant(d)) }
		for _, value := range m.otherValues(name) {
			option, err := m.x.paramOption(name, value)
			if err == nil && len(m.offers) < limit && m.affects(ctx, m.x.withParam(name, value)) {
				offer.Options = append(offer.Options, typeable(option, lasting))
			}
		}
		if name == "ttl" { // a longer lease and shorter work are the usual first remedies
			offer.Default = len(offer.Options) / 2
		}
		if len(offer.Options) > 0 {
			m.offers = append(m.offers, offer)
		}
	}
}

// paramOption returns the option that sets a parameter. The error says why it cannot have that value.
func (x *Experiment) paramOption(name, value string) (catalog.OfferOption, error) {
	if err := x.settings.Scenario.CheckSetting(name, value); err != nil {
		return catalog.OfferOption{}, err
	}
	text := setting(name, value)
	option := catalog.OfferOption{Change: x.withParam(name, value).change}
	if d := x.duration(value); d > 0 {
		option.Length = i18n.Duration(d)
		text = i18n.Sprintf("%v instead of %v", "%v（原为 %v）", text, x.duration("$"+name))
	}
	option.Text = catalog.TranslationsOf(text)
	return option, nil
}

func (m *menu) otherValues(name string) []string {
	if name == "renew" {
		return slices.DeleteFunc([]string{"on", "off"}, func(v string) bool { return v == m.x.params()[name] })
	}
	now := m.x.duration("$" + name)
	others := []time.Duration{(now / 2).Truncate(time.Millisecond), 2 * now, 4 * now}
	var allowed []string
	for _, d := range others {
		if d >= m.x.least(name) {
			allowed = append(allowed, instant(d))
		}
	}
	return allowed
}

// least returns the shortest value of a parameter that the store takes.
func (x *Experiment) least(name string) time.Duration {
	if name == "ttl" && x.onConsul() {
		return x.duration("$min-ttl")
	}
	return time.Millisecond
}

// affects reports whether y runs differently. For a long run it only checks that y can start.
func (m *menu) affects(ctx context.Context, y *Experiment) bool {
	if m.run.Len() >= longRun {
		return y.possible(ctx)
	}
	before := m.run
	if production := y.onProduction(); production != nil && y.ignoredSetting(production) != "" {
		r, err := m.x.onProduction().Run(ctx)
		if err != nil {
			return false
		}
		before, y = r.Trace, production
	}
	y.settings.Limits.Steps = 20 * longRun // in case it never comes to rest
	r, err := y.Run(ctx)
	return err == nil && firstDifference(before, r.Trace) > 0
}
