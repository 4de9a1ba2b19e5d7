package schedule

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"github.com/lockstep-sim/lockstep/base/wholefile"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// CacheFolder returns the user's folder for [Solver.Cache], or "" if there is none.
func CacheFolder() string {
	dir, err := os.UserCacheDir()
	if err != nil {
		return ""
	}
	return filepath.Join(dir, "lockstep", "puzzles")
}

// cacheEntry holds the graphs of one file. A later search of that file replaces it, so the cache does not grow
// with each edit.
type cacheEntry struct {
	Key string `json:"key"` // of the file's content and the program's build
	graphs
}

// entryOf returns the file and the key of a scenario's entry. The file is empty if there can be none.
func (s Solver) entryOf(sc *script.Scenario) (file, key string) {
	program, err := os.Executable()
	if err != nil || s.Cache == "" {
		return "", ""
	}
	build, err := os.Stat(program)
	if err != nil {
		return "", ""
	}
	source, _ := filepath.Abs(sc.File) // any name will do, because the key decides
	name := fmt.Sprintf("%.8x.json", sha256.Sum256([]byte(source)))
	return filepath.Join(s.Cache, name), fmt.Sprintf("%x %d %d", sha256.Sum256(sc.Source()), build.Size(), build.ModTime().UnixNano())
}

// cached returns the graphs of an earlier search, and whether there are any.
func (s Solver) cached(sc *script.Scenario, boards []*Board) (graphs, bool) {
	file, key := s.entryOf(sc)
	data, err := os.ReadFile(file)
	var entry cacheEntry
	if err != nil || json.Unmarshal(data, &entry) != nil || entry.Key != key || len(entry.Graphs) != len(boards) {
		return graphs{}, false
	}
	for i, g := range entry.Graphs {
		if !g.Fits(len(boards[i].with(entry.Extra).Moves())) {
			return graphs{}, false
		}
	}
	return entry.graphs, true
}

// keep ignores errors, which only make the next start search again.
func (s Solver) keep(sc *script.Scenario, found graphs) {
	file, key := s.entryOf(sc)
	if file == "" || os.MkdirAll(s.Cache, 0o700) != nil {
		return
	}
	data, _ := json.Marshal(cacheEntry{key, found}) // a graph has only numbers and texts
	_ = wholefile.Write(file, data, func() error { return nil })
}
