package duel_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
)

const ormColumns = `"id" AS "products_id", "sku" AS "products_sku", "name" AS "products_name", ` +
	`"price_cents" AS "products_price_cents", "on_hand" AS "products_on_hand", "warehouse" AS "products_warehouse", ` +
	`"price_cents" AS "products_list_price_cents", "name"`

// ormFile returns a puzzle whose variants differ only after the first 200 characters of a read.
func ormFile() string {
	text := `store postgres
sql CREATE TABLE products (id INT PRIMARY KEY, sku TEXT, name TEXT, price_cents INT, on_hand INT, warehouse TEXT)
sql CREATE TABLE reservations (product_id INT)
sql INSERT INTO products VALUES (1, 'KB-1', 'Keys, 102', 4900, 1, 'Berlin')
rule not-overbooked <= 1: SELECT count(*) FROM reservations
puzzle goal not-overbooked
puzzle moves: order
`
	for _, v := range [][2]string{
		{"shipped", ` FROM "products" WHERE "id" = 1`},
		{"wider", `, "sku" AS "again" FROM "products" WHERE "id" = 1`},
		{"rowlock", ` FROM "products" WHERE "id" = 1 FOR UPDATE`},
	} {
		text += fmt.Sprintf("variant %s\nclient Shop[2] when variant=%[1]s: BEGIN; "+
			"pid, sku, name, price, stock = SELECT %s%s; if stock < 1 stop; INSERT INTO reservations VALUES ($pid); "+
			"UPDATE products SET on_hand = $stock - 1; COMMIT\n", v[0], ormColumns, v[1])
	}
	return text
}

func TestOwn_longSelect(t *testing.T) {
	_, m := openOwn(t, ormFile())
	for i, want := range []string{
		`pid, …, stock = SELECT …, name FROM products WHERE id = 1`,
		`pid, …, stock = SELECT …, name, sku AS again FROM products WHERE id = 1`,
		`pid, …, stock = SELECT …, name FROM products WHERE id = 1 FOR UPDATE`,
	} {
		g := puzzle.NewGame(m.Puzzle.Puzzle, i, "")
		ahead := g.Clients()[0].Lines[1]
		g.Press(puzzle.StepA)
		g.Press(puzzle.StepA)
		done := g.Clients()[0].Lines[1]
		if ahead.Text.En != want || done.Text.En != want || done.Reply.En != "pid = 1, stock = 1" {
			t.Errorf("board %d shows\n%s\n%s → %s\nwant %s", i, ahead.Text.En, done.Text.En, done.Reply.En, want)
		}
		if !strings.Contains(ahead.Whole, ormColumns) || !strings.Contains(done.Whole, "→ 1, 'KB-1', 'Keys, 102', 4900, 1") {
			t.Errorf("board %d lacks the whole statement or its reply: %q, %q", i, ahead.Whole, done.Whole)
		}
	}
	const short = "pid, sku, name, price, stock = SELECT … FROM products WHERE id = 1"
	for _, want := range []catalog.CodeLine{{Sign: "-", Text: short}, {Sign: "+", Text: short + " FOR UPDATE"}} {
		if lines := m.Patches[1].Lines; !slices.Contains(lines, want) {
			t.Errorf("the diff %q lacks %q", lines, want)
		}
	}
	if got := m.Puzzle.Boards[2].Verdict.En; !strings.Contains(got, "= 1 FOR UPDATE`") {
		t.Errorf("the verdict hides the lock: %s", got)
	}
}

func TestOwn_readOfSeveralColumns(t *testing.T) {
	_, m := openOwn(t, ormFile())
	win := m.Rounds[catalog.WinRound]
	for lang, want := range map[i18n.Lang]string{
		i18n.English: "B read `stock = 1`.", i18n.Chinese: "B 读到 `stock = 1`。",
	} {
		if got := win.Cause.In(lang); !strings.Contains(got, want) || strings.Contains(got, "KB-1") {
			t.Errorf("the cause is %q, want %q", got, want)
		}
	}
	rec := win.Positions[0].Recording
	run, err := scene.OfRecording(rec, timeline.New(rec.Trace))
	if err != nil {
		t.Fatal(err)
	}
	for i, name := range []string{"A Shop1", "B Shop2"} {
		lane := run.Lanes[i]
		if label := lane.Tags[1].Label.Text().En; lane.Name.En != name || !strings.HasPrefix(label, "stock = 1") {
			t.Errorf("the row %q has the label %q, want %q and the stock", lane.Name.En, label, name)
		}
	}
}
