package runner

import (
	"slices"
	"testing"
	"time"
)

// B waits for several slices, C gives up, and D follows a crash.
func TestRun_sessionLockWaiters(t *testing.T) {
	// Behind a pooler, a check follows the grant.
	for setting, ms := range map[string]string{"store=postgres": "2", "store=postgres pooler=on": "4", "store=mysql": "2"} {
		t.Run(setting, func(t *testing.T) {
			runFile(t, `store postgres mysql
variant v kind=sessionlock `+setting+` expect no-violation
client A: acquire; at 2500ms release
client B: at 100ms acquire; at 4s crash
client C: at 200ms acquire timeout=500ms
client D: at 3500ms acquire; release
expect A.release = ok
expect B.acquire.at = 250`+ms+`ms
expect C.acquire = not-acquired
expect D.acquire.at = 400`+ms+`ms
expect owner at end = none
`)
		})
	}
}

func TestRun_poolerKeepsLockOfDeadClient(t *testing.T) {
	runFile(t, `store postgres
variant v kind=sessionlock/pooled pooler=on expect violation eventual-release
client A: acquire; crash
expect owner at end = A
`)
}

func TestRun_zooKeeperReadersShare(t *testing.T) {
	tr := runFile(t, `variant v kind=zookeeper/read-write expect no-violation
client R[2] every 10ms: acquire read; work 2s; release
client W: at 100ms acquire write; release
client Late: at 200ms acquire read; release
`)
	w := tr.At(tr.StepBefore(int64(time.Second)))
	if got := w.Tally("lock").Owners; !slices.Equal(got, []string{"R1", "R2"}) {
		t.Errorf("owners %v, want R1 and R2", got)
	}
}
