package cli

import (
	"strings"
	"syscall"
	"testing"
)

func TestADemoEndsWithItsReader(t *testing.T) {
	stdout := &failing{err: syscall.EPIPE}
	stdout.WriteString("the reader has gone")
	var stderr strings.Builder
	status := Execute([]string{"demo", "redis", "--duration", "1000h"}, strings.NewReader(""), stdout, &stderr)
	if status != statusOK {
		t.Errorf("status %d, stderr %q", status, &stderr)
	}
}
