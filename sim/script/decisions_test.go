package script

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
)

// deciding extends base with every form of variables, conditions, labels and marks after a step.
const deciding = `client C: got = try; if got = 0 stop;  # a "comment"
    v = read stock; if v >= $n after 1s exit; at 2s if v != $got v = write stock=$v;
    if v IS NULL stop; if got IS NOT NULL after 1s exit;
    work 1s "a; b # c: $v，＄ “d”" fail; release
mark done after C.write
mark freed after B.try#2 when variant=two
`

func TestFormat_decisions(t *testing.T) {
	text := string(checkFormat(t, mustParse(t, base+deciding)))
	if !strings.HasSuffix(text, deciding) {
		t.Errorf("the formatter has changed these lines:\n%s", text)
	}
}

func TestParse_decisionsAsPeopleTypeThem(t *testing.T) {
	const want = `v = read stock; if v > 0 stop; work 1s "扣款，发货" fail`
	for _, steps := range []string{
		`v=read stock;if v>0 stop;work 1s "扣款，发货" fail`,
		`v = read stock; if v > 0 stop; work 1s fail " 扣款，发货 "`,
		`v ＝ read stock；if v ＞ 0 stop；work　1s　“扣款，发货” fail # “note`,
		"\n\tv = read stock;\n\tif v > 0 stop;\n\twork 1s\t＂扣款，发货＂ fail",
	} {
		clients := mustParse(t, base+"client C: "+steps).Clients
		var got []string
		for _, st := range clients[len(clients)-1].Steps {
			got = append(got, st.String())
		}
		if strings.Join(got, "; ") != want {
			t.Errorf("%s\ngives %q", steps, got)
		}
	}
}

func TestParse_nullTestsAndSeveralVariables(t *testing.T) {
	const want = "a, b = SELECT 1, 2; if a IS NULL stop; after 1s if b IS NOT NULL read, c = SELECT $a, $b"
	for _, steps := range []string{
		want,
		"a,b=SELECT 1, 2;if a is null stop;after 1s if b is Not null read ,c = SELECT $a, $b",
		"a，b ＝ SELECT 1, 2；if a IS NULL stop；after 1s if b IS　NOT NULL read，c＝SELECT $a, $b",
	} {
		var got []string
		for _, st := range mustParse(t, withSQL+"client A: "+steps).Clients[0].Steps {
			got = append(got, st.String())
		}
		if strings.Join(got, "; ") != want {
			t.Errorf("%s\ngives %q", steps, got)
		}
	}
}

// A released file may use the new words as names, and quotes in other steps.
func TestParse_newWordsAsNames(t *testing.T) {
	s := mustParse(t, `store sqlite
lock if
param stop=1s if=2
resource stop=$if
client if: acquire on=if; work $stop; read stop; enter don't; enter "a; enter b"; release
client work: press work 1s by= "x; enter work; enter "y # a comment"
client after: write stop=1
mark after at 1ms on if
expect if.read = ok
`)
	var texts []string
	for _, st := range slices.Concat(s.Clients[0].Steps[3:6], s.Clients[1].Steps) {
		texts = append(texts, st.String())
	}
	want := []string{"enter don't", `enter "a`, `enter b"`, `press work 1s by="x`, "enter work", `enter "y`}
	if !slices.Equal(texts, want) {
		t.Errorf("got %q, want %q", texts, want)
	}
}

