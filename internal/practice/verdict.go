package practice

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// Verdict is the result of a check. It passes as JSON from the learner's program to
// lockstep, which may be of another version.
type Verdict struct {
	Passed bool `json:"passed"`
	// Text explains the verdict, in whole lines.
	Text string `json:"text"`
	// Recording is the failed run for the player, or nil.
	Recording []byte `json:"recording,omitempty"`
}

// Say formats the English or the Chinese pattern.
func Say(lang i18n.Lang, en, zh string, args ...any) string {
	pattern := en
	if lang == i18n.Chinese {
		pattern = zh
	}
	return fmt.Sprintf(pattern, args...)
}

var control = regexp.MustCompile(`[^\PC\n\t]`)

// harmless replaces the characters that a terminal could take for a command.
func harmless(text string) string {
	return control.ReplaceAllString(strings.ToValidUTF8(strings.ReplaceAll(text, "\r\n", "\n"), "\uFFFD"), "\uFFFD")
}
