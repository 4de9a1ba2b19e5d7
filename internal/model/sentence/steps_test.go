package sentence

import (
	"testing"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

func TestScript(t *testing.T) {
	for script, want := range map[string]i18n.Text{
		"work 4s until-lost":                {En: "work 4 s", Zh: "工作 4 s"},
		"at 1s acquire lease=30s · release": {En: "at 1 s lock for 30 s · unlock", Zh: "1 s 时加锁（租约 30 s） · 释放"},
		"acquire timeout=5s write":          {En: "lock (write)", Zh: "加锁（写锁）"},
		"write price=0":                     {En: "set price to 0", Zh: "把 price 写成 0"},
		"read %d":                           {En: "read %d", Zh: "读取 %d"},
		"work":                              i18n.Same("work"),
		"juggle 3":                          i18n.Same("juggle 3"),
		"":                                  {},
	} {
		if got := Script(script); got != want {
			t.Errorf("Script(%q) = %q, want %q", script, got, want)
		}
	}
}
