package cli

import (
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
)

// Nothing listens on port 1.
var urlsWithCredentials = []string{
	"redis://us3r:s3cret@127.0.0.1:1/a.scn", "redis://127.0.0.1:1?password=s3cret", "us3r:s3cret@tcp(127.0.0.1:1)/a.json",
	"redis://us3r:s3cret/\"x@127.0.0.1:1", "host=127.0.0.1 user=us3r password=s3cret", "embedded:us3r:s3cret@x",
}

func leaks(got output) bool {
	all := got.stdout + got.stderr
	return strings.Contains(all, "s3cret") || strings.Contains(all, "us3r")
}

func TestRefuseCredentials(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, command := range []string{
		"", "play", "play redis/02", "run", "vet", "break", "verify", "show", "new", "search", "lessons", "glossary", "guide",
		"help", "completion", "version", "export", "export redis/02 -o", "run redis/02 --variant", "run redis/02 --set", "practice",
	} {
		for _, url := range urlsWithCredentials {
			got := lockstep(append(strings.Fields(command), url)...)
			if got.status != statusUsage || !strings.Contains(got.stderr, "not URLs") || leaks(got) {
				t.Errorf("%s %s: %+v", command, url, got)
			}
		}
	}
	if got := lockstep("run", "redis://127.0.0.1:1"); !strings.Contains(got.stderr, "not URLs") {
		t.Errorf("a URL without credentials: %+v", got)
	}
}

func TestRedactArgs(t *testing.T) {
	for _, command := range []string{"demo redis URL", "demo redis --ttl URL", "demo redis --workers=URL", "demo -URL", "locks a b --format URL", "locks a b --free=URL"} {
		for _, url := range urlsWithCredentials {
			args := strings.Fields(command)
			args[len(args)-1] = strings.Replace(args[len(args)-1], "URL", url, 1)
			if got := lockstep(args...); got.status != statusUsage || leaks(got) {
				t.Errorf("%q: %+v", args, got)
			}
		}
	}
	for _, url := range urlsWithCredentials {
		if got := lockstep("demo", url); got.status != statusUsage || leaks(got) {
			t.Errorf("demo %s: %+v", url, got)
		}
	}
}

func TestHasCredentials(t *testing.T) {
	for _, arg := range []string{
		"redis/02", `C:\runs\a@2.scn`, `out=C:\runs\a@2.scn`, "dir/a@b:c", "ttl=3s,token=4", "key=user:1@eu",
		"crash A: at@1s", "at 12:30 ask bob@example.com", "npx ioredis@5 redis://db",
		"java -cp lib/*:. -Dmode=fair Driver", "node driver.js redis://$ADDR", "redis://db/0?ttl=1s", "sqlite:a.db",
		"zk:order:1", "https://example.com/a?page=2",
	} {
		if hasCredentials(arg) {
			t.Errorf("%q is refused", arg)
		}
	}
	for _, arg := range []string{
		"mysql://db/app -ps3cret", "redis://db?sig=s3cret", "DSN=me:s3cret@db/app", "s3cret@db:6379", "u:s3cret@db",
		"postgres//me:s3cret@db", "db:6379,token=s3cret", "https://example.com?token=s3cret",
	} {
		if !hasCredentials(arg) {
			t.Errorf("%q is accepted", arg)
		}
	}
}

func TestURLCommands_secretBesideTheURL(t *testing.T) {
	t.Chdir(t.TempDir())
	server := redisURL(t)
	for _, args := range [][]string{
		{server + " -a s3cret"}, {server + "/0 s3cret"}, {server + "/0%3Fpassword%3Ds3cret"}, {server + "?s3cret"},
		{server, "-ps3cret"}, {server, "-token=s3cret"}, {server, "-a", "s3cret"}, {server, "s3cret", "k"},
		{server, "--password:s3cret"}, {server, "--password＝s3cret"},
		{"s3cret"}, {"us3r:s3cret"}, {"embedded:s3cret"}, {"sqlite:missing/a.db -key s3cret"},
		{"sqlite:missing/a.db%3Fkey%3Ds3cret"},
	} {
		demo, locks := slices.Concat([]string{"demo"}, args), slices.Concat([]string{"locks"}, args, []string{"k"})
		for _, line := range [][]string{demo, locks} {
			if got := lockstep(line...); got.status == statusOK || leaks(got) {
				t.Errorf("%q: %+v", line, got)
			}
		}
	}
}

func TestLocks_badlyEscapedPassword(t *testing.T) {
	for _, url := range []string{
		"mysql://127.0.0.1:1/d?user=app&password=Sek&aZq",
		"postgres://127.0.0.1:1/Sek?aZq@127.0.0.1:1/d",
		"postgres://127.0.0.1:1/d?schema=shop&password=Sek&aZq=1",
	} {
		got := lockstep("locks", url, "k")
		if text := got.stdout + got.stderr; got.status != statusUsage || strings.Contains(text, "Sek") || strings.Contains(text, "aZq") {
			t.Errorf("%s: %+v", url, got)
		}
	}
}

func TestURLWarning(t *testing.T) {
	server, err := zk.Listen(zk.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	url := server.URL() + "?timeout=30s"
	for _, args := range [][]string{{"locks", url, "k"}, {"demo", url, "--workers=2", "--duration=1ms", "--no-lock"}} {
		if got := lockstep(args...); got.status == statusUsage || strings.Count(got.stderr, "lockstep: warning: without session") != 1 {
			t.Errorf("%q: %+v", args, got)
		}
	}
}
