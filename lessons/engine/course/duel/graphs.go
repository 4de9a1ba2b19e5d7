package duel

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/puzzle"
)

// storedGraph is an entry of a lesson's puzzle.json.
type storedGraph struct {
	Digest string `json:"digest"` // of the board that was searched
	puzzle.Graph
}

// storedGraphs returns the graph of each board, as it was last searched.
func (r *rules) storedGraphs() (graphs []storedGraph, err error) {
	name, src, err := manifest.ReadFile(r.id + "/puzzle.json")
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(src, &graphs); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if len(graphs) != len(r.boards) {
		return nil, fmt.Errorf("%s has %d graphs for %d boards", name, len(graphs), len(r.boards))
	}
	return graphs, nil
}

// verify fails if a stored graph is not that of a board: if the rules or the words have changed, or if a sample of
// its positions runs differently.
func (r *rules) verify(ctx context.Context, board int, stored *storedGraph) error {
	if stored.Digest != r.boards[board].Digest() {
		return fmt.Errorf("the rules or the words of the board %s have changed", r.Puzzle.Boards[board].Variant)
	}
	return r.boards[board].Verify(ctx, &stored.Graph)
}

// Graphs returns the content of the puzzle.json of a lesson with a puzzle. A search takes up to a minute, so it keeps
// each stored graph that is still current, unless all is set.
func Graphs(ctx context.Context, id string, all bool) (string, error) {
	r, err := rulesOf(id)
	if err != nil {
		return "", err
	}
	stored, _ := r.storedGraphs() // without them, all boards are searched
	var encoded []string
	for i, b := range r.boards {
		g := storedGraph{Digest: b.Digest()}
		if !all && stored != nil && r.verify(ctx, i, &stored[i]) == nil {
			g = stored[i]
		} else if g.Graph, err = b.Search(ctx); err != nil {
			return "", fmt.Errorf("the board %s: %w", r.Puzzle.Boards[i].Variant, err)
		}
		encoded = append(encoded, fmt.Sprintf(`{"digest":%q,"rows":%s,"stores":%s,"columns":%s,"positions":%s}`,
			g.Digest, lines(g.Rows), lines(g.Stores), lines(g.Columns), lines(g.Positions)))
	}
	return "[" + strings.Join(encoded, ",\n") + "]\n", nil
}

// lines returns a JSON list with each value on a line of its own, so that a diff can be read.
func lines[T any](values []T) string {
	var all []string
	for _, v := range values {
		line, _ := json.Marshal(v) // a graph has only numbers and texts
		all = append(all, string(line))
	}
	return "[\n" + strings.Join(all, ",\n") + "\n]"
}
