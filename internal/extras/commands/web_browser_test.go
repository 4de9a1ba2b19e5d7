//go:build unix

package commands

import (
	"fmt"
	"testing"
)

func TestBrowserCommands_variable(t *testing.T) {
	t.Setenv("BROWSER", "one %s --new::two words")
	const want = `[["one" "URL" "--new"] ["two words" "URL"] ["two" "words" "URL"]]`
	if got := fmt.Sprintf("%q", browserCommands("URL")); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
