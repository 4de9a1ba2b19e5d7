package script

import (
	"strings"
	"testing"
)

func TestParse_storeAliases(t *testing.T) {
	for head, want := range map[string]string{
		"store zk":                               "zookeeper on zookeeper",
		"store table":                            "sqlite on sqlite",
		"store row":                              "rowlock on postgres",
		"store rowlock":                          "rowlock on postgres",
		"store postgres":                         "postgres on postgres",
		"param store=zk":                         "zookeeper on zookeeper",
		"variant v store=row":                    "rowlock on postgres",
		"store row\nparam kind=rowlock/plain":    "rowlock/plain on postgres",
		"store table row\nvariant v store=row":   "rowlock on postgres",
		"store row table\nvariant v store=table": "sqlite on sqlite",
	} {
		s, err := Parse("a.scn", []byte(head+"\nclient A: acquire; release\n"))
		if err != nil {
			t.Errorf("%q: %v", head, err)
			continue
		}
		params := s.ParamsOf(&s.Variants[0])
		if got := params["kind"] + " on " + s.StoreOf(params); got != want {
			t.Errorf("%q runs %s, want %s", head, got, want)
		}
		if got := string(Format(s)); !strings.HasPrefix(got, head) {
			t.Errorf("%q is formatted as %q", head, got)
		}
	}
}
