package search

import (
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// recorded returns a sentence of a run in both languages.
func recorded(f trace.Fact, text string) i18n.Text {
	return i18n.New(text, f.Or(text).In(string(i18n.Chinese)))
}

func names(list []string) i18n.Text {
	return i18n.New(strings.Join(list, " and "), strings.Join(list, " 和 "))
}

func ordinal(n int) string {
	if n%10 >= 1 && n%10 <= 3 && n%100/10 != 1 {
		return strconv.Itoa(n) + []string{"st", "nd", "rd"}[n%10-1]
	}
	return strconv.Itoa(n) + "th"
}