func TestParse_mistakesInDecisions(t *testing.T) {
	const read = "client C: v = read stock; "
	for line, want := range map[string]string{
		"client C: if v > 0 stop; v = read stock":             `12:14: no earlier step of this client sets "v": set it first`,
		"client C: v = write stock=$v":                        `12:27: unknown parameter "v", and no earlier step sets it`,
		"client C: left = try; if lfet = 0 stop":              `12:26: no earlier step of this client sets "lfet": did you mean "left"?`,
		read + "stop\nclient E: change stock=$v":              `13:24: unknown parameter "v", and no earlier step sets it`,
		read + "if v > $u stop":                               `12:34: unknown parameter "u", and no earlier step sets it`,
		read + "if v > $w stop":                               `12:34: $w is of type duration: expected a number`,
		read + "if $v > 0 stop":                               `12:30: "$v" is no variable`,
		"client C: if read stock = 0 stop":                    `12:14: "read" is no variable`,
		read + "if v = false stop":                            `12:34: write 1 for true, and 0 for false`,
		read + "if v = NULL stop":                             `12:32: to test for a missing value, write "if v IS NULL"`,
		read + "if v = none stop":                             `12:32: to test for a missing value, write "if v IS NULL"`,
		read + "if v == null stop":                            `12:32: to test for a missing value, write "if v IS NULL"`,
		read + "if v != nil stop":                             `12:32: to test for a missing value, write "if v IS NOT NULL"`,
		read + "if v <> NULL stop":                            `12:32: to test for a missing value, write "if v IS NOT NULL"`,
		read + "if v is not None stop":                        `12:39: expected NULL, found "None": write "if v IS NOT NULL"`,
		read + "if v IS":                                      `12:34: expected NULL, found nothing`,
		read + "if v IS NULL":                                 `12:39: expected the step that this condition guards`,
		read + "write stock=NULL":                             `12:39: a resource takes only whole numbers, not NULL`,
		"client C: a, b = read stock":                         `12:14: read has only one result`,
		"client C: acquire, ttl=1s":                           `12:18: unexpected comma`,
		read + "if v + 2 > 3 stop":                            `12:30: ` + plainOperand,
		read + "if v > $v-1 stop":                             `12:34: ` + plainOperand,
		read + "if v == 0 stop":                               `12:32: expected one of = != < <= > >=, found "=="`,
		read + "if v > 0":                                     `12:35: expected the step that this condition guards, found nothing`,
		read + "if v > 0 if v < 9 stop":                       `12:36: a step has "if" only once`,
		read + "if v > 0 and v < 9 stop":                      `12:36: unknown verb "and": ` + oneCondition,
		read + "stop if v > 0":                                `12:32: unknown argument of stop "if": ` + oneCondition,
		read + "if v > 0 return":                              `12:36: unknown verb "return": write "stop"`,
		read + "write stock=v":                                `12:39: write $v for the value of the variable`,
		read + "write stock=$v-1":                             `12:39: ` + noArithmetic,
		read + "write stock=$v + 1":                           `12:39: ` + noArithmetic,
		read + "work $v":                                      `12:32: $v is a variable: only "if", "write", "change" and SQL take one`,
		"client C: try else stop":                             `12:15: unknown argument of try "else": ` + noElse,
		"client C: insert stock":                              `12:11: SQL needs a database`,
		"client C: n = read stock":                            `12:11: "n" is a parameter: choose another name for the variable`,
		"client C: ttl = read stock":                          `12:11: "ttl" is a parameter`,
		"client C: i = read stock":                            `12:11: a variable cannot be called "i"`,
		"client C: a-b = read stock":                          `12:11: bad name "a-b": a variable has no "-"`,
		"client C: stock = 1":                                 `12:19: a variable keeps the result of a step`,
		"client C: v = change stock=1":                        `12:15: change has no result: a variable keeps that of acquire, try,`,
		`client C: work 1s "pay; release`:                     `12:19: the closing quote is missing`,
		`client C: work 1s "a"b"`:                             `12:21: the name ends at this quote`,
		`client C: work 1s " "`:                               `12:19: the name is empty`,
		`client C: work 1s "a" "b"`:                           `12:23: a step has only one name`,
		`client C: work 1s 'pay'`:                             `12:19: unknown argument of work "'pay'": known: until-lost, fail, and a name in double quotes`,
		`client C: work 1s "` + strings.Repeat("款", 21) + `"`: `12:19: the name is 42 cells wide: at most 40 fit`,
		"client C: work 1s \"\x1b[2J\"":                       `12:20: not a text file: control character U+001B`,
		"mark m after 1.5s":                                   `12:14: expected a step such as A.write or A.write#2, found "1.5s"`,
		"mark m after A.token":                                `12:14: expected a step such as A.write or A.write#2, found "A.token"`,
		"mark m after A.write":                                `12:14: client "A" has no step "write" in variant "one"`,
		"mark m after D.crash":                                `12:14: client "D" takes no part in variant "one"`,
	} {
		got := mistakes(t, base+line)
		if len(got) != 1 || !strings.HasPrefix(got[0]+"\n", want) {
			t.Errorf("%s\ngot  %q\nwant %s", line, got, want)
		}
	}
}

// Random rows of the characters that matter to labels either fail at a position, or survive the formatter.
func TestFormat_randomLabels(t *testing.T) {
	sweep.Wide(t)
	pieces := []string{`"`, `"`, "“", "”", "＂", " ", " ", "\t", "　", "#", ";", "；", ":", "=", "a", "款", "$v", " fail", "; work 1s ", "\n "}
	random, valid := rand.New(rand.NewPCG(1, 2)), 0
	for range 5_000 {
		src := `client A: work 1s "`
		for range 1 + random.IntN(7) {
			src += pieces[random.IntN(len(pieces))]
		}
		src += pieces[random.IntN(5)]
		s, err := Parse("x.scn", []byte(src))
		if err != nil {
			checkMistakes(t, src, err)
			continue
		}
		checkFormat(t, s)
		valid++
	}
	if valid < 200 {
		t.Errorf("only %d rows were valid", valid)
	}
}
