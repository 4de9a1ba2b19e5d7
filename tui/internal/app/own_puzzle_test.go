package app_test

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

const ownPuzzle = `resource n=0
variant bug
client W[2] when variant=bug: read n; write n=1
puzzle goal no-lost-update: Lose **one** <b>write</b>.
puzzle moves: order
puzzle say write: *store* it
`

func inOwnPuzzle(t *testing.T, patches ...string) *screen.App {
	t.Helper()
	text := ownPuzzle
	for _, patch := range patches {
		name, steps, _ := strings.Cut(patch, ": ")
		text += "variant " + name + "\nclient W[2] when variant=" + name + ": " + steps + "\n"
	}
	return inPuzzleFile(t, text)
}

func inPuzzleFile(t *testing.T, text string) *screen.App {
	t.Helper()
	sc, err := script.Parse("own.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	a := app.NewApp(t.Context(), newQuickLab(t, sc, 1), tui.Options{})
	screentest.Resize(a, 80, 24)
	a.OpenLesson(sc.ID)
	screentest.Finish(a, a.Init())
	return a
}

func TestOwnPuzzle_winAndPatch(t *testing.T) {
	a := inOwnPuzzle(t, "locked: acquire; read n; write n=1; release")
	screentest.WantSeen(t, a, "Goal: Lose **one** <b>write</b>.", "*store* it", "A is W1", "(W1)", "(W2)")
	play(a, "baba")
	screentest.WantSeen(t, a, "You broke it!")
	enterUntil(t, a, "Do they hold?")
	screentest.Press(a, "c")
	wantUnseen(t, a, "does not run")
	screentest.Press(a, "c")
	screentest.Press(a, "1")
	screentest.WantSeen(t, a, "+ acquire", "+ release")
	screentest.Press(a, "enter", "s")
	screentest.WantSeen(t, a, "no order of these moves breaks it", "Not tried: slow work", "lockstep break")
}

// A file may have no patch, no right one, or several.
func TestOwnPuzzle_enterReachesTheEnd(t *testing.T) {
	sweep.Wide(t)
	const (
		locked = "locked: acquire; read n; write n=1; release"
		tried  = "tried: try; read n; write n=1; release"
		late   = "late: read n; acquire; write n=1; release"
	)
	for _, patches := range [][]string{nil, {late}, {locked}, {late, locked}, {locked, tried, late}} {
		a := inOwnPuzzle(t, patches...)
		enterUntil(t, a, "bug breaks in 4 moves")
		for _, patch := range patches {
			name, _, _ := strings.Cut(patch, ":")
			screentest.WantSeen(t, a, name)
		}
	}
}

func TestOwnPuzzle_causeStaysText(t *testing.T) {
	a := inPuzzleFile(t, `store postgres
sql CREATE TABLE t (id INT PRIMARY KEY, s TEXT, n INT)
sql INSERT INTO t VALUES (1, '**<b>`+"`x`"+`**', 0)
rule once <= 1: SELECT n FROM t
variant bug
client W[2]: s = SELECT s FROM t; if s != '[a](b)' UPDATE t SET s = '[a](b)', n = n + 1
puzzle goal once
puzzle moves: order
`)
	play(a, "baba")
	enterUntil(t, a, "This step breaks")
	screentest.WantSeen(t, a, "A read s = '**<b>`x`**'", "'[a](b)'", "bug: A is W1, B is W2")
}

func TestOwnPuzzle_attackFailsOnEachRightPatch(t *testing.T) {
	a := inOwnPuzzle(t, "locked: acquire; read n; write n=1; release", "tried: try; read n; write n=1; release")
	enterUntil(t, a, "locked: A is W1")
	screentest.WantSeen(t, a, "The attack fails")
	enterUntil(t, a, "tried: A is W1")
}

func TestOwnPuzzle_longBoardNamesItsKeys(t *testing.T) {
	step := "puzzle say write: " + strings.Repeat("store the number ", 40)
	a := inPuzzleFile(t, strings.Replace(ownPuzzle, "puzzle say write: *store* it", step, 1))
	screentest.WantSeen(t, a, "Your move", "read on", "a b step", "h hint")
	wantUnseen(t, inOwnPuzzle(t), "a b step")
}

// longRace is decided once both clients have read. On its patch, the old attack needs four more steps.
const longRace = `store postgres
sql CREATE TABLE bills (n INT)
sql CREATE TABLE log (n INT)
rule once <= 1: SELECT count(*) FROM bills
variant bug
variant longer
client W[2] when variant=bug:
    n = SELECT count(*) FROM bills; if n > 0 stop; INSERT INTO log VALUES (1); INSERT INTO bills VALUES (1)
client W[2] when variant=longer:
    n = SELECT count(*) FROM bills; if n > 0 stop;
    INSERT INTO log VALUES (1); INSERT INTO log VALUES (2); INSERT INTO log VALUES (3); INSERT INTO bills VALUES (1)
puzzle goal once
puzzle moves: order
`

func TestOwnPuzzle_playOut(t *testing.T) {
	for _, size := range [][2]int{{60, 24}, {80, 24}, {100, 36}} {
		a := inPuzzleFile(t, longRace)
		screentest.Resize(a, size[0], size[1])
		play(a, "a")
		wantUnseen(t, a, "play out")
		play(a, "b")
		screentest.WantSeen(t, a, "Decided: every order of steps now wins", "play out the rest")
		play(a, puzzle.PlayOut)
		screentest.WantSeen(t, a, "You broke it!")
		wantPlayed(t, a, "abaabb")
		play(a, puzzle.Undo)
		wantPlayed(t, a, "abaab")
		play(a, "b")
		enterUntil(t, a, "Do they hold?")
		screentest.Press(a, "1", "enter")
		screentest.WantSeen(t, a, "Decided")
		wantUnseen(t, a, "it is safe")
		screentest.Press(a, "》") // as a Chinese input method types it
		screentest.WantSeen(t, a, "You broke it!")
	}
}

func TestOwnPuzzle_longBoardNamesTheSavedFile(t *testing.T) {
	t.Chdir(t.TempDir())
	step := "puzzle say write: " + strings.Repeat("store the number ", 40)
	a := inPuzzleFile(t, strings.Replace(ownPuzzle, "puzzle say write: *store* it", step, 1))
	play(a, "babaw")
	screentest.WantSeen(t, a, "lockstep verify own-attack.scn")
}

func TestOwnPuzzle_longStatement(t *testing.T) {
	const read = "id, name, price, stock = SELECT id AS products_id, name AS products_name, price AS products_price, " +
		"stock AS products_stock, price AS products_list_price, stock AS products_shelf_stock, id AS products_last FROM products"
	a := inPuzzleFile(t, `store postgres
sql CREATE TABLE products (id INT PRIMARY KEY, name TEXT, price INT, stock INT)
sql INSERT INTO products VALUES (1, 'pen', 5, 1)
rule in-stock >= 0: SELECT min(stock) FROM products
client W[2]: `+read+` WHERE id = 1 FOR UPDATE; if stock < 1 stop; UPDATE products SET stock = stock - 1
puzzle goal in-stock
puzzle moves: order
`)
	screentest.WantSeen(t, a, "…, stock = SELECT … FROM", "FOR UPDATE", "full SQL")
	wantUnseen(t, a, "products_last")
	screentest.Press(a, "f")
	screentest.WantSeen(t, a, "products_id", "products_last")
}
