package etcdlock

import (
	"strconv"
	"strings"
)

// queuePrefix returns the prefix of the keys in a lock's queue.
func queuePrefix(name string) string { return name + "/" }

// entryKey returns the key of etcd's concurrency.Mutex with a suffix, so that one
// session can have several entries in a queue.
func entryKey(name string, id LeaseID, suffix string) string {
	return queuePrefix(name) + leaseName(id) + "-" + suffix
}

// isEntry reports whether kv belongs to the queue under prefix. The name of an entry begins
// with the id of its lease, here and in etcd's concurrency.Mutex. That excludes other data
// and the entries of locks whose names begin with prefix.
func isEntry(prefix string, kv KV) bool {
	if kv.Lease == 0 {
		return false
	}
	rest, ok := strings.CutPrefix(strings.TrimPrefix(kv.Key, prefix), leaseName(kv.Lease))
	return ok && (rest == "" || rest[0] == '-')
}

// leaseName formats a lease id as etcd's tools do.
func leaseName(id LeaseID) string { return strconv.FormatInt(int64(id), 16) }

// compareAndDelete deletes an entry, unless a later ticket has reused its key.
func compareAndDelete(kv KV) Txn {
	return Txn{If: []Compare{{Key: kv.Key, CreateRevision: kv.CreateRevision}}, Then: []Op{Delete(kv.Key)}}
}
