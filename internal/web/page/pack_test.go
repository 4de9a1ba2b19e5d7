package page

import "testing"

func TestPack(t *testing.T) {
	const (
		object = `{"a long key":["a long key","a long key","short","short","only once here"],"b":["~0","\\\" \"~\\",""]}`
		want   = `{"a long key":["~0","~0","short","short","only once here"],"b":["~1","\\\" \"~\\",""],"texts":["a long key","~0"]}`
	)
	if got := string(pack([]byte(object))); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
