package runner

import "testing"

func TestCommand_formerName(t *testing.T) {
	former := formerCommand{"redis", "SETNX"}
	successors[former] = "SET"
	defer delete(successors, former)
	mustRun(t, `variant v expect no-violation
client A: acquire; release
fault pause A before SETNX for 50ms
expect A.sends[SETNX].at = 50ms
`)
}
