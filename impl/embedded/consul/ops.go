package consul

import "github.com/hashicorp/consul/api"

// operation applies one verb within t and returns the affected entries.
type operation func(t *tx, op *api.KVTxnOp) (api.KVPairs, error)

var operations = map[api.KVOp]operation{
	api.KVSet:            set,
	api.KVCAS:            setCAS,
	api.KVLock:           lock,
	api.KVUnlock:         unlock,
	api.KVDelete:         remove,
	api.KVDeleteCAS:      removeCAS,
	api.KVDeleteTree:     removeTree,
	api.KVGet:            get,
	api.KVGetOrEmpty:     getOrEmpty,
	api.KVGetTree:        getTree,
	api.KVCheckSession:   checkSession,
	api.KVCheckIndex:     checkIndex,
	api.KVCheckNotExists: checkNotExists,
}

func (t *tx) do(op *api.KVTxnOp) (api.KVPairs, error) {
	f, ok := operations[op.Verb]
	if !ok {
		return nil, badOp("unknown KV verb %q", op.Verb)
	}
	return f(t, op)
}

// entryOf returns the entry that op stores, without a session. Its LockIndex is zero: as
// on the real server, a plain write restarts the count of acquisitions.
func entryOf(op *api.KVTxnOp) api.KVPair {
	return api.KVPair{Key: op.Key, Value: op.Value, Flags: op.Flags}
}

func set(t *tx, op *api.KVTxnOp) (api.KVPairs, error) {
	e := entryOf(op)
	if old := t.get(op.Key); old != nil {
		e.Session = old.Session
	}
	return api.KVPairs{t.put(e)}, nil
}

func setCAS(t *tx, op *api.KVTxnOp) (api.KVPairs, error) {
	var have uint64
	if old := t.get(op.Key); old != nil {
		have = old.ModifyIndex
	}
	if have != op.Index {
		return nil, refused("failed to set key %q, index is stale", op.Key)
	}
	return set(t, op)
}

func lock(t *tx, op *api.KVTxnOp) (api.KVPairs, error) {
	if op.Session == "" {
		return nil, badOp("missing session")
	}
	if _, ok := t.s.sessions[op.Session]; !ok {
		return nil, badOp("invalid session %q", op.Session)
	}
	e := entryOf(op)
	e.Session, e.LockIndex = op.Session, 1
	if old := t.get(op.Key); old != nil {
		switch old.Session {
		case op.Session:
			e.LockIndex = old.LockIndex
		case "":
			e.LockIndex = old.LockIndex + 1
		default:
			return nil, refused("failed to lock key %q, lock is already held", op.Key)
		}
	}
	return api.KVPairs{t.put(e)}, nil
}

func unlock(t *tx, op *api.KVTxnOp) (api.KVPairs, error) {
	if op.Session == "" {
		return nil, badOp("missing session")
	}
	old := t.get(op.Key)
	if old == nil || old.Session != op.Session {
		return nil, refused("failed to unlock key %q, lock isn't held, or is held by another session", op.Key)
	}
	e := entryOf(op)
	e.LockIndex = old.LockIndex
	return api.KVPairs{t.put(e)}, nil
}

func remove(t *tx, op *api.KVTxnOp) (api.KVPairs, error) {
	t.delete(op.Key)
	return nil, nil
}

func removeCAS(t *tx, op *api.KVTxnOp) (api.KVPairs, error) {
	if old := t.get(op.Key); old != nil && old.ModifyIndex != op.Index {
		return nil, refused("failed to delete key %q, index is stale", op.Key)
	}
	return remove(t, op)
}

func removeTree(t *tx, op *api.KVTxnOp) (api.KVPairs, error) {
	t.deleteTree(op.Key)
	return nil, nil
}

func get(t *tx, op *api.KVTxnOp) (api.KVPairs, error) {
	e := t.get(op.Key)
	if e == nil {
		return nil, refused("key %q doesn't exist", op.Key)
	}
	return api.KVPairs{e}, nil
}

func getOrEmpty(t *tx, op *api.KVTxnOp) (api.KVPairs, error) {
	if e := t.get(op.Key); e != nil {
		return api.KVPairs{e}, nil
	}
	return api.KVPairs{{Key: op.Key}}, nil
}

func getTree(t *tx, op *api.KVTxnOp) (api.KVPairs, error) { return t.list(op.Key), nil }

func checkSession(t *tx, op *api.KVTxnOp) (api.KVPairs, error) {
	e := t.get(op.Key)
	if e == nil {
		return nil, refused("failed to check session, key %q doesn't exist", op.Key)
	}
	if e.Session != op.Session {
		return nil, refused("failed session check for key %q, current session %q != %q", op.Key, e.Session, op.Session)
	}
	return api.KVPairs{e}, nil
}

func checkIndex(t *tx, op *api.KVTxnOp) (api.KVPairs, error) {
	e := t.get(op.Key)
	if e == nil {
		return nil, refused("failed to check index, key %q doesn't exist", op.Key)
	}
	if e.ModifyIndex != op.Index {
		return nil, refused("failed index check for key %q, current modify index %d != %d", op.Key, e.ModifyIndex, op.Index)
	}
	return api.KVPairs{e}, nil
}

func checkNotExists(t *tx, op *api.KVTxnOp) (api.KVPairs, error) {
	if t.get(op.Key) != nil {
		return nil, refused("key %q exists", op.Key)
	}
	return nil, nil
}
