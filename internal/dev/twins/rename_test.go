package twins

import (
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestRename_onlyTopLevelNames(t *testing.T) {
	got, err := Rename("no-timer", `package p

import "other"

type Key struct{ Key string }

func (k Key) check() error { return check(Key{Key: k.Key}, other.Key{Key: "check"}) }

func check(k Key, o other.Key) error {
	check := k.check
	return other.Do(func(Key) { check() })
}

var _, ErrHeld = check, other.ErrHeld
`)
	if err != nil {
		t.Fatal(err)
	}
	const want = `package p

import "other"

type NoTimerKey struct{ Key string }

func (k NoTimerKey) check() error {
	return noTimerCheck(NoTimerKey{Key: k.Key}, other.Key{Key: "check"})
}

func noTimerCheck(k NoTimerKey, o other.Key) error {
	check := k.check
	return other.Do(func(NoTimerKey) { check() })
}

var _, ErrNoTimerHeld = noTimerCheck, other.ErrHeld
`
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}
