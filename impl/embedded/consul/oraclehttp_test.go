package consul_test

import (
	"encoding/json"
	"fmt"
	"io"
	"maps"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

const deadSession = "11111111-2222-3333-4444-555555555555"

// rawRequests are sent in order, as "method path body". $A and $B stand for two
// sessions. They show what the Go client hides: absent fields and exact texts.
var rawRequests = []string{
	"PUT kv/free v",
	"PUT kv/held?acquire=$A v",
	"GET kv/free",
	"GET kv/held",
	"GET kv/?recurse",
	txnOf("get free", "get held", "get-or-empty none", "get-tree f"),
	txnOf("set new", "lock new $A", "unlock new $A"),
	txnOf("delete new"),

	"PUT kv/free?acquire=",
	"PUT kv/free?release=",
	"PUT kv/free?acquire=" + deadSession,
	"GET kv/free?dc=mars",
	"GET kv/",
	"PUT kv/",
	"DELETE kv/",
	txnOf("get none", "cas free", "delete-cas free", "check-not-exists free"),
	txnOf("lock held $B", "lock held", "lock held "+deadSession),
	txnOf("unlock held $B", "unlock held", "unlock none $A"),
	txnOf("check-session none $A", "check-session held $B", "check-session free $A"),
	txnOf("check-index none", "check-index free"),
	txnOf("juggle free"),
	txnOf("set"),
	"PUT session/destroy/$A",
	"GET kv/held",
	txnOf("lock held $B"),

	"PUT session/renew/$A",
	`PUT session/create {"TTL":"1s"}`,
	`PUT session/create {"TTL":"soon"}`,
	`PUT session/create {"Behavior":"keep"}`,
	`PUT session/create {"Node":"elsewhere"}`,
	`PUT session/create {"NodeChecks":["disk"]}`,

	txnOfSize(128),
	txnOfSize(129),
	"PUT kv/a%20",
	"PUT kv/%20a",
	"GET kv/a%20",
	"DELETE kv/a%20",
	"PUT kv/a%01",
	"PUT kv/a%C2%A0b",
	"GET kv/a%09?recurse",
	"DELETE kv/a%7F?recurse",
	"GET kv/?keys",
}

// txnOf builds a transaction from operations of the form "verb key session".
func txnOf(ops ...string) string {
	var list []string
	for _, op := range ops {
		f := append(strings.Fields(op), "", "")
		list = append(list, fmt.Sprintf(`{"KV":{"Verb":%q,"Key":%q,"Session":%q}}`, f[0], f[1], f[2]))
	}
	return "PUT txn [" + strings.Join(list, ",") + "]"
}

func txnOfSize(n int) string { return txnOf(slices.Repeat([]string{"set free"}, n)...) }

func TestHandler_matchesRealServer(t *testing.T) {
	t.Parallel()
	oracle := realserver.Consul(t).Addr()
	self, err := clientAt(t, oracle).Agent().Self()
	if err != nil {
		t.Fatal(err)
	}
	if version := fmt.Sprint(self["Config"]["Version"]); !strings.HasPrefix(version, "1.14.") {
		t.Skipf("needs Consul 1.14, not %s: the rules for keys depend on the version", version)
	}
	srv, err := consul.Start(consul.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = srv.Close() })
	want, got := rawAnswers(t, oracle), rawAnswers(t, srv.Addr())
	for i, request := range rawRequests {
		if got[i] != want[i] {
			t.Errorf("%.100s\nembedded: %.600q\n    real: %.600q", request, got[i], want[i])
		}
	}
}

var logIndex = regexp.MustCompile(`("CreateIndex":|"ModifyIndex":|modify index )[1-9]\d*`)

// rawAnswers returns the answers to rawRequests, with session ids and log indexes masked.
func rawAnswers(t *testing.T, addr string) (answers []string) {
	var ids [2]string
	for i := range ids {
		var err error
		if ids[i], _, err = clientAt(t, addr).Session().Create(nil, nil); err != nil {
			t.Fatal(err)
		}
	}
	fill, mask := strings.NewReplacer("$A", ids[0], "$B", ids[1]), strings.NewReplacer(ids[0], "$A", ids[1], "$B")
	for _, request := range rawRequests {
		text := mask.Replace(sendRaw(t, addr, fill.Replace(request)))
		answers = append(answers, logIndex.ReplaceAllString(text, "${1}N"))
	}
	return answers
}

func sendRaw(t *testing.T, addr, request string) string {
	f := append(strings.SplitN(request, " ", 3), "")
	req, err := http.NewRequestWithContext(t.Context(), f[0], "http://"+addr+"/v1/"+f[1], strings.NewReader(f[2]))
	if err != nil {
		t.Fatal(err)
	}
	req.Close = true
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return fmt.Sprintf("%d %s", resp.StatusCode, canonical(body))
}

// canonical sorts the keys of a JSON body. It drops the query metadata that the
// real server adds to the answer of a read-only transaction.
func canonical(body []byte) []byte {
	var v any
	if json.Unmarshal(body, &v) != nil {
		return body
	}
	if txn, ok := v.(map[string]any); ok {
		maps.DeleteFunc(txn, func(key string, _ any) bool { return key != "Results" && key != "Errors" })
	}
	sorted, _ := json.Marshal(v) // it came from JSON
	return sorted
}
