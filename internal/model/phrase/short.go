package phrase

// short lists patterns with their abbreviations in English and in Chinese; an empty
// third cell means the same as the second. The first match wins, and a bar separates
// several forms.
var short = [][3]string{
	// Commands. The end of a statement says more than its columns.
	{"SELECT {1} FOR UPDATE NOWAIT", "SELECT … FOR UPDATE NOWAIT|SELECT … NOWAIT|… NOWAIT|NOWAIT", ""},
	{"SELECT {1} FOR UPDATE SKIP LOCKED", "SELECT … FOR UPDATE SKIP LOCKED|SELECT … SKIP LOCKED|SKIP LOCKED", ""},
	{"SELECT {1} FOR UPDATE", "SELECT … FOR UPDATE|… FOR UPDATE|FOR UPDATE", ""},
	{"SELECT pg_{1}advisory_{2}({3}", "pg_{1}advisory_{2}|{1}{2}|{2}", ""},
	{"SELECT {1}_LOCK({2}", "SELECT {1}_LOCK|{1}_LOCK", ""},
	{"SELECT pg_{1}()", "pg_{1}()|{1}", ""},
	{"SELECT {1} FROM {2}", "SELECT {1} FROM …|SELECT {1}|SELECT", ""},
	{"UPDATE {1} SET owner = '', {2}", "UPDATE {1} SET owner = ''|SET owner = ''", ""},
	{"UPDATE {1} SET {2} WHERE {3} AND quantity >= {4}", "SET {2} … quantity >= {4}|UPDATE … quantity >= {4}|… quantity >= {4}|… >= {4}", ""},
	{"UPDATE {1} SET {2} WHERE {3} AND version = {4}", "SET {2} … version = {4}|UPDATE … version = {4}|… version = {4}", ""},
	{"UPDATE {1} SET {2} WHERE {3}", "UPDATE … SET {2}|SET {2}|UPDATE", ""},
	{"INSERT INTO {1} VALUES {2} DO UPDATE {3}", "INSERT INTO {1} … DO UPDATE|INSERT … DO UPDATE|upsert {1}|upsert", ""},
	{"INSERT INTO {1} VALUES {2}", "INSERT INTO {1}|INSERT {1}|INSERT", ""},
	{"DELETE FROM {1} WHERE {2}", "DELETE FROM {1}|DELETE {1}|DELETE", ""},
	{"GET {1} after {2}, wait {3}", "GET … after {2}|after {2}", ""},
	{"rw_acquire.lua {1} {2} read {3}", "rw_acquire.lua … read|read", ""},
	{"rw_acquire.lua {1} {2} write {3}", "rw_acquire.lua … write|write", ""},
	{"rw_{1}.lua {2}", "rw_{1}.lua|rw_{1}|{1}", ""},

	// Answers.
	{"[subscribe {1}", "subscribed|ok", "已订阅|ok"},
	{"NOREPLICAS {1}", "error", "错误"},
	{"error: {1}eadlock {2}", "deadlock", "死锁"},
	{"error: {1} due to lock timeout {2}", "timeout", "超时"},
	{"error: {1} wait timeout {2}", "timeout", "超时"},
	{"error: {1} could not obtain lock {2}", "locked", "已锁"},
	{"error: {1} NOWAIT is set.", "locked", "已锁"},
	{"error: {1} transaction is aborted{2}", "aborted", "已中止"},
	{"error: {1}nique constraint{2}", "exists", "已有"},
	{"error: UNIQUE constraint{1}", "exists", "已有"},
	{"error: {1}", "error", "错误"},
	{"rejected: {1}", "rejected", "拒绝"},
	{"refused{1}", "refused", "拒绝"},
}
