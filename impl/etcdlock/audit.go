package etcdlock

import (
	"context"
	"slices"
	"strings"
)

// txnLimit keeps a transaction below the 128 operations that etcd allows.
const txnLimit = 100

// deleteOrphans deletes the keys that [session.orphan] has recorded.
func (s *session) deleteOrphans(ctx context.Context) error {
	s.mu.Lock()
	var deletes []Op
	for _, key := range s.orphans {
		deletes = append(deletes, Delete(key))
	}
	s.mu.Unlock()
	for some := range slices.Chunk(deletes, txnLimit) {
		if _, err := s.store.Txn(ctx, Txn{Then: some}); err != nil {
			return err
		}
	}
	return nil
}

// checkKeys ends the tickets whose keys are gone although the lease lives.
func (s *session) checkKeys(ctx context.Context) error {
	inQueue := s.ticketsWhere(func(t *ticket) bool { return t.revision != 0 })
	for some := range slices.Chunk(inQueue, txnLimit) {
		var txn Txn
		for _, t := range some {
			txn.Then = append(txn.Then, Get(t.key))
		}
		res, err := s.store.Txn(ctx, txn)
		if err != nil {
			return err
		}
		for i, t := range some {
			if len(res.Read[i]) == 0 || res.Read[i][0].CreateRevision != t.revision {
				s.drop(t)
			}
		}
	}
	return nil
}

// dropRevived deletes the session's queue entries that have no ticket, as after a
// restored snapshot. It needs a store that can list the keys of a lease.
func (s *session) dropRevived(ctx context.Context) error {
	leases, ok := s.store.(leaseReader)
	if !ok {
		return nil
	}
	keys, err := leases.attached(ctx, s.id)
	for _, key := range s.withoutTicket(keys...) {
		res, err := s.store.Txn(ctx, Txn{Then: []Op{Get(key)}})
		// A ticket that has reused the key either shows here or has a later revision.
		if err == nil && len(res.Read[0]) > 0 && len(s.withoutTicket(key)) > 0 {
			_, err = s.store.Txn(ctx, compareAndDelete(res.Read[0][0]))
		}
		if err != nil {
			return err
		}
	}
	return err
}

// withoutTicket returns those keys that are named like the session's entries and have no ticket.
func (s *session) withoutTicket(keys ...string) []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	inUse, suffixes := map[string]bool{}, map[string]bool{}
	for _, t := range s.tickets {
		inUse[t.key], suffixes[t.suffix] = true, true
	}
	for _, suffix := range s.spare {
		suffixes[suffix] = true
	}
	return slices.DeleteFunc(keys, func(key string) bool {
		_, suffix, _ := strings.Cut(key, entryKey("", s.id, ""))
		return inUse[key] || !suffixes[suffix]
	})
}

// ticketsWhere returns the tickets that match. It calls match under s.mu.
func (s *session) ticketsWhere(match func(*ticket) bool) []*ticket {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(s.tickets), func(t *ticket) bool { return !match(t) })
}
