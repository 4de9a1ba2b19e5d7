package testbed

import (
	"context"
	"time"

	"github.com/lockstep-sim/lockstep/impl/apps/seats"
	seatsanti "github.com/lockstep-sim/lockstep/impl/apps/seats/antipattern"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqlstore"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// seat is the only row of the table seats.
const seat = "7A"

// seatView shows the seat: its value, the end of its hold, and the fact that words the value.
const seatView = `SELECT 'seat', 'free', NULL, 'free', NULL FROM seats WHERE holder = ''
	UNION ALL SELECT 'seat', 'held for ' || holder, until_ms, 'seat-held', holder FROM seats WHERE holder != '' AND NOT sold
	UNION ALL SELECT 'seat', 'sold to ' || holder, NULL, 'seat-sold', holder FROM seats WHERE sold`

// book sells the seat to the client, whose name is its order.
func (c *Client) book(s *Step) error {
	db, sale := c.x.data.(*tableBackend).db(c), &trace.Write{Name: "seat", Value: c.Name}
	pay := &payment{c: c, account: c.resources[s.Args[0]], takes: MustDuration(s.Args[1]), sale: sale}
	ctx := sqlstore.Writing(background, "seats", sale)
	if !s.flag("by-lock") {
		return seats.Book(ctx, db, seat, c.Name, c.x.cfg.ttl, pay)
	}
	c.pruneGrants()
	return seatsanti.BookUnderLock(ctx, db, recordingLocker{c}, c.key(s), seat, c.Name, c.x.cfg.ttl, pay)
}

// payment counts the money of one order in a resource.
type payment struct {
	c       *Client
	account register
	takes   time.Duration
	sale    *trace.Write // learns under which grant the customer pays
}

func (p *payment) Charge(ctx context.Context) error {
	p.sale.Grant = grantOf(p.c.lease())
	err := p.c.innerWork(p.takes, func() error { return p.c.clk.Sleep(ctx, p.takes) })
	if err == nil {
		_, err = p.account.Add(ctx, +1, nil)
	}
	return err
}

func (p *payment) Refund(ctx context.Context) error {
	_, err := p.account.Add(ctx, -1, nil)
	return err
}

// prepareSeats creates the table with its free seat.
func (b *tableBackend) prepareSeats() error {
	return b.engine.Run(seats.Schema, "INSERT INTO seats (name) VALUES ("+quoted(seat)+")")
}
