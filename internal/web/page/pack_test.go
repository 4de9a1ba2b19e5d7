package page

import "testing"

func TestPack(t *testing.T) {
	const long = `"a key that is long enough to be listed once it is repeated, because that saves many bytes"`
	const (
		object = `{` + long + `:[` + long + `,` + long + `,"too short","too short","only once here"],"b":["~0","\\\" \"~\\",""]}`
		want   = `{` + long + `:["~0","~0","too short","too short","only once here"],"b":["~1","\\\" \"~\\",""],"texts":[` + long + `,"~0"]}`
	)
	if got := string(pack([]byte(object))); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}
