package sqlengine

import (
	"testing"
	"time"
)

// These facts need a cluster or a version that TestServers may not have.
func TestJudge_rareFacts(t *testing.T) {
	for _, c := range []struct {
		fact    fact
		refused Locks
	}{
		{fact{name: "wsrep_on", value: "ON"}, allLocks},
		{fact{name: "wsrep_on", value: "OFF"}, 0},
		{fact{name: "idle_session_timeout", value: "3999"}, SessionLock},
		{fact{name: "idle_session_timeout", value: "4000"}, 0},
		{fact{name: "read_only", value: "NO_LOCK_NO_ADMIN"}, allLocks},
		{fact{factPersistence, "temporary", "locks"}, withTable},
	} {
		for kind := TableLock; kind <= TransactionLock; kind <<= 1 {
			v := Server{Lock: kind, MaxIdle: 4 * time.Second}.evaluate([]fact{c.fact})
			if (v.Refusal != nil) != (c.refused&kind != 0) || len(v.Warnings) > 0 {
				t.Errorf("%v, for the kind %05b: %+v", c.fact, kind, v)
			}
		}
	}
}

func TestJudge_binaryLogInInnoDB(t *testing.T) {
	for _, c := range []struct {
		engine, flush string
		refused       bool
	}{{"", "1", true}, {"innodb", "1", false}, {"InnoDB", "1", false}, {"innodb", "2", true}} {
		v := Server{Lock: TableLock}.evaluate(facts{
			{name: "log_bin", value: "ON"}, {name: "sync_binlog", value: "0"},
			{name: "binlog_storage_engine", value: c.engine}, {name: "innodb_flush_log_at_trx_commit", value: c.flush},
		})
		if (v.Refusal != nil) != c.refused {
			t.Errorf("%+v: %v", c, v.Refusal)
		}
	}
}
