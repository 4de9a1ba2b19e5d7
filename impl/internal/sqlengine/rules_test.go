package sqlengine

import (
	"testing"
	"time"
)

// These facts need a cluster or a version that TestServers may not have.
func TestJudge_rareFacts(t *testing.T) {
	for _, c := range []struct {
		fact            fact
		refused, warned Locks
	}{
		{fact{name: "wsrep_on", value: "ON"}, 0, allLocks},
		{fact{name: "wsrep_on", value: "OFF"}, 0, 0},
		{fact{name: "transaction_timeout", value: "60000"}, 0, RowLock | TransactionLock},
		{fact{name: "idle_session_timeout", value: "3999"}, 0, SessionLock},
		{fact{name: "idle_session_timeout", value: "4000"}, 0, 0},
		{fact{name: "idle_transaction_timeout", value: "3"}, 0, RowLock},
		{fact{name: "read_only", value: "NO_LOCK_NO_ADMIN"}, allLocks, 0},
		{fact{name: "sql_log_bin", value: "OFF"}, 0, TableLock | RecordLock},
		{fact{factPersistence, "temporary", "locks"}, withTable, 0},
	} {
		for kind := TableLock; kind <= TransactionLock; kind <<= 1 {
			v := Server{Lock: kind, MaxIdle: 4 * time.Second}.evaluate([]fact{c.fact})
			if (v.Refusal != nil) != (c.refused&kind != 0) || (len(v.Warnings) > 0) != (c.warned&kind != 0) {
				t.Errorf("%v, for the kind %05b: %+v", c.fact, kind, v)
			}
		}
	}
}
