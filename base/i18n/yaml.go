package i18n

import "slices"

// UnmarshalYAML reads [English, Chinese], of which neither may be empty, or one string for both languages.
// This form of the method needs no import of the YAML module, which every importer of the
// simulator would otherwise have to add.
func (t *Text) UnmarshalYAML(decode func(any) error) error {
	var forms []string
	if decode(&t.En) == nil {
		forms = []string{t.En, t.En}
	} else if decode(&forms) != nil {
		forms = nil
	}
	if len(forms) != 2 || slices.Contains(forms, "") {
		return decode(new(pair)) // no value fits a pair, and only the decoder's errors have the line
	}
	*t = New(forms[0], forms[1])
	return nil
}

// pair names a malformed text in the decoder's errors, which package yamlfile rewords.
type pair chan struct{}
