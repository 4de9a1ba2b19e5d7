package scene

import (
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Words describe a lane's present.
type Words struct {
	Forms []i18n.Text // longest first
	Tone  string      // empty for plain text
	// Believes means that the client counts on holding something; Tone says whether it may.
	Believes bool
	Until    float64 // when the lease or the key ends; 0 means never or unknown
	// Timed is the number of forms that should rather be shown with the time left than without.
	Timed int
}

// At returns the forms at a time, best first. Some of them end with the time that is left.
func (w Words) At(now float64) []i18n.Text {
	if w.Until <= now {
		return w.Forms
	}
	left := Rounded(w.Until - now)
	timed := func(f i18n.Text) i18n.Text { return i18n.Sprintf("%s · %s left", "%s · 还剩 %s", f, left) }
	return append(slicex.Map(w.Forms[:max(w.Timed, 1)], timed), w.Forms...)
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

func (b *builder) followWords() {
	for name, i := range b.lanes {
		a, _ := b.world.Actor(name)
		lane := &b.Lanes[i]
		switch lane.Role {
		case trace.RoleClient:
			lane.Words.Set(b.step, b.withSide(b.clientWords(a, lane), name))
		case trace.RoleStore:
			lane.Words.Set(b.step, b.withSide(b.serverWords(a), name))
		case trace.RoleResource:
			b.followResource(a.Name, lane)
		}
	}
}

// clientWords adds to [Present.Words] what only the figure draws: a deadline, or a transaction.
func (b *builder) clientWords(a *trace.ActorView, lane *Lane) Words {
	actor, _ := b.timeline.Actor(a.Name)
	w := b.now.Words(actor)
	switch paused := a.State == trace.StatePaused; {
	case paused && !w.Believes && lane.Transaction.At(b.step):
		return w.after(i18n.New("paused, no COMMIT yet", "暂停中，尚未提交"))
	case w.Believes && !paused && a.Asks == "":
		w.Until = lane.Until.At(b.step)
	}
	return w
}

// withSide adds an actor's side of a split network.
func (b *builder) withSide(w Words, name string) Words {
	side := b.tracker.sides[name]
	if side == 0 {
		return w
	}
	forms := slicex.Map(w.Forms, func(f i18n.Text) i18n.Text { return clipf("side %d: %s", "第 %d 侧：%s", side, f) })
	if forms == nil {
		forms = []i18n.Text{clipf("side %d", "第 %d 侧", side)}
	}
	return w.after(forms...)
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
