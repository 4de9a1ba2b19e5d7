package cli

import (
	"strings"
	"testing"
)

func TestShow_source(t *testing.T) {
	for name, file := range map[string]string{
		"redis/plain":                   "plain/onredis/lock.go",
		"postgres/plain":                "plain/intable/lock.go",
		"redis/plain/del":               "plain/internal/redis2/lock.go",
		"impl/plain/internal/herd.diff": "plain/internal/herd.diff",
		"redis/textbook":                "textbook/onredis/lock.go",
		"redis/textbook-plain-delete":   "textbook/wrong/plain_delete.go",
		"./impl/redislock/mutex.go":     "redislock/mutex.go",
	} {
		if got := lockstep("show", name); got.status != statusOK || got.stdout != read(t, "../../impl/"+file) {
			t.Errorf("show %s does not print %s: status %d, %s", name, file, got.status, got.stderr)
		}
	}
}

func TestShow_noSuchSource(t *testing.T) {
	for name, want := range map[string]string{
		"redis/plan":             "use one of consul/plain",
		"Redis/Plain":            "use one of consul/plain",
		"inrow":                  "lockstep show impl/plain/inrow/lock.go",
		"redis3":                 "lockstep show impl/plain/internal/redis3/lock.go",
		"herd.diff":              "lockstep show impl/plain/internal/herd.diff",
		"etcd":                   "lockstep show etcd/plain",
		"redis/plain-delete":     "lockstep show redis/plain",
		"redis/plain/no-such":    "use one of consul/plain",
		"redis/textbook-no-such": "use one of consul/plain",
		"impl/plain/onredis/":    "such as impl/plain/onredis/lock.go",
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

func TestRun_settingOfTheProductionLock(t *testing.T) {
	got := lockstep("run", "redis/02", "--variant", "del", "--set", "renew=on")
	if !strings.Contains(got.stdout, "renew.lua") || strings.Contains(got.stderr, "ignored") ||
		!strings.Contains(got.stderr, "no renew=on here, so this run uses the production lock with the same mistake (kind=redis/plain-delete)") {
		t.Errorf("%+v", got)
	}
}
