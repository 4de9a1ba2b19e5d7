package cells

import (
	"slices"
	"testing"
)

func TestDistinct_names(t *testing.T) {
	for _, c := range []struct{ names, want []string }{
		{[]string{"A", "pod-3"}, []string{"A", "pod-3"}},
		{[]string{"checkout-worker-1", "checkout-worker-2"}, []string{"che…er-1", "che…er-2"}},
		{[]string{"checkout-eu-worker", "checkout-us-worker"}, []string{"…eu-…ker", "…us-…ker"}},
		{[]string{"pay-eu-west-node-01", "pay-eu-west-node-02", "pay-eu-east-node-02"}, []string{"…wes…-01", "…wes…-02", "…eas…-02"}},
		{[]string{"xxxxxxxx-a-xxxxxxxx-1-xxxx", "xxxxxxxx-a-xxxxxxxx-2-xxxx", "xxxxxxxx-b-xxxxxxxx"}, []string{"…a-x…xxx", "#2", "…b-x…xxx"}},
	} {
		if got := Distinct(c.names, 8, "…"); !slices.Equal(got, c.want) {
			t.Errorf("%q: got %q, want %q", c.names, got, c.want)
		}
	}
}
