package manifest

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/sim/script"
)

const scenario = `store redis
lock key
variant bad
variant good
variant spare
client A: acquire; release
mark granted at 1ms
mark released at 3ms when variant=good
ask granted owner at 2ms
expect owner at 2ms = A
measure took = A.acquire.took
`

const valid = `messages: true
headline: holders
ending: table
main-variants: [bad, good]
pair: [bad, good]
variants:
  bad:
    label: [wrong, 错]
    skipped-marks: [start, granted]
    skipped-questions: [granted]
  good:
    label: [right, 对]
  spare: {label: [other, 其他]}
postponed:
  granted: released
table:
  ask: [Which, 哪个]
  title: [lock, 锁]
  columns:
    - title: [time, 用时]
      measure: took
  partners:
    bad: good
chart:
  ask: [How long, 多久]
  notes: {bad: [slow, 慢], good: [quick, 快], spare: [slower, 更慢]}
  measure: "took"
`

// Each case replaces one piece of the valid manifest.
func TestParseAndCheck(t *testing.T) {
	sc, err := script.Parse("test.scn", []byte(scenario))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ name, old, new, want string }{
		{"valid", "", "", ""},
		{"postponed to a time", "granted: released", "granted: 2ms", ""},
		{"unknown key", "pair:", "pairs:", `m.yaml:5: unknown key "pairs"`},
		{"no headline", "headline: holders\n", "", "m.yaml:1: headline is missing"},
		{"no main variant", "[bad, good]\npair: [bad, good]", "[]", "m.yaml:4: main-variants must have 1 to 4 variants"},
		{"unknown main variant", "main-variants: [", "main-variants: [zzz, ", `m.yaml:4: unknown variant "zzz"`},
		{"main variant twice", "main-variants: [", "main-variants: [bad, ", `m.yaml:4: the variant "bad" is listed twice`},
		{"half a pair", "pair: [bad, ", "pair: [", "m.yaml:5: pair must have two variants"},
		{"pair with a spare", "pair: [bad", "pair: [spare", `m.yaml:5: unknown main variant "spare"`},
		{"no label", "    label: [wrong, 错]\n", "", "m.yaml:7: variants.bad.label is missing"},
		{"one language", "[right, 对]", "[right]", "m.yaml:12: " +
			"a text must be one string, or [English, Chinese]; quote one that has a comma or a colon"},
		{"other variant", "spare:", "zzz:", "m.yaml:6: variants.spare is missing\n" + `m.yaml:13: unknown variant "zzz"`},
		{"another variant's mark", "[start, ", "[released, ", `m.yaml:9: unknown mark "released"`},
		{"mark without question", "questions: [granted]", "questions: [start]", `m.yaml:10: unknown question "start"`},
		{"unknown postponed", "granted: released", "zzz: released", `m.yaml:15: unknown question "zzz"`},
		{"unknown moment", "granted: released", "granted: 2001", `m.yaml:15: unknown mark or time "2001"`},
		{"table without ending", "ending: table", "ending: data", `m.yaml:16: a table needs the ending "table"`},
		{"ending without table", valid[strings.Index(valid, "table:"):], "", `m.yaml:3: the ending "table" needs the key table`},
		{"table without question", "  ask: [Which, 哪个]\n", "", "m.yaml:16: table.ask is missing"},
		{"empty column", "      measure: took\n", "", "m.yaml:20: table.columns.0.measure is missing"},
		{"unknown measure", "measure: took", "measure: zzz", `m.yaml:21: unknown measure "zzz"`},
		{"bar without a note", "bad: [slow", "zzz: [slow", `m.yaml:26: chart.notes.bad is missing`},
		{"chart of no measure", `"took"`, "zzzzzz", `m.yaml:27: unknown measure "zzzzzz"`},
		{"unknown partner", "bad: good", "bad: zzz", `m.yaml:23: unknown variant "zzz"`},
	} {
		m, err := Parse("m.yaml", []byte(strings.Replace(valid, c.old, c.new, 1)))
		if err == nil {
			err = m.Check(sc)
		}
		got := ""
		if err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}
