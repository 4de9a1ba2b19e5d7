package whatif

import (
	"errors"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/textfile"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/moment"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// typeable sets WithLength for an option that has a length. lasting returns that option with another one.
func typeable(o catalog.OfferOption, lasting func(time.Duration) (catalog.OfferOption, error)) catalog.OfferOption {
	_, unit, hasLength := strings.Cut(o.Length, " ")
	if !hasLength {
		return o
	}
	o.WithLength = func(typed string) catalog.OfferOption {
		typed = strings.TrimSpace(textfile.Narrow(typed))
		if strings.Trim(typed, "0123456789.,") == "" {
			typed += unit
		}
		d, err := script.ParseDuration(moment.Compact(typed))
		if err != nil {
			return refused(o, i18n.New(err.Error(), "不是可用的时长，请写成 400ms、1.5s 或 2m 这样"))
		}
		option, err := lasting(d)
		if mistake, inFault := errors.AsType[script.Error](err); inFault {
			err = errors.New(mistake.Msg) // its position is in a line that the user has not seen
		}
		if err != nil {
			return refused(o, i18n.Sprintf("%v", "超出了允许的范围（%v）", err))
		}
		return option
	}
	return o
}

// refused returns an option that cannot run, with a question mark in place of its length.
func refused(o catalog.OfferOption, why i18n.Text) catalog.OfferOption {
	text := i18n.Of(func(lang i18n.Lang) string { return strings.Replace(o.Text[lang], o.Length, "?", 1) })
	return catalog.OfferOption{Text: catalog.TranslationsOf(text), Length: "?", Note: catalog.TranslationsOf(why)}
}
