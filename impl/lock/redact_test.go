package lock_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/url"
	"slices"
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
		a.Params.Bool("renew", false)
		if err := a.Params.Err(); err != nil {
			return nil, err
		}
		return nil, fmt.Errorf("%v %s %s: user %q (%s) with %q (%s) or %q is refused: %w",
			a.Hosts, a.Path, a.Name, a.User.Username(), a.User, password, password, secret, errEcho)
	})
})

var errEcho = errors.New("echo")

func TestRedact(t *testing.T) {
	for s, want := range map[string]string{
		"redis://me:pw@db:1/0?ttl=1s":          "redis://db:1/0",
		"REDIS://t0ken@db":                     "redis://db",
		"rediss://:1aGk=@db:6380":              "rediss://db:6380",
		"rediss://me:1aGk=@db:6380":            "rediss://db:6380",
		"postgres://me:p@s$=@db/app":           "postgres://…",
		"postgres://me:p@s$%3D@db/app":         "postgres://db/app",
		"postgres://db/app?options=-c%20a%3Db": "postgres://db/app",
		"postgres://db?sslkey=a%20b&ttl=1s":    "postgres://db",
		"mysql://me:pw@tcp(db:3306)/app":       "mysql://db:3306/app",
		"mysql://me@/app?socket=%2Frun%2Fdb":   "mysql:///app",
		"consul://db?ttl=1s&acl-token=pw":      "consul://db",
		"redis://db?ttl=1spw":                  "redis://db",
		"redis://me:12/pw@db":                  "redis://…",
		"redis://me:pwdb":                      "redis://…",
		"redis://db#pw":                        "redis://…",
		"redis:pw":                             "redis://…",
		"embedded:pw":                          "embedded://…",
		"sqlite:///a@b.db":                     "sqlite://…",
		"redis://h:6379 -a S3CRET":             "redis://…",
		"consul://h:8500 -token=S3CRET":        "consul://…",
		"etcd://h:2379 --user root:S3CRET":     "etcd://…",
		"mysql://h/db -pS3CRET":                "mysql://…",
		"postgres://h/db%3Fpassword%3DS3CRET":  "postgres://…",
		"me:pw@tcp(db)/app":                    "…",
		"https://example.com/hooks/pw":         "…",
		"pw://db":                              "…",
		"pw":                                   "…",
	} {
		if got := lock.Redact(s); got != want {
			t.Errorf("Redact(%q) = %q, want %q", s, got, want)
		}
	}
}

func TestRedact_harmlessAddress(t *testing.T) {
	for _, s := range []string{
		"redis://", "redis://localhost:6379?prefix=staging/", "redis://db/0?ttl=1m30s&fencing=true&kind=fair",
		"redis+sentinel://one:26379,two/mymaster/2", "redis+cluster://one,two?prefix={shop}:lock:",
		"etcd://[::1]:2379,[fe80::1%eth0],10.0.0.2?sslrootcert=/etc/ca.pem", "zk://zk-0.zk/app/locks?session=10s",
		"postgres+session://db/app?sslmode=verify-full", "postgres:///app?host=/run/postgresql",
		"sqlite:locks.db", "sqlite:///数据/a.db?table=locks", `sqlite:C:\data\a.db`, "embedded:redis?ttl=0.5s",
	} {
		if got := lock.Redact(s); got != s {
			t.Errorf("Redact(%q) = %q, want it unchanged", s, got)
		}
	}
}

// secretWords are the words that the generated secrets and users consist of.
var secretWords = []string{"qx7", "zk9w", "4711", "vv3", "us3r"}

func contains(text, word string) bool { return strings.Contains(strings.ToLower(text), word) }

