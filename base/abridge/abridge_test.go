package abridge

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

const (
	columns = `"products"."id" AS "products_id", "products"."sku" AS "products_sku", "stock"."on_hand" AS "stock_on_hand"`
	tables  = ` FROM "products" INNER JOIN "stock" ON "stock"."product_id" = "products"."id" WHERE "products"."sku" = 'KB-1'`
)

func TestStep(t *testing.T) {
	ids := strings.Repeat("1234567, ", 40) + "1"
	for name, c := range map[string]struct{ step, want string }{
		"short":  {`SELECT "a", "b" FROM "t"`, `SELECT "a", "b" FROM "t"`},
		"no SQL": {"write " + ids, "write " + ids},
		"an ORM's read": {
			"a, b = SELECT " + columns + tables + ` LIMIT 1 FOR UPDATE OF "stock"`,
			"a, b = SELECT … FROM products INNER JOIN stock … WHERE products.sku = 'KB-1' LIMIT 1 FOR UPDATE OF stock",
		},
		"only as much as it takes": {"SELECT " + columns + ` FROM "products"`, `SELECT … FROM "products"`},
		"a call in the list": {
			"SELECT DISTINCT " + columns + ", pg_try_advisory_lock(id) FROM jobs",
			"SELECT DISTINCT …, pg_try_advisory_lock(id) FROM jobs",
		},
		"a join that filters": {
			"SELECT " + columns + " FROM products JOIN stock ON stock.product_id = products.id AND stock.on_hand > 0",
			"SELECT … FROM products JOIN stock ON stock.product_id = products.id AND stock.on_hand > 0",
		},
		"keywords and quotes in texts": {
			"SELECT " + strings.ReplaceAll(columns, `"`, "`") + " FROM `notes` WHERE `body` = 'it''s, FROM \"a\"' AND `state` = \"open\" LOCK IN SHARE MODE",
			"SELECT … FROM notes WHERE body = 'it''s, FROM \"a\"' AND state = \"open\" LOCK IN SHARE MODE",
		},
		"an insert": {
			`INSERT INTO "reservations" ("inventory_id", "customer", "quantity", "created_at") VALUES ($id, 'ann', 1, now())`,
			`INSERT INTO reservations (…) VALUES ($id, 'ann', 1, now())`,
		},
		"a long condition": {
			"SELECT n FROM t WHERE id IN (" + ids + ") FOR NO KEY UPDATE SKIP LOCKED",
			"SELECT n FROM t WHERE id IN (" + strings.Repeat("1234567, ", 12) + "…) FOR NO KEY UPDATE SKIP LOCKED",
		},
	} {
		if got := Step(c.step, ForStep); got != c.want {
			t.Errorf("%s:\n got %s\nwant %s", name, got, c.want)
		}
	}
}

func TestAmong(t *testing.T) {
	read, ids := "SELECT "+columns+tables, strings.Repeat("1234567, ", 40)
	for name, c := range map[string]struct{ before, after, wantBefore, wantAfter string }{
		"the same cuts": {
			"SELECT " + columns + ` FROM "products" WHERE "sku" = 'KB-1'`,
			"SELECT " + columns + ` FROM "products" WHERE "sku" = 'KB-1' FOR NO KEY UPDATE OF "products" SKIP LOCKED`,
			"SELECT … FROM products WHERE sku = 'KB-1'",
			"SELECT … FROM products WHERE sku = 'KB-1' FOR NO KEY",
		},
		"a further column": {read, "SELECT " + columns + `, "stock"."version"` + tables, "SELECT …,", "stock.version FROM"},
		"another join":     {read, strings.Replace(read, `"product_id"`, `"parent_id"`, 1), "stock.product_id", "stock.parent_id"},
		"the end of a list": {
			"DELETE FROM t WHERE id IN (" + ids + "8)", "DELETE FROM t WHERE id IN (" + ids + "9)", "…, 8)", "…, 9)",
		},
	} {
		scripts := [][]string{{"BEGIN", c.before}, {"BEGIN", c.after}}
		for i, want := range []string{c.wantBefore, c.wantAfter} {
			if got := Among(scripts[i][1], scripts, i, ForStep); !strings.Contains(got, want) {
				t.Errorf("%s: %s lacks %s", name, got, want)
			}
		}
	}
}

// Two versions never look the same, and a text stays valid.
func FuzzAmong(f *testing.F) {
	f.Add("SELECT "+columns+tables, "SELECT "+columns+", 名称"+tables)
	f.Add("SELECT "+columns+")) FROM ((", "INSERT INTO ("+columns+" ON ' SELECT DISTINCT")
	f.Fuzz(func(t *testing.T, a, b string) {
		scripts := [][]string{{a}, {b}}
		shortA, shortB := Among(a, scripts, 0, ForStep), Among(b, scripts, 1, ForStep)
		if utf8.ValidString(a) && !utf8.ValidString(shortA) {
			t.Errorf("%q is no UTF-8", shortA)
		}
		if isVersion := mostSimilar(a, scripts[1], scripts[0]) != ""; isVersion && shortA == shortB {
			t.Errorf("both are %q", shortA)
		}
	})
}

func TestUsedVariables(t *testing.T) {
	got := UsedVariables("id, name, stock = SELECT 1, 2, 3; if stock < 1 stop; UPDATE t SET n = $stock-1 WHERE id = $id")
	if !slices.Equal(got, []string{"stock", "id"}) {
		t.Errorf("got %q", got)
	}
}
