package phrase_test

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/phrase"
)

func TestShort(t *testing.T) {
	for _, tt := range []struct{ text, en, zh string }{
		{"error: ERROR: deadlock detected (SQLSTATE 40P01)", "deadlock", "死锁"},
		{"SET k A#1", "", ""},
		{"SELECT name FROM lockstep_rows WHERE name = 'k' FOR UPDATE NOWAIT", "SELECT … FOR UPDATE NOWAIT, SELECT … NOWAIT, … NOWAIT, NOWAIT", "SELECT … FOR UPDATE NOWAIT, SELECT … NOWAIT, … NOWAIT, NOWAIT"},
		{"GET lock:order:1 after 10, wait 30s", "GET … after 10, after 10", "GET … after 10, after 10"},
	} {
		en := strings.Join(phrase.Short(tt.text, false), ", ")
		zh := strings.Join(phrase.Short(tt.text, true), ", ")
		if en != tt.en || zh != tt.zh {
			t.Errorf("%q is %q and %q in short, want %q and %q", tt.text, en, zh, tt.en, tt.zh)
		}
	}
}
