package consul_test

import (
	"strings"

	"github.com/hashicorp/consul/api"
	"pgregory.net/rapid"
)

func (p *serverPair) drawSession(t *rapid.T) int { return rapid.IntRange(0, 4).Draw(t, "session") }

// drawKey is one of a few, so that calls meet.
func (p *serverPair) drawKey(t *rapid.T) string {
	return p.prefix + rapid.SampledFrom([]string{"a", "a/1", "a/2", "b"}).Draw(t, "key")
}

// drawn is an operation whose session and index are still to be filled in: they
// have other names on each server.
type drawn struct {
	api.KVTxnOp
	session int
	present bool // whether the index is that of the key as it is, or an old one
}

func (p *serverPair) drawOp(t *rapid.T, verbs ...api.KVOp) drawn {
	op := drawn{session: p.drawSession(t), present: rapid.Bool().Draw(t, "present index")}
	op.Verb, op.Key = rapid.SampledFrom(verbs).Draw(t, "verb"), p.drawKey(t)
	op.Value = []byte(rapid.SampledFrom([]string{"", "x", "y"}).Draw(t, "value"))
	op.Flags = rapid.Uint64Range(0, 2).Draw(t, "flags")
	return op
}

// on is the operation in the words of one server.
func (op drawn) on(s *side) *api.KVTxnOp {
	out := op.KVTxnOp
	switch out.Verb {
	case api.KVLock, api.KVUnlock, api.KVCheckSession:
		out.Session = s.session(op.session)
	case api.KVCAS, api.KVDeleteCAS, api.KVCheckIndex:
		out.Index = 1
		if op.present {
			out.Index = s.indexOf(out.Key)
		}
	}
	return &out
}

func (s *side) indexOf(key string) uint64 {
	if e, _, err := s.client.KV().Get(key, nil); err == nil && e != nil {
		return e.ModifyIndex
	}
	return 0
}

// write is a single call, which has an endpoint of its own.
func (p *serverPair) write(t *rapid.T) {
	op := p.drawOp(t, api.KVSet, api.KVCAS, api.KVLock, api.KVLock, api.KVUnlock, api.KVDelete, api.KVDeleteCAS, api.KVDeleteTree)
	p.compare(t, string(op.Verb), func(s *side) reply {
		ok, err := s.write(op.on(s))
		return reply{OK: ok, Error: err != nil}
	})
}

func (s *side) write(op *api.KVTxnOp) (ok bool, err error) {
	kv, e := s.client.KV(), &api.KVPair{Key: op.Key, Value: op.Value, Flags: op.Flags, Session: op.Session, ModifyIndex: op.Index}
	switch op.Verb {
	case api.KVSet:
		_, err = kv.Put(e, nil)
	case api.KVCAS:
		ok, _, err = kv.CAS(e, nil)
	case api.KVLock:
		ok, _, err = kv.Acquire(e, nil)
	case api.KVUnlock:
		ok, _, err = kv.Release(e, nil)
	case api.KVDelete:
		_, err = kv.Delete(op.Key, nil)
	case api.KVDeleteCAS:
		ok, _, err = kv.DeleteCAS(e, nil)
	case api.KVDeleteTree:
		_, err = kv.DeleteTree(op.Key, nil)
	}
	return ok, err
}

func (p *serverPair) transact(t *rapid.T) {
	ops := make([]drawn, rapid.IntRange(1, 4).Draw(t, "operations"))
	for i := range ops {
		ops[i] = p.drawOp(t, api.KVSet, api.KVCAS, api.KVLock, api.KVUnlock, api.KVDelete, api.KVDeleteCAS, api.KVDeleteTree,
			api.KVGet, api.KVGetTree, api.KVCheckSession, api.KVCheckIndex, api.KVCheckNotExists)
	}
	p.compare(t, "transaction", func(s *side) (a reply) {
		var body api.TxnOps
		for _, op := range ops {
			body = append(body, &api.TxnOp{KV: op.on(s)})
		}
		ok, result, _, err := s.client.Txn().Txn(body, nil)
		a.OK, a.Error = ok, err != nil
		if err != nil {
			return a
		}
		for _, r := range result.Results {
			s.add(&a, p.prefix, r.KV)
		}
		for _, e := range result.Errors {
			a.Failed = append(a.Failed, reason(e))
		}
		return a
	})
}

// reason is what clients read of the text of an error.
func reason(e *api.TxnError) string {
	for _, words := range []string{"lock delay", "invalid session"} {
		if strings.Contains(e.What, words) {
			return words
		}
	}
	return "refused"
}

func (p *serverPair) read(t *rapid.T) {
	key := p.drawKey(t)
	p.compare(t, "get", func(s *side) (a reply) {
		e, meta, err := s.client.KV().Get(key, nil)
		a.Error = err != nil
		s.add(&a, p.prefix, e)
		a.indexes = append(a.indexes, meta.LastIndex)
		return a
	})
}

func (p *serverPair) list(t *rapid.T) {
	prefix := p.prefix + rapid.SampledFrom([]string{"", "a", "a/", "b", "none"}).Draw(t, "below")
	p.compare(t, "list "+prefix, func(s *side) (a reply) {
		list, meta, err := s.client.KV().List(prefix, nil)
		a.Error = err != nil
		s.add(&a, p.prefix, list...)
		a.indexes = append(a.indexes, meta.LastIndex)
		return a
	})
}
