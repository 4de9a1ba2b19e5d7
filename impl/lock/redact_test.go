package lock_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/url"
	"strings"
	"sync"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// registerEcho registers a driver that connects to nothing and quotes all that it gets.
var registerEcho = sync.OnceFunc(func() {
	lock.Register("unreserved", func(_ context.Context, a lock.Address) (lock.Client, error) {
		password, _ := a.User.Password()
		secret := a.Params.String("sentinelpassword", "")
		a.Params.Duration("ttl", 0)
		if err := a.Params.Err(); err != nil {
			return nil, err
		}
		return nil, fmt.Errorf("%v %s %s: user %q (%s) with %q (%s) or %q is refused: %w",
			a.Hosts, a.Path, a.Name, a.User.Username(), a.User, password, password, secret, errEcho)
	})
})

var errEcho = errors.New("echo")

// randomSecret joins recognisable words with the characters that end a part of a URL.
func randomSecret(r *rand.Rand) string {
	words := []string{"Qx7", "Zk9w", "4711", "ttl=Vv3"}
	signs := []string{"/", "?", "&", "#", "@", "%", ":", "=", ",", ";", " ", "+", "\"", "\\", "[", "]", "%2F", "%40", "://", "é", "\n", ""}
	var b strings.Builder
	for i := range 1 + r.IntN(4) {
		if i > 0 || r.IntN(4) == 0 {
			b.WriteString(signs[r.IntN(len(signs))])
		}
		b.WriteString(words[r.IntN(len(words))])
	}
	return b.String()
}

func showsSecret(text string) bool {
	for _, word := range []string{"qx7", "zk9w", "4711", "vv3", "us3r"} {
		if strings.Contains(strings.ToLower(text), word) {
			return true
		}
	}
	return false
}

// Only the echo driver is registered here, so no half of a password is ever dialled.
func TestOpen_neverShowsCredentials(t *testing.T) {
	registerEcho()
	r := rand.New(rand.NewPCG(1, 2))
	forms := []string{
		"SCHEME://us3r:SECRET@db:1/path?ttl=1s", "SCHEME://:SECRET@db", "SCHEME://SECRET@db,other", "SCHEME://us3r:SECRET@tcp(db:1)/path",
		"SCHEME://db?sentinelpassword=SECRET", "SCHEME://db?ttl=1s&password=SECRET&user=us3r", "SCHEME://db/0&password=SECRET",
		"SCHEME://db?ttl=1s?token=SECRET", "SCHEME://db:1,password=SECRET", "SCHEME:/us3r:SECRET@db", "us3r:SECRET@tcp(db)/path",
		"host=db user=us3r password=SECRET", "jdbc:SCHEME://db?password=SECRET",
	}
	schemes := []string{"unreserved", "unreserved", "unreserved", "redis", "postgres", "embedded", "misspelt"}
	for range 10000 {
		secret := randomSecret(r)
		if r.IntN(4) == 0 {
			secret = url.QueryEscape(secret)
		}
		rawURL := strings.NewReplacer("SCHEME", schemes[r.IntN(len(schemes))], "SECRET", secret).Replace(forms[r.IntN(len(forms))])
		_, err := lock.Open(t.Context(), rawURL)
		a, _ := lock.ParseAddress(rawURL)
		for _, text := range []string{err.Error(), a.String(), lock.Redact(rawURL)} {
			if showsSecret(text) {
				t.Fatalf("%q is shown as %q", rawURL, text)
			}
		}
	}
}

func TestOpen_flagAfterTheURL(t *testing.T) {
	registerEcho()
	for _, rawURL := range []string{"unreserved://db/0 -a Qx7", "unreserved://db?ttl=1s --pass Qx7"} {
		if _, err := lock.Open(t.Context(), rawURL); showsSecret(err.Error()) {
			t.Errorf("Open(%q) = %v", rawURL, err)
		}
	}
}

func TestOpen_keepsTheCause(t *testing.T) {
	registerEcho()
	for rawURL, want := range map[string]string{
		"unreserved://db:x@db.internal/path": `lock: open unreserved://db.internal/path: [db.internal] /path : user "…" (…) with "…" (…) or "" is refused: echo`,
		"unreserved://db:1/path@home":        "lock: open unreserved://…: the cause is hidden",
	} {
		if _, err := lock.Open(t.Context(), rawURL); !errors.Is(err, errEcho) || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("Open(%s) = %v, want the driver's error as %s", rawURL, err, want)
		}
	}
}

func TestRedact(t *testing.T) {
	for _, s := range []string{"redis/02", `C:\runs\a@2.scn`, "dir/a@b:c", "token=3", "key=user:1@eu", "redis://db/0?ttl=1s", "sqlite:a.db", "crash A: at@1s"} {
		if got := lock.Redact(s); got != s {
			t.Errorf("Redact(%q) = %q, want it unchanged", s, got)
		}
	}
	for s, want := range map[string]string{
		"redis://me:pw@db:1/0?ttl=1s": "redis://db:1/0",
		"redis://me:12/pw@db":         "redis://…",
		"me:pw@tcp(db)/app":           "…",
		"sqlite:///a@b.db":            "sqlite:///a@b.db",
	} {
		if got := lock.Redact(s); got != want {
			t.Errorf("Redact(%q) = %q, want %q", s, got, want)
		}
	}
}

// typos returns text with one character left out, doubled, replaced, or swapped with the next, in every way.
func typos(text string) (all []string) {
	for i := range len(text) {
		before, here, after := text[:i], text[i:i+1], text[i+1:]
		all = append(all, before+after, before+here+here+after)
		for _, other := range `:;/\@2#?.,= x` {
			all = append(all, before+string(other)+after, before+string(other)+here+after)
		}
		if after != "" {
			all = append(all, before+after[:1]+here+after[1:])
		}
	}
	return all
}

