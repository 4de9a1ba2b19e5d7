package cli

import (
	"strings"
	"testing"
)

// wantOutput checks a command's exit status and a part of what it writes.
func wantOutput(t *testing.T, args string, status int, part string) {
	t.Helper()
	got := lockstep(strings.Fields(args)...)
	if text := got.stdout + got.stderr; got.status != status || !strings.Contains(text, part) || strings.Contains(text, "\x1b") {
		t.Errorf("%s: status %d, %q; want %d, %q", args, got.status, text, status, part)
	}
}

func TestVet_statuses(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "good/a.go", "package p")
	write(t, "bad/a.go", "package p\nimport \"time\"\nvar t = time.Now()")
	write(t, "broken/a.go", "package p\nfunc")
	write(t, "empty/a.txt", "")
	wantOutput(t, "vet good/...", statusOK, "(files checked: 1)")
	wantOutput(t, "vet good --format json", statusOK, `{"version":1,"ok":true,"files":1,"breaches":[]}`)
	wantOutput(t, "vet good bad", statusDiffers, "a.go:3: time.Now: time must come from the injected clock")
	wantOutput(t, "vet bad --format json", statusDiffers, `"remedy":"use clock.Clock.Now"`)
	wantOutput(t, "vet broken", statusUsage, "a.go:2:5: expected")
	wantOutput(t, "vet empty", statusUsage, "empty has no Go files")
	wantOutput(t, "vet empty/a.txt", statusUsage, "neither a folder nor a Go file")
	wantOutput(t, "vet nowhere", statusUsage, "lockstep: nowhere: ")
	wantOutput(t, "vet", statusUsage, "needs a folder")
}
