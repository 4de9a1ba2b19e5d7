package sqlengine

import (
	"context"
	"database/sql"
	"errors"
	"regexp"
)

// ErrReadOnly is the error for a server that does not accept writes.
var ErrReadOnly = errors.New("the server is a standby or read-only; locks need the primary")

// noPrimary matches the errors of pgx and lib/pq for a host that fails target_session_attrs=read-write
// or primary. Texts are compared so that no driver has to be imported.
var noPrimary = regexp.MustCompile(`read only connection|session is read-only|server is in (hot )?standby mode`)

// ReadOnly reports whether err comes from a server that does not accept writes. Such a refusal has
// changed nothing. The connection must be closed with [Discard], so that the pool finds the new primary.
func ReadOnly(err error) bool {
	switch {
	case err == nil: // every request asks, and the look at an error's code allocates
		return false
	case fromServer(err):
		return writesRefused.match(err)
	}
	return errors.Is(err, ErrReadOnly) || noPrimary.MatchString(err.Error())
}

// OnPrimary calls request, and repeats it at once while the error is [ReadOnly]. After a switchover,
// all idle connections lead to the old primary, and each refusal closes one. If a new connection is
// refused too, there is no primary yet, and OnPrimary returns that refusal.
func OnPrimary(ctx context.Context, db *sql.DB, request func() error) error {
	err := request()
	if db == nil || !ReadOnly(err) || hadEffect(err) {
		return err
	}
	for left := db.Stats().Idle + 1; left > 0 && ctx.Err() == nil; left-- {
		if err = request(); !ReadOnly(err) || hadEffect(err) {
			break
		}
	}
	return err
}
