package runpage

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/lockstep-sim/lockstep/internal/web/runpage/browsertest"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
)

func TestSpreadScript_agreesWithGo(t *testing.T) {
	const arrow, left, right = 7, 10, 300
	type row struct {
		Boxes []layout.ValueBox
		Fits  bool
	}
	random, rows := rand.New(rand.NewPCG(1, 2)), make([]row, 200)
	for i := range rows {
		x := left
		for range 1 + random.IntN(6) {
			x += random.IntN(70)
			rows[i].Boxes = append(rows[i].Boxes, layout.ValueBox{X: float64(x), Width: float64(10 + random.IntN(70))})
		}
	}
	data, err := json.Marshal(rows)
	if err != nil {
		t.Fatal(err)
	}
	var got []row
	browsertest.Start(t).Eval(fmt.Sprintf(`(() => { const measures = {glyphRoom: 0}; %s; return %s.map(row => {
		const boxes = row.Boxes.map(b => ({x: b.X, width: b.Width, chained: false}));
		return {boxes, fits: spreadValues({left: %d, right: %d}, boxes, %d)};
	}) })()`, Bundle(assets, "js/spread.js"), data, left, right, arrow), &got)
	for i := range rows {
		rows[i].Fits = layout.Spread(rows[i].Boxes, arrow, left, right)
	}
	if diff := cmp.Diff(rows, got); diff != "" {
		t.Errorf("-Go +script:\n%s", diff)
	}
}
