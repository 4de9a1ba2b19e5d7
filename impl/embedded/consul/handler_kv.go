package consul

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/hashicorp/consul/api"
)

func (h handler) readKV(w http.ResponseWriter, r *http.Request) error {
	params, key := r.URL.Query(), r.PathValue("key")
	q, err := query(params)
	if err != nil {
		return err
	}
	if params.Has("keys") || params.Has("recurse") {
		return h.readTree(w, r, key, q)
	}
	if err := checkKey(key); err != nil {
		return err
	}
	entry, index, err := h.store.Get(r.Context(), key, q)
	if err != nil {
		return err
	}
	setMeta(w, index)
	switch {
	case entry == nil:
		w.WriteHeader(http.StatusNotFound)
		return nil
	case params.Has("raw"):
		w.Header().Set("Content-Type", "text/plain")
		_, err = w.Write(entry.Value)
		return err
	}
	return writeJSON(w, http.StatusOK, wireEntries(entry))
}

// readTree answers with the entries below a prefix, or only with their keys.
func (h handler) readTree(w http.ResponseWriter, r *http.Request, prefix string, q Query) error {
	list, index, err := h.store.List(r.Context(), prefix, q)
	if err != nil {
		return err
	}
	setMeta(w, index)
	switch params := r.URL.Query(); {
	case params.Has("keys") && (len(list) > 0 || prefix == ""):
		return writeJSON(w, http.StatusOK, keysOf(list, prefix, params.Get("separator")))
	case len(list) == 0:
		w.WriteHeader(http.StatusNotFound)
		return nil
	}
	return writeJSON(w, http.StatusOK, wireEntries(list...))
}

func (h handler) putKV(w http.ResponseWriter, r *http.Request) error {
	params := r.URL.Query()
	op := api.KVTxnOp{Verb: api.KVSet, Key: r.PathValue("key")}
	var errFlags, errIndex error
	op.Flags, errFlags = number(params, "flags")
	op.Index, errIndex = number(params, "cas")
	err := cmp.Or(checkKey(op.Key), exclusive(params, "cas", "acquire", "release"), errFlags, errIndex)
	if err != nil {
		return err
	}
	switch {
	case params.Has("cas"):
		op.Verb = api.KVCAS
	case params.Has("acquire"):
		op.Verb, op.Session = api.KVLock, params.Get("acquire")
	case params.Has("release"):
		op.Verb, op.Session = api.KVUnlock, params.Get("release")
	}
	if op.Value, err = body(w, r); err != nil {
		return err
	}
	return h.do(w, op)
}

func (h handler) deleteKV(w http.ResponseWriter, r *http.Request) error {
	params := r.URL.Query()
	op := api.KVTxnOp{Verb: api.KVDelete, Key: r.PathValue("key")}
	var errIndex error
	op.Index, errIndex = number(params, "cas")
	errKey := checkKey(op.Key)
	switch {
	case params.Has("recurse"):
		op.Verb, errKey = api.KVDeleteTree, nil // an empty prefix is the whole tree
	case params.Has("cas"):
		op.Verb = api.KVDeleteCAS
	}
	if err := cmp.Or(exclusive(params, "recurse", "cas"), errKey, errIndex); err != nil {
		return err
	}
	return h.do(w, op)
}

func (h handler) do(w http.ResponseWriter, op api.KVTxnOp) error {
	ok, err := h.store.Do(op)
	if err != nil {
		return fmt.Errorf("raft apply failed: %w", err)
	}
	return writeJSON(w, http.StatusOK, ok)
}

// txnOp is the JSON form of an operation in a transaction. Only KV is supported.
type txnOp struct{ KV *api.KVTxnOp }

func (h handler) txn(w http.ResponseWriter, r *http.Request) error {
	data, err := body(w, r)
	if err != nil {
		return err
	}
	var in []txnOp
	if err := json.Unmarshal(data, &in); err != nil {
		return badRequest("transaction: %v", err)
	}
	if len(in) > maxTxnOps {
		return statusError(http.StatusRequestEntityTooLarge, "Transaction contains too many operations (%d > %d)", len(in), maxTxnOps)
	}
	ops := make([]api.KVTxnOp, len(in))
	for i, op := range in {
		if op.KV == nil {
			return badRequest("transaction: operation %d is not about a key, which the embedded server does not support", i)
		}
		ops[i] = *op.KV
	}
	entries, failed, err := h.store.Txn(ops)
	if err != nil {
		return err
	}
	if len(failed) > 0 {
		return writeJSON(w, http.StatusConflict, wireTxn{Errors: failed})
	}
	return writeJSON(w, http.StatusOK, wireTxn{Results: wireResults(entries)})
}

func checkKey(key string) error {
	if key == "" {
		return badRequest("Missing key name")
	}
	return nil
}

// exclusive refuses more than one of the named parameters.
func exclusive(params url.Values, names ...string) error {
	found := slices.DeleteFunc(names, func(name string) bool { return !params.Has(name) })
	if len(found) > 1 {
		return badRequest("the parameters %s exclude each other", strings.Join(found, ", "))
	}
	return nil
}

// number returns a numeric parameter, or zero if it is absent.
func number(params url.Values, name string) (uint64, error) {
	if !params.Has(name) {
		return 0, nil
	}
	n, err := strconv.ParseUint(params.Get(name), 10, 64)
	if err != nil {
		return 0, badRequest("%s=%s: not a number", name, params.Get(name))
	}
	return n, nil
}

// body reads the body of a request, up to the size of the largest value.
func body(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	if r.Body == nil {
		return nil, nil
	}
	data, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxValueSize))
	switch _, tooLarge := errors.AsType[*http.MaxBytesError](err); {
	case tooLarge:
		return nil, statusError(http.StatusRequestEntityTooLarge, "the body is larger than %d bytes", maxValueSize)
	case err != nil:
		return nil, badRequest("read the body: %v", err)
	case len(data) == 0:
		return nil, nil
	}
	return data, nil
}
