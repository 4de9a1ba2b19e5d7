// Package seats is example code for a lesson, with a reservation that needs no lock: a seat's row says
// who holds it and until when, and a conditional write sells it. "lockstep why/08" opens its lesson.
//
// The statements are for PostgreSQL or SQLite, with the function now_ms of impl/plain/intable.
package seats

import (
	"context"
	"database/sql"
	"errors"
	"time"
)

// Schema creates the table. A seat is free until its row has a holder.
const Schema = `CREATE TABLE seats (name text PRIMARY KEY, holder text NOT NULL DEFAULT '',
	until_ms bigint NOT NULL DEFAULT 0, sold boolean NOT NULL DEFAULT false)`

var (
	// ErrTaken means that the seat is sold, held or unknown. Nothing was charged.
	ErrTaken = errors.New("the seat is taken")
	// ErrRefunded means that the seat went to another order during the payment, which was refunded.
	ErrRefunded = errors.New("the hold has ended, and the payment is refunded")
)

// Payment is the money of one order.
type Payment interface {
	// Charge returns when the customer has paid, which can take minutes.
	Charge(ctx context.Context) error
	// Refund gives the money back.
	Refund(ctx context.Context) error
}

// Book holds a seat for an order, charges the customer and sells the seat. order must be unique.
// After an error other than [ErrTaken] and [ErrRefunded], the customer may have paid: a real
// shop records the payment, and repeats the sale or the refund until one succeeds.
func Book(ctx context.Context, db *sql.DB, seat, order string, hold time.Duration, pay Payment) error {
	held, err := changed(db.ExecContext(ctx, `UPDATE seats SET holder = $1, until_ms = now_ms() + $2 -- if it is free
		WHERE name = $3 AND NOT sold AND until_ms < now_ms()`, order, hold.Milliseconds(), seat))
	if err != nil {
		return err
	}
	if !held {
		return ErrTaken
	}
	if err := pay.Charge(ctx); err != nil {
		return err // the hold ends by itself
	}
	sold, err := changed(db.ExecContext(ctx, `UPDATE seats SET sold = true -- if the hold is still ours
		WHERE name = $1 AND holder = $2`, seat, order))
	if sold || err != nil { // after an error the seat may be sold, so do not refund
		return err
	}
	if err := pay.Refund(ctx); err != nil {
		return err
	}
	return ErrRefunded
}

// changed reports whether a statement matched a row.
func changed(result sql.Result, err error) (bool, error) {
	if err != nil {
		return false, err
	}
	rows, err := result.RowsAffected()
	return rows > 0, err
}
