package fencing_test

import (
	"errors"
	"sync"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/fencing"
)

func TestByMarkWritesOnlyForWhoHasBegunLast(t *testing.T) {
	r := fencing.NewByMark(map[string]int64{"report": 7})
	if got := r.Begin("A", "report"); got != 7 {
		t.Errorf("A reads %d, want 7", got)
	}
	r.Begin("B", "report")
	for _, w := range []struct {
		owner   string
		value   int64
		refused bool
	}{
		{"B", 2, false},
		{"A", 1, true},
		{"B", 3, false}, // a holder may write more than once
	} {
		if err := r.WriteAs(w.owner, "report", w.value, 0); errors.Is(err, fencing.ErrBegunSince) != w.refused {
			t.Errorf("%s writes %d: %v", w.owner, w.value, err)
		}
	}
	if got := r.Read("report"); got != 3 {
		t.Errorf("report = %d, want 3", got)
	}
}

func TestByMarkAddRefusesAsWriteDoes(t *testing.T) {
	r := fencing.NewByMark(map[string]int64{"stock": 5})
	r.Begin("A", "stock")
	r.Begin("B", "stock")
	if v, err := r.AddAs("A", "stock", -1, 0); !errors.Is(err, fencing.ErrBegunSince) || v != 5 {
		t.Errorf("A: %d, %v", v, err)
	}
	if v, err := r.AddAs("B", "stock", -1, 0); err != nil || v != 4 {
		t.Errorf("B: %d, %v", v, err)
	}
}

func TestByMarkKeepsNamesApart(t *testing.T) {
	r := fencing.NewByMark(nil)
	r.Begin("A", "a")
	r.Begin("B", "b")
	if err := r.WriteAs("A", "a", 1, 0); err != nil {
		t.Errorf("a mark on b refuses a write to a: %v", err)
	}
}

func TestByMarkRefusesWhoHasLeftNone(t *testing.T) {
	r := fencing.NewByMark(map[string]int64{"report": 7})
	refused := func(what string, err error) {
		t.Helper()
		if !errors.Is(err, fencing.ErrNotBegun) || errors.Is(err, fencing.ErrBegunSince) || r.Read("report") != 7 {
			t.Errorf("%s: %v, and the report is %d", what, err, r.Read("report"))
		}
	}
	refused("before anybody has begun", r.WriteAs("A", "report", 1, 0))
	refused("by nobody", r.WriteAs("", "report", 1, 0))
	r.Begin("A", "report")
	refused("without a mark", r.Write("report", 1, 0))
	v, err := r.Add("report", 1, 0)
	refused("an addition without a mark", err)
	if v != 7 {
		t.Errorf("the addition answers %d, want 7", v)
	}
}

// The race detector finds a Write that reads the marks without their mutex.
func TestByMarkWrite_duringBegin(t *testing.T) {
	r := fencing.NewByMark(nil)
	var other sync.WaitGroup
	defer other.Wait()
	other.Go(func() { r.Begin("A", "report") })
	if err := r.Write("report", 1, 0); !errors.Is(err, fencing.ErrNotBegun) {
		t.Error(err)
	}
}
