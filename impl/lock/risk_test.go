package lock_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

func TestParams_accept(t *testing.T) {
	read := func(query string) (lock.Risk, error) {
		a, err := lock.ParseAddress("redis://localhost?" + query)
		if err != nil {
			t.Fatal(err)
		}
		risks := a.Params.Accept()
		return risks, a.Params.Err()
	}
	for _, want := range []lock.Risk{lock.RiskReplica, lock.RiskEviction | lock.RiskDataLoss | lock.RiskSeveralServers} {
		if got, err := read("accept=" + want.String()); got != want || err != nil {
			t.Errorf("accept=%v gives %v, %v", want, got, err)
		}
	}
	if got, err := read("accept=eviction&accept=data-loss,eviction"); got != lock.RiskEviction|lock.RiskDataLoss || err != nil {
		t.Errorf("a repeated accept gives %v, %v; want both risks", got, err)
	}
	for _, query := range []string{"accept=", "accept=true", "accept=eviction,all"} {
		got, err := read(query)
		if got != 0 || !errors.Is(err, lock.ErrInvalid) || !strings.Contains(err.Error(), "eviction, data-loss") {
			t.Errorf("%s gives %v, %v; want an error that lists the risks", query, got, err)
		}
	}
}
