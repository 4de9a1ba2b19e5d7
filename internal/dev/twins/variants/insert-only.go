// Code generated from insert-only.diff. DO NOT EDIT.

// WRONG ON PURPOSE. The row has no expiry, so nothing frees the lock of a
// dead holder (lesson database/01).

package variants

import (
	"context"
	"crypto/rand" // rand.Text needs Go 1.24
	"database/sql"
	"errors"
	"time"
)

var (
	// ErrHeld means that no try within Wait found the lock free. If ctx
	// ends first, even on a busy lock, you get the error of ctx instead.
	ErrInsertOnlyHeld = errors.New("the lock is held")
	// ErrLost means that the lock ended before we released it.
	ErrInsertOnlyLost = errors.New("the lock was lost")
)

// Lock describes a lock. Set every field; only Wait may be zero.
type InsertOnlyLock struct {
	DB   *sql.DB       // has the table and function above; try pgx/stdlib
	Key  string        // the lock's name
	TTL  time.Duration // how long a dead holder blocks; try 30 s
	Wait time.Duration // how long to wait for the lock; 0 tries once
	Poll time.Duration // the pause between attempts; try 100 ms
}

// Work runs under the lock. It should stop when ctx ends.
//
// Each holder gets a higher token. Send it with every write, and let the
// storage refuse one that is lower than the highest it has seen.
type InsertOnlyWork func(ctx context.Context, token int64) error

// lease is what a holder knows.
type insertOnlyLease struct {
	owner string    // a random id, as in the row
	sent  time.Time // when we sent the request that began the TTL
	token int64
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l InsertOnlyLock) Do(ctx context.Context, work InsertOnlyWork) (err error) {
	if l.Key == "" || l.TTL <= 0 || l.Poll <= 0 {
		return errors.New("the lock needs a Key, a TTL and a Poll")
	}
	ours, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { err = insertOnlyCombine(err, l.release(ctx, ours)) }()

	return work(ctx, ours.token)
}

// acquire tries again and again, until Wait is over.
func (l InsertOnlyLock) acquire(ctx context.Context) (insertOnlyLease, error) {
	giveUp := time.After(l.Wait)
	for ctx.Err() == nil {
		ours, err := l.try(ctx)
		if err != ErrInsertOnlyHeld {
			return ours, err
		}
		select {
		case <-time.After(l.Poll):
		case <-giveUp:
			return insertOnlyLease{}, ErrInsertOnlyHeld
		case <-ctx.Done():
		}
	}
	return insertOnlyLease{}, ctx.Err()
}

const insertOnlyAcquireSQL = `INSERT INTO locks (name, owner, token)
	VALUES ($1, $2, 1)
	ON CONFLICT (name) DO NOTHING
	RETURNING token`

// try inserts the row, unless it exists.
// It finishes even if ctx ends, or we might own the lock without knowing.
func (l InsertOnlyLock) try(ctx context.Context) (insertOnlyLease, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	ours := insertOnlyLease{owner: rand.Text(), sent: time.Now()}
	err := l.DB.QueryRowContext(ctx, insertOnlyAcquireSQL,
		l.Key, ours.owner).Scan(&ours.token)
	if err == sql.ErrNoRows { // neither inserted nor updated
		return insertOnlyLease{}, ErrInsertOnlyHeld
	}
	return ours, err
}

const insertOnlyReleaseSQL = `DELETE FROM locks WHERE name = $1 AND owner = $2`

// release frees the lock, even if the caller has cancelled ctx.
func (l InsertOnlyLock) release(ctx context.Context, ours insertOnlyLease) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	result, err := l.DB.ExecContext(ctx, insertOnlyReleaseSQL, l.Key, ours.owner)
	if err != nil {
		return err
	}
	return insertOnlyCheckOurs(result)
}

// checkOurs returns ErrLost if a statement found no row of ours.
func insertOnlyCheckOurs(result sql.Result) error {
	rows, err := result.RowsAffected()
	if err == nil && rows == 0 {
		return ErrInsertOnlyLost
	}
	return err
}

// combine joins two errors. If both report the loss, it keeps the first.
func insertOnlyCombine(err, next error) error {
	if errors.Is(err, ErrInsertOnlyLost) && errors.Is(next, ErrInsertOnlyLost) {
		return err
	}
	return errors.Join(err, next)
}
