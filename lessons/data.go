package lessons

import (
	"bytes"
	"embed"
	"encoding/json"
	"fmt"
)

//go:embed data/*.json
var dataFiles embed.FS

// MustDecode decodes data/NAME.json into v. It panics if the file is missing, or has a key that
// v lacks. It serves lockstep's own views: the files and their keys may change in any release.
func MustDecode(name string, v any) {
	src, err := dataFiles.ReadFile("data/" + name + ".json")
	if err == nil {
		d := json.NewDecoder(bytes.NewReader(src))
		d.DisallowUnknownFields()
		err = d.Decode(v)
	}
	if err != nil {
		panic(fmt.Errorf("lessons/data/%s.json: %w", name, err))
	}
}
