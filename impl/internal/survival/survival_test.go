package survival

import (
	"os"
	"strings"
	"testing"

	"github.com/go-sql-driver/mysql"
	"github.com/redis/go-redis/v9/logging"
	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func TestMain(m *testing.M) {
	logging.Disable() // these two libraries log every fault
	_ = mysql.SetLogger(&mysql.NopLogger{})
	if os.Getenv(workerVariable) != "" {
		work()
		return
	}
	goleak.VerifyTestMain(m)
}

var cases = map[string]struct {
	pace pace
	play func(*world)
}{
	"away_waiting":    {calm, under((*proxy).away, waiterRetries)},
	"hang_waiting":    {brisk, under((*proxy).hang, waiterRetries)},
	"away_arriving":   {brisk, under((*proxy).away, newcomerRetries)},
	"hang_arriving":   {brisk, under((*proxy).hang, newcomerRetries)},
	"away_holding":    {brisk, under((*proxy).away, holderNoticesLoss)},
	"hang_holding":    {brisk, under((*proxy).hang, holderNoticesLoss)},
	"away_giving_up":  {brisk, under((*proxy).away, waiterGivesUp)},
	"hang_giving_up":  {brisk, under((*proxy).hang, waiterGivesUp)},
	"away_timing_out": {brisk, under((*proxy).away, outageIsNotHeld)},
	"hang_timing_out": {brisk, under((*proxy).hang, outageIsNotHeld)},
	"away_trying":     {brisk, under((*proxy).away, tryIsNotHeld)},
	"hang_trying":     {brisk, under((*proxy).hang, tryIsNotHeld)},
	"away_closing":    {brisk, under((*proxy).away, closeReturns)},
	"hang_closing":    {brisk, under((*proxy).hang, closeReturns)},
	"hang_releasing":  {calm, releaseHeedsContext},
	"busy":            {calm, busyIsHeld},
	"deleted":         {brisk, operatorDeletes},
	"freed":           {brisk, operatorFrees},
}

func TestSurvival(t *testing.T) {
	realserver.Slow(t)
	all := group{t: t}
	defer all.Wait()
	all.run("postgres_failover", postgresFailover)
	all.run("etcd_silent", etcdGoesSilent)
	for name, start := range products {
		all.run(name, func(t *testing.T) {
			backends := group{t: t}
			defer backends.Wait()
			for _, b := range start(t) {
				backends.run(b.name, b.test)
			}
		})
	}
}

func (b backend) test(t *testing.T) {
	s := site{b, b.connect(t, strings.Join(b.servers, ","), calm)}
	g := group{t: t}
	defer g.Wait()
	g.run("misconfigured", b.refusesMistakes)
	g.run("lost_reply", s.losesReplies)
	for name, c := range cases {
		g.run(name, func(t *testing.T) { s.play(t, c.pace, c.play) })
	}
}
