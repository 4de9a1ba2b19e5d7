package scenarios

import (
	"context"
	"fmt"
	"testing"

	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
)

// VerifyOn is like [Verify], but runs the files' own SQL on the PostgreSQL or MySQL at url, as --database does:
//
//	scenarios.VerifyOn(t, "testdata", "postgres://tester:secret@localhost:5432")
//
// A file's puzzle runs on that server too. If it can run only on the built-in database, it runs there, and the log says so.
//
// It works in scratch databases of its own, and drops them when the test ends. It refuses a statement that names
// another database, but the SQL has all rights of the URL's user, so use only files that you trust.
//
// It fails if the server cannot be used, or if path is a file without SQL for that server. It skips such
// files in a folder, unless that leaves none.
func VerifyOn(t *testing.T, path, url string) {
	t.Helper()
	server, err := realdb.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := server.Close(); err != nil {
			t.Error(err)
		}
	})
	if left := server.Leftovers(); left != "" {
		t.Log("notice:", left)
	}
	verifyAll(realdb.With(t.Context(), server), t, path)
}

// Misfit says why a scenario cannot run on a real server of a store, "postgres" or "mysql", or returns "" if one
// of its variants can. The text follows the scenario's name.
func Misfit(sc *script.Scenario, store string) string {
	why := "has no SQL of its own"
	for i := range sc.Variants {
		v := &sc.Variants[i]
		switch own, _ := sc.SQLStoreOf(v.Name.Text, sc.ParamsOf(v)); own { // the parser has reported any error
		case store:
			return ""
		case "":
		default:
			why = fmt.Sprintf("runs its SQL on %s, but the URL is one of %s", own, store)
		}
	}
	return why
}

// misfitIn is like [Misfit] for the server of ctx, if it has one.
func misfitIn(ctx context.Context, sc *script.Scenario) string {
	if server := realdb.From(ctx); server != nil {
		return Misfit(sc, server.Store())
	}
	return ""
}