// secretForms are the ways to write a secret. SECRET may contain any character, and Qx7 is a plain one.
var secretForms = []string{
	// logins
	"SCHEME://us3r:SECRET@db:1/path?ttl=1s", "SCHEME://:SECRET@db", "SCHEME://SECRET@db,other",
	"SCHEME://us3r:SECRET@tcp(db:1)/path", "SCHEME://us3r:SECRET@[::1]:1", "SCHEME://us3r:Qx7db/path",
	// parameters
	"SCHEME://db?sentinelpassword=SECRET", "SCHEME://db?ttl=1s&password=SECRET&user=us3r", "SCHEME://db:1?NAME=SECRET",
	"SCHEME://db/0?ttl=1s&NAME=SECRET&poll=1s", "SCHEME:a.db?NAME=SECRET", "SCHEME://db#SECRET",
	// wrong, missing and escaped separators
	"SCHEME://db/0&NAME=SECRET", "SCHEME://db/0;NAME=SECRET", "SCHEME://db:1,NAME=SECRET",
	"SCHEME://db?ttl=1s?NAME=SECRET", "SCHEME://db?prefix=a?NAME=SECRET", "SCHEME://db?ttl=1s& key=SECRET",
	"SCHEME://db?NAME:SECRET", "SCHEME://db?passwordSECRET", "SCHEME://db?SECRET", "SCHEME://db?ttl=1sQx7",
	"SCHEME://db?renew=trueQx7", "SCHEME://db?NAME%3DSECRET", "SCHEME://db/app%3FNAME%3DSECRET",
	"SCHEME:///a.db%3FNAME%3DQx7", "SCHEME://us3r%3AQx7%40db", "SCHEME%3A%2F%2F%3AQx7%40db",
	"SCHEME:/us3r:SECRET@db", "SCHEME:us3r:SECRET@db", "SCHEME//db?NAME=SECRET",
	// flags
	"SCHEME://db:1 -a SECRET", "SCHEME://db:1 -NAME=SECRET", "SCHEME://db --user us3r:SECRET", "SCHEME://db/app SECRET",
	"SCHEME://db/app -pSECRET", "SCHEME://db/app\t-pSECRET", "SCHEME://db/app%20-pQx7", "SCHEME:a.db -key Qx7",
	"SCHEME://db?ttl=1s --pass SECRET", "SCHEME://db?prefix=a+-a+Qx7", "SCHEME://db\nSECRET",
	// no scheme of Open
	"SECRET", "Qx7://db", "us3r:SECRET", "us3r:SECRET@tcp(db)/app", "us3r:Qx7tcp(db)/app", "Qx7@db:6379",
	"jdbc:SCHEME://db;NAME=SECRET", "db:6379,ssl=true,NAME=SECRET", "host=db NAME=SECRET", "Server=db;NAME=SECRET;",
}

func fill(form, scheme, name, secret string) string {
	return strings.NewReplacer("SCHEME", scheme, "NAME", name, "SECRET", secret).Replace(form)
}

