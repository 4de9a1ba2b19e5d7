package scene

import (
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Words describe a client's present.
type Words struct {
	Forms []i18n.Text // longest first
	Tone  string      // empty for plain text
	// Believes means that the client counts on holding something; Tone says whether it may.
	Believes bool
}

// Rounded words a time with up to three digits, such as "4.9 s", "12.5 s" or "301 ms".
func Rounded(ms float64) string {
	d := Duration(ms)
	switch {
	case d >= 100*time.Second:
		d = d.Round(time.Second)
	case d >= time.Second:
		d = d.Round(100 * time.Millisecond)
	case d >= time.Millisecond:
		d = d.Round(time.Millisecond)
	}
	return i18n.Duration(d)
}

// say returns words of a tone, given pairs of English and Chinese forms.
func say(tone string, pairs ...string) Words {
	w := Words{Tone: tone}
	for i := 0; i < len(pairs); i += 2 {
		w.Forms = append(w.Forms, i18n.New(pairs[i], pairs[i+1]))
	}
	return w
}

// after returns the words with longer forms before their own.
func (w Words) after(forms ...i18n.Text) Words {
	w.Forms = append(forms, w.Forms...)
	return w
}

// shortForms returns the abbreviations of a fact, longest first.
func shortForms(f trace.Fact) []i18n.Text {
	f = f.ForReaders()
	return bilingual(f.Short("en"), f.Short("zh"))
}

// bilingual pairs the forms of two languages. The shorter list repeats its last form.
func bilingual(en, zh []string) (forms []i18n.Text) {
	for i := 0; len(en) > 0 && len(zh) > 0 && i < max(len(en), len(zh)); i++ {
		forms = append(forms, i18n.New(clip(en[min(i, len(en)-1)]), clip(zh[min(i, len(zh)-1)])))
	}
	return forms
}
