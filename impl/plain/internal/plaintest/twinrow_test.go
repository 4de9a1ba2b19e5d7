package plaintest

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// rowStory has a refused try, a wait that times out, and a woken waiter that loses its connection.
const rowStory = `param kind=rowlock/plain
client A: acquire timeout=1m; work 1500ms; release
client B: at 100ms try; release
client C: at 200ms acquire timeout=100ms; release
client D: at 500ms acquire timeout=1m; work 20s until-lost; release
fault disconnect D at 3s
`

// The file runs on PostgreSQL in real time, so only each client's
// statements and their outcomes are compared.
func TestTwin_sameStatementsAsRow(t *testing.T) {
	t.Parallel()
	admin, server := rowServer(t)
	_, err := admin.Exec(`INSERT INTO lockstep_rows VALUES ($1)`, storyKey) // as in the simulator
	must(t, err)
	record := newRecording()
	call := func(name string, wait time.Duration, hold func(context.Context)) {
		w := &wire{recording: record, client: name}
		w.call(server.connect("inrow", w)(settings{Key: storyKey, Wait: wait}), hold)
	}
	// await asks again and again, until a query about the other connections has a row.
	await := func(held context.Context, condition string) {
		query := `SELECT count(*) FROM pg_stat_activity WHERE ` + condition
		for found := 0; found == 0; {
			if err := admin.QueryRowContext(held, query).Scan(&found); err != nil {
				t.Errorf("waiting for %s: %v", condition, err)
				return
			}
		}
	}
	const pinged = `query = 'SELECT 1' AND state = 'idle in transaction'`

	var waiter sync.WaitGroup
	call("A", time.Minute, func(held context.Context) {
		call("B", 0, func(context.Context) {})
		call("C", 100*time.Millisecond, func(context.Context) {})
		waiter.Go(func() {
			call("D", time.Minute, func(held context.Context) {
				await(held, pinged)
				if err := server.expire(storyKey); err != nil {
					t.Error(err)
					return
				}
				<-held.Done()
			})
		})
		await(held, `wait_event_type = 'Lock'`)
		await(held, pinged)
	})
	waiter.Wait()

	sameLines(t, rowLines(record.entries), rowLines(twinEntries(simulate(t, rowStory), rowStatement)))
}

func rowStatement(e *trace.Event) string {
	if strings.HasSuffix(e.Text, "NOWAIT") {
		return asBound(e) + " NOWAIT"
	}
	return asBound(e)
}

var sqlState = regexp.MustCompile(`SQLSTATE \w+`)

// rowLines lists entries by client, with neither times nor repeated pings. Of a reply it keeps
// only the code of an error.
func rowLines(entries []*entry) (out []string) {
	slices.SortStableFunc(entries, func(a, b *entry) int { return strings.Compare(a.client, b.client) })
	for _, e := range entries {
		// The simulator shows neither SET LOCAL nor the requests on a broken connection.
		if e.text != "SET" && e.reply != "error" && e.reply != "SQLSTATE 57P01" {
			out = append(out, strings.TrimSpace(e.client+": "+e.text+" "+sqlState.FindString(e.reply)))
		}
	}
	return slices.Compact(out)
}
