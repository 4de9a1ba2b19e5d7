package cli

import (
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
