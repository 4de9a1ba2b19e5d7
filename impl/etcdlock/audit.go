package etcdlock

import (
	"context"
	"slices"
	"strings"
)

// txnLimit keeps a transaction below the 128 operations that etcd allows.
const txnLimit = 100

// sweep deletes orphaned keys.
func (s *session) sweep(ctx context.Context) error {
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

// verify ends the claims whose keys are gone although the lease lives.
func (s *session) verify(ctx context.Context) error {
	inQueue := s.claimsWhere(func(c *claim) bool { return c.revision != 0 })
	for some := range slices.Chunk(inQueue, txnLimit) {
		var txn Txn
		for _, c := range some {
			txn.Then = append(txn.Then, Get(c.key))
		}
		res, err := s.store.Txn(ctx, txn)
		if err != nil {
			return err
		}
		for i, c := range some {
			if len(res.Read[i]) == 0 || res.Read[i][0].CreateRevision != c.revision {
				s.lose(c)
			}
		}
	}
	return nil
}

// dropRevived deletes the session's queue entries that have no claim, as after a
// restored snapshot. It needs a store that can list the keys of a lease.
func (s *session) dropRevived(ctx context.Context) error {
	leases, ok := s.store.(leaseReader)
	if !ok {
		return nil
	}
	keys, err := leases.attached(ctx, s.id)
	for _, key := range s.unclaimed(keys...) {
		res, err := s.store.Txn(ctx, Txn{Then: []Op{Get(key)}})
		// A claim that has reused the key either shows here or has a later revision.
		if err == nil && len(res.Read[0]) > 0 && len(s.unclaimed(key)) > 0 {
			_, err = s.store.Txn(ctx, removal(res.Read[0][0]))
		}
		if err != nil {
			return err
		}
	}
	return err
}

// unclaimed keeps those keys that are named like the session's entries and have no claim.
func (s *session) unclaimed(keys ...string) []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	claimed, suffixes := map[string]bool{}, map[string]bool{}
	for _, c := range s.claims {
		claimed[c.key], suffixes[c.suffix] = true, true
	}
	for _, suffix := range s.spare {
		suffixes[suffix] = true
	}
	return slices.DeleteFunc(keys, func(key string) bool {
		_, suffix, _ := strings.Cut(key, entryKey("", s.id, ""))
		return claimed[key] || !suffixes[suffix]
	})
}

// claimsWhere returns the claims that match, which is called under s.mu.
func (s *session) claimsWhere(match func(*claim) bool) []*claim {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(s.claims), func(c *claim) bool { return !match(c) })
}
