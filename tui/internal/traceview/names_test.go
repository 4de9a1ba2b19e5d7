package traceview

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/timeline/tracetest"
)

func TestShorten_staysDistinct(t *testing.T) {
	for names, want := range map[string]string{
		"pod1 pod2":                                 "pod1 pod2",
		"pod-7f2a pod-91bc":                         "po…2a po…bc",
		"eu-1-worker eu-2-worker":                   "…1-wo …2-wo",
		"aa1-zone-1-zz aa1-zone-2-zz aa2-zone-1-zz": "…1-zo #2 …2-zo",
	} {
		list := strings.Fields(names)
		short := shorten(list, 5, "…")
		for i, name := range list {
			list[i] = short[name]
		}
		if got := strings.Join(list, " "); got != want {
			t.Errorf("%s: got %s, want %s", names, got, want)
		}
	}
}

func TestRanges_onlyConsecutive(t *testing.T) {
	if got := ranges(strings.Fields("A W8 W9 W10 W12 s13 s14")); got != "A, W8–W10, W12, s13, s14" {
		t.Errorf("got %q", got)
	}
}

func TestChoose_keepsNumbersWhole(t *testing.T) {
	s := sceneAt(tracetest.Late(), 0)
	for width, want := range map[int]string{0: "", 6: "PX…", 8: "PX…", 9: "PX 30000…", 11: "PX 30000 NX"} {
		if got := s.choose(width, []string{"PX 30000 NX"}); got != want {
			t.Errorf("%d cells: got %q, want %q", width, got, want)
		}
	}
}