// plantedSecrets returns texts in which all of secretWords are secret.
func plantedSecrets() (texts []string) {
	r := rand.New(rand.NewPCG(1, 2))
	pick := func(from ...string) string { return from[r.IntN(len(from))] }
	for range 20000 {
		secret := ""
		for i := range 1 + r.IntN(4) {
			if i > 0 || r.IntN(4) == 0 {
				secret += pick("/", "?", "&", "#", "@", "%", ":", "=", ",", ";", " ", "+", `"`, `\`, "[", "]",
					"%2F", "%40", "://", "é", "\n", "")
			}
			secret += pick("Qx7", "Zk9w", "4711", "ttl=Vv3")
		}
		if r.IntN(4) == 0 {
			secret = url.QueryEscape(secret)
		}
		scheme := pick("unreserved", "unreserved", "unreserved", "redis", "sqlite", "embedded", "misspelt")
		name := pick("password", "token", "acl-token", "X-Consul-Token", "sig", "api.key", "p%61ssword", "auth[0]")
		around := pick("%s", "%s", "%s", "%s", "DSN=%s", `export URL="%s"`, "open %s: refused", "redis://db %s")
		texts = append(texts, fmt.Sprintf(around, fill(pick(secretForms...), scheme, name, secret)))
	}
	for _, rawURL := range []string{
		"unreserved://us3r:Qx7@db/shop", "unreserved://us3r:Qx7@db:5432/shop?ttl=1s", "unreserved://:Qx7@db",
		"unreserved://us3r:Qx7@tcp(db:3306)/shop", "unreserved://us3r:Qx7@one:2379,two:2379",
		"unreserved://db:1/0?password=Qx7", "unreserved://db?ttl=1s&token=Qx7", "unreserved://db/shop -p Qx7",
	} {
		texts = append(texts, typos(rawURL)...)
	}
	return texts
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

// No real driver is registered here, so nothing is dialled.
func TestRedact_plantedSecret(t *testing.T) {
	registerEcho()
	for _, text := range plantedSecrets() {
		a, _ := lock.ParseAddress(text)
		_, err := lock.Open(t.Context(), text)
		for _, shown := range []string{lock.Redact(text), a.String(), err.Error()} {
			if slices.ContainsFunc(secretWords, func(word string) bool { return contains(shown, word) }) {
				t.Fatalf("%q is shown as %q", text, shown)
			}
		}
	}
}

func TestOpen_keepsTheCause(t *testing.T) {
	registerEcho()
	for rawURL, want := range map[string]string{
		"unreserved://db:x@db.internal/path": `lock: open unreserved://db.internal/path: ` +
			`[db.internal] /path : user "…" (…) with "…" (…) or "" is refused: echo`,
		"unreserved://db:1/path@home": "lock: open unreserved://…: … … : user",
		"unreserved://db/my%20app":    `lock: open unreserved://…: … … : user "" () with "" () or "" is refused: echo; the URL`,
	} {
		if _, err := lock.Open(t.Context(), rawURL); !errors.Is(err, errEcho) || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("Open(%s) = %v, want the driver's error as %s", rawURL, err, want)
		}
	}
}

func TestOpen_keepsThePositionOfAParameter(t *testing.T) {
	registerEcho()
	const want = "unknown parameter (the 1st)"
	if _, err := lock.Open(t.Context(), "unreserved://db?foo=1"); !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("Open = %v, want %q", err, want)
	}
}

func TestAddressRedact_oddFileName(t *testing.T) {
	a, err := lock.ParseAddress("sqlite:My%20Files/a.db")
	if err != nil {
		t.Fatal(err)
	}
	const want = `open "/home/…": disk full`
	if got := a.Redact(errors.New(`open "/home/My Files/a.db": disk full`)); got.Error() != want {
		t.Errorf("Redact = %q, want %q", got, want)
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

func TestAddressRedact_ambiguousAddress(t *testing.T) {
	for _, tt := range []struct{ rawURL, text, want string }{
		{"zk://db/my%20app", "create /my app/k: no auth", "create … no auth"},
		{"redis://me:7x=Qz@db", "timeout for me with 7x%3DQz", "timeout for … with …"},
		{"redis://db?prefix=a+-a+Qz", `acquire "a -a Qzjob": held`, "acquire … held"},
		{"redis://db:1,password=p@Qx7", "lookup qx7.local: no such host", "lookup … no such host"},
		{"mysql://db/app -pVeryLongSecret!", "no database 'app -pVeryLongS'", "no database … …"},
		{"zk://db/a%20b/Qx!$*7/c", `bad node "Qx!$*7"`, "bad node …"},
	} {
		a, err := lock.ParseAddress(tt.rawURL)
		if err != nil {
			t.Fatal(err)
		}
		if got := a.Redact(errors.New(tt.text)).Error(); got != tt.want {
			t.Errorf("%s: Redact(%q) = %q, want %q", tt.rawURL, tt.text, got, tt.want)
		}
	}
}
