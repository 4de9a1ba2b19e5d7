package consulstore

import (
	"bytes"
	"cmp"
	"encoding/json"
	"io"
	"net/http"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
)

// check answers a read-only transaction with plain reads. The embedded server gives
// every transaction an index, which would shift later tokens; a real one keeps reads
// out of its log.
func (n *Node) check(body []byte) *http.Response {
	var answer api.TxnResponse
	for _, op := range decodeOps(string(body)) {
		pair, _, _ := n.store.Get(background, op.KV.Key, consul.Query{}) // fails only where the server is closed
		answer.Results = append(answer.Results, &api.TxnResult{KV: cmp.Or(pair, &api.KVPair{Key: op.KV.Key})})
	}
	text, _ := json.Marshal(answer) // plain data
	return &http.Response{StatusCode: http.StatusOK, Header: http.Header{}, Body: io.NopCloser(bytes.NewReader(text))}
}