func TestRedact_anyTypo(t *testing.T) {
	for _, rawURL := range []string{
		"postgres://app:SECRET@db/shop", "postgres://app:SECRET@db:5432/shop?ttl=1s", "redis://:SECRET@db",
		"mysql://app:SECRET@tcp(db:3306)/shop", "etcd://app:SECRET@one:2379,two:2379",
	} {
		_, withoutScheme, _ := strings.Cut(rawURL, ":")
		for _, text := range append(typos(rawURL), withoutScheme) {
			if got := lock.Redact(text); strings.Contains(got, "SECRET") {
				t.Errorf("Redact(%q) = %q", text, got)
			}
		}
	}
}

// randomName returns the name of a parameter that no list of secrets could foresee.
func randomName(r *rand.Rand) string {
	if r.IntN(3) == 0 {
		names := []string{"acl-token", "X-Consul-Token", "auth", "sig", "api.key", "key", "p%61ssword", "auth[0]"}
		return names[r.IntN(len(names))]
	}
	const letters = "abcdefghijklmnopqrstuvwxyzABCXYZ_-."
	name := []byte{'y'}
	for range r.IntN(12) {
		name = append(name, letters[r.IntN(len(letters))])
	}
	return string(name)
}

func TestRedact_anyNameAndSurroundings(t *testing.T) {
	registerEcho()
	r := rand.New(rand.NewPCG(3, 4))
	forms := []string{
		"SCHEME://db:1?NAME=SECRET", "SCHEME://db/0?ttl=1s&NAME=SECRET&poll=1s", "SCHEME://db/0&NAME=SECRET",
		"SCHEME://db/0;NAME=SECRET", "SCHEME://db:1,NAME=SECRET", "SCHEME://db?ttl=1s?NAME=SECRET",
		"SCHEME://db#SECRET", "SCHEME://us3r:SECRET@db", "SCHEME://SECRET@db", "SCHEME:a.db?NAME=SECRET",
		"jdbc:SCHEME://db;NAME=SECRET", "SCHEME//db?NAME=SECRET", "db:1?NAME=SECRET", "db:6379,ssl=true,NAME=SECRET",
		"us3r:SECRET@tcp(db)/app", "us3r:SECRET@unix(/run/db)/app", "us3r:Qx7@db/app", "tcp(db)/app?NAME=SECRET",
		"host=db NAME=SECRET", "NAME = 'SECRET' dbname = app", "Server=db;NAME=SECRET;", "Data Source=db; NAME=SECRET",
		"jdbc:oracle:thin:us3r/Qx7@db", "SCHEME://db?ttl=1s& key=SECRET", "SCHEME:a.db?2NAME=SECRET",
		"us3r:Qx7tcp(db)/app", "SCHEME://db?NAME:Qx7", "SCHEME://db?NAME%3DQx7", "AccountName=a;NAME=SECRET",
		"SCHEME://db?passwordQx7", "Qx7@db:6379", "us3r/Qx7@db:1521/app", "SCHEME%3A%2F%2F%3AQx7%40db",
	}
	surroundings := []string{"%s", "%s", "DSN=%s", "--store=%s", `export URL="%s"`, "open %s: refused", `{"url":"%s"}`}
	schemes := []string{"unreserved", "consul", "sqlite", "https"}
	for range 20000 {
		parts := strings.NewReplacer(
			"SCHEME", schemes[r.IntN(len(schemes))], "NAME", randomName(r), "SECRET", randomSecret(r))
		bare := parts.Replace(forms[r.IntN(len(forms))])
		text := fmt.Sprintf(surroundings[r.IntN(len(surroundings))], bare)
		if got := lock.Redact(text); showsSecret(got) {
			t.Fatalf("Redact(%q) = %q", text, got)
		}
		if !strings.HasPrefix(bare, "unreserved:") {
			continue
		}
		if _, err := lock.Open(t.Context(), bare); showsSecret(err.Error()) {
			t.Fatalf("Open(%q) = %v", bare, err)
		}
	}
}

func TestRedact_harmlessText(t *testing.T) {
	for _, s := range []string{
		"", "why?", "ttl=3s,token=4", "a=lock:1,b=2", "at 12:30 ask bob@example.com", "A=1 B=2 node driver.js",
		"java -cp lib/*:. -Dmode=fair Driver", "npx ioredis@5", `out=C:\runs\a@2.scn`, "host=db port=5432 dbname=app",
		"see https://example.com/docs, then retry", `URL="redis://db:1/0"`, "etcd://[::1]:2379,two:2379?prefix=app/",
		"mysql://tcp(db:3306)/app?parseTime=true", "sqlite:///数据/a.db?table=locks", "jdbc:postgresql://db/app",
		"node driver.js --host=db --mode=fair", "redis://", "node driver.js redis://$ADDR",
	} {
		if got := lock.Redact(s); got != s {
			t.Errorf("Redact(%q) = %q, want it unchanged", s, got)
		}
	}
}

func TestAddressRedact_unknownParameter(t *testing.T) {
	a, err := lock.ParseAddress("other://127.0.0.1?sig=s3cret&retries=1&table=jobs")
	if err != nil {
		t.Fatal(err)
	}
	const want = "127.0.0.1 refuses sig:… for jobs"
	if got := a.Redact(errors.New("127.0.0.1 refuses sig:s3cret for jobs")); got.Error() != want {
		t.Errorf("Redact = %q, want %q", got, want)
	}
}
