package player

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestFinale_chartThenRulesThenTheLock(t *testing.T) {
	a := overList(t, realLessons, 80, 24)
	watching(t, a, catalog.Link{Lesson: "choose/01-holder-crash", Variant: "all"})
	screentest.WantSeen(t, a, "▏ 2 ms", "█ 43 s", "Redis", "lock table", "etcd", "ZooKeeper")
	length := map[string]int{}
	for line := range strings.Lines(screentest.Seen(a)) {
		if words := strings.Fields(line); strings.Contains(line, "█") {
			length[words[0]] = strings.Count(line, "█")
		}
	}
	if want := length["Consul"] * 15 / 43; length["ZooKeeper"] != want {
		t.Errorf("15 s take %d cells, want %d", length["ZooKeeper"], want)
	}
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "Remember", "F the finished lock")
	screentest.Press(a, "F")
	screentest.WantSeen(t, a, "package onredis")
}
