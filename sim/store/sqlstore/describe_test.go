package sqlstore

import "testing"

func TestWhatAStatementLocksAndDemandsIsShown(t *testing.T) {
	for text, want := range map[string]string{
		"SELECT quantity FROM lockstep_stock WHERE item = 'mug' FOR UPDATE NOWAIT":                    "SELECT … FROM stock WHERE item = 'mug' FOR UPDATE NOWAIT",
		"SELECT id, code FROM lockstep_coupons WHERE free ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED": "SELECT … FROM coupons WHERE free … FOR UPDATE SKIP LOCKED",
		"SELECT quantity FROM lockstep_stock WHERE item = 'mug'":                                      "SELECT quantity FROM stock WHERE item = 'mug'",
		"UPDATE lockstep_stock SET quantity = quantity - 1 WHERE item = 'mug' AND quantity >= 1":      "UPDATE stock SET … WHERE item = 'mug' AND quantity >= 1",
		"UPDATE lockstep_stock SET quantity = quantity - 1 WHERE item = 'mug'":                        "UPDATE stock SET quantity = quantity - 1 WHERE item = 'mug'",
	} {
		if got := describe(Statement{Text: text}); got != want {
			t.Errorf("%s\nis shown as %s\n      want %s", text, got, want)
		}
	}
}

func TestRequest_rowLock(t *testing.T) {
	for text, want := range map[string]string{
		"SELECT name FROM lockstep_rows WHERE name = convert_from(decode('6a6f62', 'hex'), pg_client_encoding()) FOR UPDATE": "SELECT … FROM rows WHERE name = 'job' FOR UPDATE",
		"SHOW transaction_isolation": "SHOW transaction_isolation",
	} {
		if r := request(Statement{Text: text}); r.Text != want || r.Command != "SELECT" {
			t.Errorf("%s\nis a %s, shown as %s\nwant a SELECT, shown as %s", text, r.Command, r.Text, want)
		}
	}
}
