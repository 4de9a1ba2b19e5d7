package cli

import (
	"strings"
	"testing"
)

func TestShow_source(t *testing.T) {
	for name, file := range map[string]string{
		"redis/textbook":                "textbook/onredis/lock.go",
		"postgres/textbook":             "textbook/intable/lock.go",
		"redis/textbook-plain-delete":   "textbook/wrong/plain_delete.go",
		"impl/textbook/wrong/herd.diff": "textbook/wrong/herd.diff",
		"./impl/redislock/mutex.go":     "redislock/mutex.go",
	} {
		if got := lockstep("show", name); got.status != statusOK || got.stdout != read(t, "../../impl/"+file) {
			t.Errorf("show %s does not print %s: status %d, %s", name, file, got.status, got.stderr)
		}
	}
}

func TestShow_noSuchSource(t *testing.T) {
	for name, want := range map[string]string{
		"redis/texbook":          "use one of consul/textbook",
		"Redis/Textbook":         "use one of consul/textbook",
		"inrow":                  "lockstep show impl/textbook/inrow/lock.go",
		"herd.diff":              "lockstep show impl/textbook/wrong/herd.diff",
		"etcd":                   "lockstep show etcd/textbook",
		"redis/plain-delete":     "lockstep show redis/textbook",
		"redis/textbook-no-such": "use one of consul/textbook",
		"impl/textbook/onredis/": "such as impl/textbook/onredis/lock.go",
		"impl/redislock/mutx.go": `did you mean "impl/redislock/mutex.go"`,
	} {
		if got := lockstep("show", name); got.status != statusUsage || got.stdout != "" || !strings.Contains(got.stderr, want) {
			t.Errorf("show %s: %+v, want %q", name, got, want)
		}
	}
}

func TestRun_faultOfTheProductionLock(t *testing.T) {
	got := lockstep("run", "redis/05", "--variant", "watchdog", "--if", "crash B after wait.lua")
	if got.status != statusOK || !strings.Contains(got.stdout, "Fault at B: crashes") || !strings.Contains(got.stderr, "uses the production lock (kind=redis)") {
		t.Errorf("%+v", got)
	}
}
