package sessionlock

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/impl/internal/pinned"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// The server shows only a holder's connection. To distinguish that connection's grants, a
// holder takes a second lock whose name ends in a number below serials.
const (
	serials    = 1000 // within the default limit of a recursive query
	serialLock = "CONCAT('lockstep:', CONNECTION_ID(), ':', ?)"

	mysqlOwnLock = "IS_USED_LOCK(?) = CONNECTION_ID()"

	// GET_LOCK would grant a session its own lock again. It returns NULL if interrupted.
	mysqlLock = "SELECT CASE WHEN " + sqlengine.MySQLReadOnly + " THEN 'read-only' WHEN " + mysqlOwnLock + " THEN 'held' " +
		"ELSE CASE GET_LOCK(?, ?) WHEN 1 THEN IF(GET_LOCK(" + serialLock + ", 0), 'granted', '') WHEN 0 THEN 'held' ELSE '' END END"
	mysqlCheck  = "SELECT " + mysqlOwnLock + " AND NOT " + sqlengine.MySQLReadOnly
	mysqlUnlock = "SELECT COALESCE(RELEASE_LOCK(?), 0) + COALESCE(RELEASE_LOCK(" + serialLock + "), 0) = 2"
	mysqlSerial = "WITH RECURSIVE s (n) AS (SELECT 0 UNION ALL SELECT n + 1 FROM s WHERE n + 1 < ?) " +
		"SELECT MIN(n) FROM s WHERE IS_USED_LOCK(CONCAT('lockstep:', ?, ':', n))"

	mysqlNoSuchThread = 1094 // ER_NO_SUCH_THREAD
)

// userLock is a user-level lock of MySQL or MariaDB.
type userLock string

func (n userLock) begin(_ context.Context, s session) (pinned.Session, error) {
	return &userLockSession{s, string(n), s.protocol.attempts.Add(1) % serials}, nil
}

// holder returns the connection that has the lock, or 0, and the ID of its grant.
func (n userLock) holder(ctx context.Context, db *sql.DB) (conn uint64, id string, err error) {
	err = db.QueryRowContext(ctx, "SELECT COALESCE(IS_USED_LOCK(?), 0)", string(n)).Scan(&conn)
	if err != nil || conn == 0 {
		return 0, "", err
	}
	var serial sql.NullString
	err = db.QueryRowContext(ctx, mysqlSerial, serials, conn).Scan(&serial)
	return conn, fmt.Sprintf("%d/%s", conn, serial.String), err
}

func (n userLock) inspect(ctx context.Context, db *sql.DB) (lock.State, error) {
	conn, id, err := n.holder(ctx, db)
	if err != nil || conn == 0 {
		return lock.State{}, err
	}
	return lock.State{Holders: []lock.Holder{{ID: id, Detail: fmt.Sprint("connection ", conn)}}}, nil
}

func (n userLock) kill(ctx context.Context, db *sql.DB, id string) (bool, error) {
	conn, current, err := n.holder(ctx, db)
	if err != nil || conn == 0 || current != id {
		return false, err
	}
	_, err = db.ExecContext(ctx, fmt.Sprint("KILL ", conn))
	if e, ok := errors.AsType[*mysql.MySQLError](err); ok && e.Number == mysqlNoSuchThread {
		return false, nil
	}
	return true, err
}

// userLockSession implements pinned.Session with GET_LOCK.
type userLockSession struct {
	session
	name   string
	serial uint64
}

func (s *userLockSession) Lock(ctx context.Context, tag string) error {
	err := s.take(ctx, mysqlLock+tag, s.name, s.name, int64(s.wait/time.Second), s.serial)
	if err != nil || s.wait == 0 {
		return err
	}
	// The statement has read the server's role before its wait. A switchover since then
	// may be the very reason why the holder let go.
	if err = s.Check(ctx); errors.Is(err, lock.ErrNotHeld) {
		return sqlengine.ErrReadOnly
	}
	return err
}

func (s *userLockSession) Check(ctx context.Context) error { return s.confirm(ctx, mysqlCheck, s.name) }

func (s *userLockSession) Unlock(ctx context.Context) error {
	return s.confirm(ctx, mysqlUnlock, s.name, s.serial)
}

func (s *userLockSession) Undo(ctx context.Context) error {
	if s.refused() {
		return nil
	}
	return s.exec(ctx, mysqlUnlock, s.name, s.serial)
}
