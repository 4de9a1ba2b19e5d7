package page

import "github.com/lockstep-sim/lockstep/internal/base/i18n"

// Text is the former type of a text in both languages, which packages site, server and cli
// still use.
type Text i18n.Text

// In is [i18n.Text.In].
func (t Text) In(lang string) string { return i18n.Text(t).In(i18n.Lang(lang)) }

// MarshalJSON is [i18n.Text.MarshalJSON].
func (t Text) MarshalJSON() ([]byte, error) { return i18n.Text(t).MarshalJSON() }
