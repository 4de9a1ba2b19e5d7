package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/libtest"
)

// englishPhrase matches three words in a row, which no name or command in a Chinese message has.
var englishPhrase = regexp.MustCompile(`\b[a-z]+ [a-z]+ [a-z]+\b`)

// wantError runs break in both languages, and checks the message without the driver's own indented lines.
func wantError(t *testing.T, args, english, chinese string) {
	t.Helper()
	wantParts(t, commandLine("break --lang en "+args), statusUsage, english)
	got := commandLine("break --lang zh " + args)
	wantParts(t, got, statusUsage, chinese)
	for line := range strings.Lines(got.stderr) {
		if !strings.HasPrefix(line, "  ") && englishPhrase.MatchString(line) {
			t.Errorf("%s: English in %q", args, line)
		}
	}
}

func TestBreak_usageErrorsInBothLanguages(t *testing.T) {
	for _, tt := range []struct{ args, english, chinese string }{
		{"", "break needs a kind of lock", "break 需要一种锁"},
		{"--store redis", "--store describes a driver", "--store 是给驱动程序用的"},
		{"--store redis sh driver.sh", "put -- before it", "请在它前面加上 --"},
		{"-- sh driver.sh", "a driver needs --store redis", "-- 前面要有 --store redis"},
		{"--store mysql -- sh", "runs on redis or zookeeper", "只支持 redis 或 zookeeper"},
		{"--store redis --renew -- sh", "did you mean --renews?", "是不是想写 --renews？"},
		{"--store redis --budget 60 -- sh", "not a positive duration", "不是有效的时长"},
		{"redis -- sh", "redis is a built-in lock", "redis 是内置的锁"},
		{"--store redis -- no-such-program", "check its name and PATH", "请检查名字和 PATH"},
	} {
		wantError(t, tt.args, tt.english, tt.chinese)
	}
}

func TestBreak_noCompilerInBothLanguages(t *testing.T) {
	t.Setenv("XDG_CACHE_HOME", t.TempDir())
	t.Setenv("PATH", t.TempDir())
	t.Setenv("CC", "")
	wantError(t, "--store redis -- /bin/sh", "a driver needs a C compiler once", "需要 C 编译器")
}

func TestBreak_driverErrorsInBothLanguages(t *testing.T) {
	libtest.Need(t, "python3")
	right := read(t, "testdata/newcomer.py")
	t.Chdir(t.TempDir())
	for _, tt := range []struct{ flags, right, wrong, english, chinese string }{
		{"", "import socket", "import sockit",
			"the driver has exited with status 1\nThe end of its standard error:", "驱动程序已退出，退出码为 1\n标准错误的最后几行："},
		{"", `print("ready 1 try")`, `print("ready 1 try", end="")`,
			"ready 1 try (without an end of line)", "却没有输出 ready：每行输出都换行并 flush 了吗？\n最后几行交互："},
		{"", `print("ready 1 try")`, `print("Starting")`, "which is not in the protocol", "这不是协议里的内容"},
		{"", `"ready 1 try"`, `"ready 1"`, "was told to wait for the lock", "请让驱动程序输出 `ready 1 try`"},
		{"", "print(answer)", "pass", "gives a lone client no answer", "驱动程序却没有响应"},
		{"", `"+OK"`, `"OK"`, "a lone client cannot acquire the lock", "却拿不到锁"},
		{"", `send(f"SET lock:{name} {owner} NX PX {ttl}")`, `"+OK"`, "use the port of open?", "由 open 传入的端口吗？"},
		{"", "{ttl}", "{int(ttl) * 10}", "was given a TTL of 6 s, but the lock lasts", "传给驱动程序的过期时间是 6 s"},
		{"--key NAME", "", "", `not under the key "job"`, `用的 key 不是 "job"`},
		{"", `f"DEL lock:{name}"`, `"FCALL release 0"`, "which the simulated Redis does not have", "模拟的 Redis 不支持"},
	} {
		write(t, "driver.py", strings.Replace(right, tt.right, tt.wrong, 1))
		wantError(t, tt.flags+" --store redis --runs 5 -- python3 driver.py", tt.english, tt.chinese)
	}
}
