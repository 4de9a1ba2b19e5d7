package practice

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestExample_exists(t *testing.T) {
	checkout, err := filepath.Abs("../../..")
	must(t, err)
	for l, tools := range toolchains {
		if _, err := os.Stat(filepath.Join(checkout, "examples", tools.example)); err != nil || tools.example == "" {
			t.Errorf("%s has the example %q: %v", l, tools.example, err)
		}
	}
	if where, command := (Origin{Version: "v1.0.0"}).Example(Python); !strings.HasPrefix(where, "https://") || command != "" {
		t.Errorf("without a checkout: got %q, %q", where, command)
	}
}
