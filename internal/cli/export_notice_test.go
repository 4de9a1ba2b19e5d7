package cli

import (
	"strings"
	"testing"
)

func TestExport_pictureNamesProductionLock(t *testing.T) {
	got := lockstep("export", "redis/05", "--variant", "watchdog", "--if", "crash B after wait.lua", "--format", "svg", "-o", "-")
	if got.status != statusOK || strings.Count(got.stdout, "uses the production lock (kind=redis)") != 1 {
		t.Errorf("%+v", got)
	}
}
