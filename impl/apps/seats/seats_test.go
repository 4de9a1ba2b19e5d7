package seats_test

import (
	"context"
	"database/sql"
	"errors"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/impl/apps/seats"
	"github.com/lockstep-sim/lockstep/impl/embedded/sqlite"
	"github.com/lockstep-sim/lockstep/sim/locksource"
)

// payment takes virtual time, and counts the money that the shop keeps.
type payment struct {
	takes time.Duration
	kept  int
}

func (p *payment) Charge(context.Context) error { time.Sleep(p.takes); p.kept++; return nil }
func (p *payment) Refund(context.Context) error { p.kept--; return nil }

// The hold lasts 10 minutes, A pays after 12, and B needs 2.
func TestBook_latePayer(t *testing.T) {
	for _, tt := range []struct {
		bComes time.Duration
		a, b   error
	}{
		{5 * time.Minute, nil, seats.ErrTaken},     // held
		{11 * time.Minute, seats.ErrRefunded, nil}, // B is still paying when A has paid
		{13 * time.Minute, nil, seats.ErrTaken},    // sold, although the hold is over
	} {
		synctest.Test(t, func(t *testing.T) {
			database, err := sqlite.NewConnector(sqlite.Config{})
			if err != nil {
				t.Fatal(err)
			}
			db := sql.OpenDB(database)
			defer db.Close()
			if _, err := db.Exec(seats.Schema + "; INSERT INTO seats (name) VALUES ('7A')"); err != nil {
				t.Fatal(err)
			}
			book := func(order string, takes time.Duration, want error) {
				pay := &payment{takes: takes}
				err := seats.Book(t.Context(), db, "7A", order, 10*time.Minute, pay)
				if !errors.Is(err, want) || (pay.kept == 1) != (want == nil) {
					t.Errorf("B comes at %v: %s gets %v and has paid %d, want %v", tt.bComes, order, err, pay.kept, want)
				}
			}
			go book("A", 12*time.Minute, tt.a)
			time.Sleep(tt.bComes)
			book("B", 2*time.Minute, tt.b)
			time.Sleep(time.Hour) // A finishes
		})
	}
}

// Some SQLite drivers bind arguments in the order in which their placeholders first appear.
func TestStatements_placeholdersInOrder(t *testing.T) {
	for _, file := range locksource.Files() {
		numbered := strings.HasPrefix(file, "impl/apps/seats/") || strings.HasPrefix(file, "impl/plain/")
		if !numbered || strings.HasSuffix(file, ".diff") { // a diff has only parts of statements
			continue
		}
		source, err := locksource.Read(file)
		if err != nil {
			t.Fatal(err)
		}
		for _, statement := range regexp.MustCompile("`[^`]*`").FindAllString(source, -1) {
			highest := byte('0')
			for _, placeholder := range regexp.MustCompile(`\$\d`).FindAllString(statement, -1) {
				if placeholder[1] > highest+1 {
					t.Errorf("%s: %s comes too early in %s", file, placeholder, statement)
				}
				highest = max(highest, placeholder[1])
			}
		}
	}
}
