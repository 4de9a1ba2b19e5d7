package schedule

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// Each win needs a step after one timer has run out, and before the next.
func TestSolve_closeTimers(t *testing.T) {
	const renews = `param ttl=%s renew=off
resource stock=1 min=0
client A: acquire; read stock; work 1s; r = renew; if r = 0 stop; take stock; release
client B: at 5s acquire timeout=%s or-continue; read stock; take stock; release
puzzle goal no-oversell
puzzle moves: slow`
	for name, text := range map[string]string{
		"timeout 9.9s, lease 10s":  fmt.Sprintf(renews, "10s", "9900ms"),
		"timeout 59.9s, lease 60s": fmt.Sprintf(renews, "60s", "59900ms"),
		"timeout 10s, lease 10.1s": fmt.Sprintf(renews, "10100ms", "10s"),
		"one millisecond apart":    fmt.Sprintf(renews, "10s", "9999ms"),
		"Redlock, valid for 59.4s": fmt.Sprintf(renews, "60s kind=redis/redlock nodes=3", "59300ms"),
		"timeout 10.1s, lease 10s": `lock x y
param ttl=10s renew=off
resource stock=1 min=0
client A: acquire on=x; read stock; acquire on=y timeout=10100ms; take stock; release on=y; release on=x
client B: at 1m acquire on=y ttl=1m; acquire on=x; read stock; take stock; release on=x; release on=y
puzzle goal no-oversell
puzzle moves: slow`,
		"the timeout of a statement": `store redis mysql
param ttl=10100ms renew=off
sql CREATE TABLE t (n INT)
rule once <= 1: SELECT count(*) FROM t
client A: acquire; SELECT GET_LOCK('k', 10); n = SELECT count(*) FROM t; work 1s; r = renew; if r = 0 stop;
    if n = 0 INSERT INTO t VALUES (1); SELECT RELEASE_LOCK('k')
client B: at 1m SELECT GET_LOCK('k', 10); n = SELECT count(*) FROM t;
    if n = 0 INSERT INTO t VALUES (1); SELECT RELEASE_LOCK('k')
puzzle goal once
puzzle moves: slow`,
	} {
		t.Run(name, func(t *testing.T) {
			sweep.Wide(t)
			v := solve(t, text).Variants[0]
			win, err := v.Board.Win(t.Context(), v.Win)
			if err != nil {
				t.Fatal(err)
			}
			result, err := runner.Settings{Scenario: parse(t, win.Test("attack"))}.Run(t.Context())
			if err != nil || v.damage(result.Trace) == nil {
				t.Errorf("the saved win breaks nothing: %v\n%s", err, win.Test("attack"))
			}
		})
	}
}

// A short lease makes each step so short that a whole game can take less than the least "until".
func TestReplay_shortLease(t *testing.T) {
	for _, ttl := range []string{"10ms", "100ms", "1s"} {
		boards, err := ownBoards(parse(t, "param ttl="+ttl+"\nclient W[2]: acquire; work 1ms; release\n"+
			"puzzle goal one-at-work\npuzzle moves: slow"))
		if err != nil {
			t.Fatal(err)
		}
		for _, moves := range []string{"", "ab"} {
			game, err := boards[0].Replay(t.Context(), moves)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := script.Parse("saved.scn", []byte(game.Scenario("game"))); err != nil {
				t.Fatalf("ttl=%s, after %q: %v", ttl, moves, err)
			}
			if err := sameAsSaved(t, game.position); err != nil {
				t.Errorf("ttl=%s: %v", ttl, err)
			}
		}
	}
}

// The renewals of two holders change which permit ends first. That is no grant, and no reason to end a wait.
func TestSolve_semaphore(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	solver := Solver{Progress: func(_ string, positions int) {
		if positions > 200 {
			cancel()
		}
	}}
	s, err := solver.Solve(ctx, parse(t, `param kind=redis/semaphore permits=2
resource stock=1 min=0
client W[2] every 1s: acquire; read stock; work 100ms; take stock; release
puzzle goal no-oversell
puzzle moves: slow`))
	if err != nil {
		t.Fatalf("no verdict after 200 positions: %v", err)
	}
	if got := boardAfter(s, 0, "ab"); !strings.Contains(got, "|lock = A, B|") {
		t.Errorf("the board does not show both holders: %s", got)
	}
}

func TestSolve_refusedStatement(t *testing.T) {
	for _, c := range []struct{ store, lock, moves, want string }{
		{"mysql", "GET_LOCK('k', 10)", "bbat", "SELECT GET_LOCK('k', 10) > 0|its wait times out|n = "},
		{"mysql", "GET_LOCK('k', 0)", "ba", "SELECT GET_LOCK('k', 0) > 0|n = "},
		{"postgres", "pg_try_advisory_lock(1)", "ba", "SELECT pg_try_advisory_lock(1) > false|n = "},
	} {
		s := solve(t, "store "+c.store+`
sql CREATE TABLE t (n INT)
rule once <= 1: SELECT count(*) FROM t
client W[2] every 1s: SELECT `+c.lock+`; n = SELECT count(*) FROM t; work 1ms; if n = 0 INSERT INTO t VALUES (1)
puzzle goal once
puzzle moves: slow`)
		if got := boardAfter(s, 0, c.moves); !strings.Contains(got, c.want) {
			t.Errorf("%s after %q:\n got %s\nwant %s", c.lock, c.moves, got, c.want)
		}
	}
}
