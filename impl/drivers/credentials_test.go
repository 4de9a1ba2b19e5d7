package drivers_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/alicebob/miniredis/v2"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
)

func TestOpen_neverShowsCredentials(t *testing.T) {
	const closed = "127.0.0.1:1"
	forms := []string{
		"us3r:SECRET@" + closed + "PATH?dial=5ms",
		closed + "/SECRET@" + closed + "PATH?dial=5ms", // the user 127.0.0.1, whose password begins with 1/
		closed + "PATH?dial=5ms&password=SECRET",
		closed + "PATH?dial=5ms&sentinelpassword=SECRET",
	}
	signs := []string{"/", "?", "&", "#", "@", "%", ":", "=", ",", "'", " ", `\`, "%2F", "%27", "%40", ""}
	shown := regexp.MustCompile(`us3r|Qx7|Zk9w|Vv3`)
	r := rand.New(rand.NewPCG(3, 4))
	for _, scheme := range lock.Schemes() {
		if scheme == "sqlite" || strings.HasPrefix(scheme, "embedded:") {
			continue
		}
		for range 40 {
			secret := "Qx7" + signs[r.IntN(len(signs))] + "Zk9w" + signs[r.IntN(len(signs))] + "Vv3"
			rawURL := scheme + "://" + strings.NewReplacer("SECRET", secret, "PATH", path(scheme)).Replace(forms[r.IntN(len(forms))])
			if a, err := lock.ParseAddress(rawURL); err == nil && (!slices.Equal(a.Hosts, []string{closed}) || a.Params.String("dial", "") == "") {
				continue // it would look up half a password, or take long; package lock tests these with a stub
			}
			_, err := lock.Open(t.Context(), rawURL)
			if err == nil || shown.MatchString(err.Error()) {
				t.Errorf("Open(%q) = %v", rawURL, err)
			}
			if scheme != zklock.Scheme {
				continue
			}
			if _, err := zklock.Open(t.Context(), rawURL); err == nil || shown.MatchString(err.Error()) {
				t.Errorf("zklock.Open(%q) = %v", rawURL, err)
			}
		}
	}
}

func TestOpen_escapesKeepErrorsReadable(t *testing.T) {
	server := miniredis.RunT(t)
	server.RequireUserAuth("me", "7x=Qz")
	for _, rawURL := range []string{
		"redis://me:7x=Qz@" + server.Addr(),
		"embedded:redis?prefix=env%3Dprod/",
		"etcd://" + listenAll(t)["etcd"] + "/my%20app",
	} {
		c := open(t, rawURL)
		_, err := c.Acquire(t.Context(), "k")
		must(t, err)
		_, err = c.TryAcquire(t.Context(), "k")
		if err == nil || !strings.Contains(err.Error(), "lock not acquired: another owner holds it") {
			t.Errorf("%s: TryAcquire = %v", rawURL, err)
		}
	}
}
