package cli

import "testing"

func TestPlay_recording(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "run.json", `{"version":1,"header":{"variant":"v","actors":[{"name":"A","role":"client"}]},
		"events":[{"step":1,"actor":"A","kind":"call","text":"work\u001b[2J"}]}`)
	write(t, "report.json", lockstep("run", "redis/02", "--format", "json").stdout)
	wantOutput(t, "play run.json --plain", statusOK, `work\x1b[2J`)
	wantOutput(t, "run.json", statusUsage, "the player needs a terminal")
	wantOutput(t, "play run.json --variant w", statusUsage, `has no variant "w", it has: v`)
	wantOutput(t, "play report.json", statusUsage, "report.json: not a recorded run")
}
