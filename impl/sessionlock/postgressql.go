package sessionlock

import "github.com/lockstep-sim/lockstep/impl/internal/sqlengine"

// advisorySQL contains the statements for one of PostgreSQL's two key spaces. $1 is
// the key, $2 the owner and $3 the wait in milliseconds. They use CASE because it
// fixes the order of evaluation.
//
// A holder marks its session twice. The setting lockstep.owner stays with the
// session, so it exposes a pooler. The application_name is visible to operators.
type advisorySQL struct {
	inSession, inTransaction            lockSQL
	unlock, unlockOrphan, inspect, kill string
}

type lockSQL struct{ try, wait string }

var (
	oneNumber  = newAdvisorySQL("$1::bigint", "1")
	twoNumbers = newAdvisorySQL("($1::bigint >> 32)::int, ($1::bigint << 32 >> 32)::int", "2")
)

const (
	ownerPrefix  = "lockstep "
	sessionOwner = "COALESCE(current_setting('lockstep.owner', true), '')"

	// readOnlyMark ends the answers of a session that is read-only by default, and withMark appends it.
	readOnlyMark = ", read-only"
	withMark     = " || CASE WHEN current_setting('" + sqlengine.PostgresReadOnly + "', true) = 'on' " +
		"THEN '" + readOnlyMark + "' ELSE '' END"
)

// newAdvisorySQL takes the arguments of the lock functions and the objsubid that
// pg_locks shows for them.
func newAdvisorySQL(key, space string) *advisorySQL {
	matches := " WHERE locktype = 'advisory' AND (classid::bigint << 32 | objid::bigint) = $1::bigint AND objsubid = " + space
	own := " FROM pg_locks" + matches + " AND pid = pg_backend_pid()"
	all := " FROM pg_locks LEFT JOIN pg_stat_activity USING (pid)" + matches +
		" AND database = (SELECT oid FROM pg_database WHERE datname = current_database())"
	const id = "concat(pid, '/', application_name)"
	return &advisorySQL{
		inSession:     newLockSQL("advisory_lock("+key+")", "false", sessionOwner+" <> '' THEN 'shared'"),
		inTransaction: newLockSQL("advisory_xact_lock("+key+")", "true", "EXISTS (SELECT"+own+") THEN 'held'"),
		unlock: "SELECT CASE WHEN " + sessionOwner + " <> $2 THEN false WHEN pg_advisory_unlock(" + key + ") THEN " +
			"set_config('lockstep.owner', '', false) || set_config('application_name', NULL, false) IS NOT NULL END",
		unlockOrphan: "SELECT pg_advisory_unlock(" + key + ")" + own + " AND " + sessionOwner + " = ''",
		inspect:      "SELECT granted, " + id + ", concat_ws(' ', 'backend', pid, usename, host(client_addr))" + all + " ORDER BY query_start, pid",
		kill:         "SELECT pg_terminate_backend(pid)" + all + " AND granted AND " + id + " = $2",
	}
}

// newLockSQL builds the locking statements. occupied is the branch for a session that
// another holder uses: PostgreSQL would grant that session its own lock again.
func newLockSQL(function, local, occupied string) lockSQL {
	before := "SELECT CASE WHEN pg_is_in_recovery() THEN 'read-only' WHEN " + occupied
	after := " WHEN set_config('lockstep.owner', $2, " + local + ") || " +
		"set_config('application_name', '" + ownerPrefix + "' || $2, " + local + ") <> '' THEN 'granted' END" + withMark
	return lockSQL{
		try: before + " WHEN NOT pg_try_" + function + " THEN 'held'" + after,
		// These two conditions are never true; they run for their effect.
		wait: before + " WHEN set_config('lock_timeout', $3, true) IS NULL THEN '' WHEN pg_" + function + " IS NULL THEN ''" + after,
	}
}
