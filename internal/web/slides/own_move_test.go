package slides

import (
	"bytes"
	"fmt"
	"html"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/web/runpage/browsertest"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
)

// markedUp is a puzzle whose texts would be markup if they were not escaped.
const markedUp = `title <u>R&D</u>
store redis postgres
sql CREATE TABLE bills (kind TEXT)
rule once <= 1: SELECT count(*) FROM bills
variant shipped
variant the-fix
variant no-good
client W[2] when variant=shipped:
    n = SELECT count(*) FROM bills; if n > 0 stop; acquire; INSERT INTO bills VALUES ('<u>R&D</u>'); release
client W[2] when variant=the-fix:
    acquire; n = SELECT count(*) FROM bills; if n > 0 stop; INSERT INTO bills VALUES ('</script><u>'); release
client W[2] when variant=no-good:
    n = SELECT count(*) FROM bills; if n > 0 stop; INSERT INTO bills VALUES ('<u>R&D</u> **b**')
puzzle goal once: <u>R&D</u>
puzzle moves: order
`

// ownSession builds a plan in which FILE stands for a scenario with a text.
func ownSession(t *testing.T, plan, scenario string) *agenda.Training {
	t.Helper()
	path := save(t, t.TempDir(), "own.scn", scenario)
	return session(t, strings.ReplaceAll(plan, "FILE", `"`+path+`"`), i18n.English)
}

func TestFiles_ownMoveStaysText(t *testing.T) {
	for name, data := range written(t, ownSession(t, "9 min FILE move\n4 min puzzle FILE", markedUp)) {
		text := string(data)
		if strings.Contains(text, "<u>") || strings.Contains(text, "<strong>b</strong>") || strings.Contains(text, t.Name()) {
			t.Errorf("%s has the user's markup or folder", name)
		}
		if !strings.Contains(text, html.EscapeString("<u>R&D</u>")) {
			t.Errorf("%s lacks the title", name)
		}
	}
}

func TestSlides_ownVoteHidesItsAnswer(t *testing.T) {
	slides := slidesOf(t, ownSession(t, "9 min FILE move", markedUp))
	vote := slices.IndexFunc(slides, func(s slide) bool { return s.Kind == "mend" })
	for i, s := range slides[:vote+1] {
		shown := fmt.Sprint(s.Part, s.Label, s.Heading, s.Text, s.Headline, s.Figure, s.Blocks, s.Options)
		if s.Game != nil {
			shown += s.Game.Text + s.Game.Verdict
		}
		if strings.Contains(shown, "the-fix") || strings.Contains(shown, "no-good") {
			t.Errorf("slide %d names a change before the vote", i+1)
		}
	}
}

func TestFiles_handoutOfOwnPuzzle(t *testing.T) {
	key := []byte("The thick line is the lock")
	alone := written(t, ownSession(t, "4 min puzzle FILE no-good", markedUp))["handout"]
	if !strings.Contains(wordsOf(alone), "The variant: no-good") || bytes.Contains(alone, key) {
		t.Error("the handout of a board does not name its variant, or explains a picture")
	}
	move := written(t, ownSession(t, "9 min FILE move", markedUp))["handout"]
	if !bytes.Contains(move, []byte("<svg")) || !bytes.Contains(move, key) || !bytes.Contains(move, []byte("<ins>")) {
		t.Error("the handout of a move lacks its picture, the key to it, or the changes")
	}
	lockless := strings.NewReplacer("stop; acquire;", "stop;", "</u>'); release", "</u>')").Replace(markedUp)
	if bytes.Contains(written(t, ownSession(t, "9 min FILE move", lockless))["handout"], key) {
		t.Error("the handout explains a lock that its picture lacks")
	}
}

// leastType is the smallest type that the back of a room can read, as a share of the slide's width.
const leastType = 20.0 / 1280

// wantInSight checks that the elements of the shown slide that match a selector lie within all their ancestors, and
// that their type has a least size. It returns their number.
func wantInSight(t *testing.T, b *browsertest.Browser, selector string, least float64) int {
	t.Helper()
	var got struct {
		Count  int
		Faulty []string
	}
	b.Eval(fmt.Sprintf(`{
		for (const animation of document.getAnimations()) animation.finish();
		const all = [...document.querySelectorAll(%q)];
		const inside = (a, b) => a.top > b.top - 2 && a.left > b.left - 2 && a.bottom < b.bottom + 2 && a.right < b.right + 2;
		const within = (box, e) => !e.closest(".slide") || inside(box, e.getBoundingClientRect()) && within(box, e.parentElement);
		const legible = e => parseFloat(getComputedStyle(e).fontSize) >= %f * e.closest(".slide").clientWidth - 0.1;
		({count: all.length, faulty: all.filter(e => !within(e.getBoundingClientRect(), e) || !legible(e)).map(e => e.textContent)})
	}`, selector, least), &got)
	if len(got.Faulty) > 0 {
		t.Errorf("%s: cut off or too small: %q", b.Text(".shown footer"), got.Faulty)
	}
	return got.Count
}

// playToWin plays the shortest win with a clicker, and checks that each position fits the slide.
func playToWin(t *testing.T, b *browsertest.Browser, p *agenda.Puzzle) {
	t.Helper()
	for range p.ShortestWin(0) {
		wantInSight(t, b, ".shown .next", leastType)
		b.Press(kb.PageDown)
		wantInSight(t, b, ".shown .puzzle :is(li, span, button)", 0)
	}
	if wantInSight(t, b, ".shown.won .damage", leastType) != 1 {
		t.Errorf("the board has no decisive step: %s", b.Text(".shown"))
	}
}

func TestBrowser_payoutInARoom(t *testing.T) {
	const board = 3 // after the title and the agenda
	b := browsertest.Start(t)
	payout, err := os.ReadFile("../../../sim/schedule/testdata/files/payout.scn")
	if err != nil {
		t.Fatal(err)
	}
	s := ownSession(t, "9 min FILE move\n5 min puzzle FILE recheck", string(payout))
	deck, slides := written(t, s)["deck"], slidesOf(t, s)
	for _, size := range [][2]int{{1280, 720}, {1920, 1080}} {
		b.Size(size[0], size[1])
		b.OpenHTML(deck, fmt.Sprint(board))
		part, diffs := 0, 0
		for i := board - 1; i < len(slides); i++ {
			waitForSlide(b, i+1)
			if slides[i].Game != nil {
				playToWin(t, b, s.Parts[part].Puzzle)
				part++
			}
			if wantInSight(t, b, ".shown .lines-of-code pre", leastType) > 0 {
				diffs++
			}
			wantInSight(t, b, ".shown :is(h2, .text, .votes li, figure)", 0)
			b.Press(kb.PageDown)
		}
		// The move shows each of the three changes before the vote and after it, and the puzzle once.
		if part != 2 || diffs != 9 {
			t.Errorf("the deck has %d boards and %d diffs", part, diffs)
		}
	}
}

func TestBrowser_playOut(t *testing.T) {
	b := browsertest.Start(t)
	b.Size(1280, 720)
	b.OpenHTML(written(t, ownSession(t, "9 min FILE move", markedUp))["deck"], "3")
	b.Press("ab")
	if wantInSight(t, b, `.shown [data-key=">"]`, 0) != 1 {
		t.Fatalf("the board does not offer the rest: %s", b.Text(".shown"))
	}
	b.Press(">")
	if wantInSight(t, b, ".shown.won .damage", leastType) != 1 {
		t.Errorf("the game is not won: %s", b.Text(".shown"))
	}
}

func TestBrowser_longestBoardFits(t *testing.T) {
	b := browsertest.Start(t)
	scenario := `store redis postgres
sql CREATE TABLE bills (kind TEXT)
sql CREATE TABLE ledger (customer_name TEXT, description TEXT, amount_in_cents INT)
rule once <= 1: SELECT count(*) FROM bills
puzzle goal once
puzzle moves: order
client W[2]: n = SELECT count(*) FROM bills; if n > 0 stop; acquire; `
	for i := range 15 {
		scenario += fmt.Sprintf("INSERT INTO ledger (customer_name, description, amount_in_cents) VALUES ('acme', 'line %d', 125000); ", i)
	}
	s := ownSession(t, "9 min FILE move", scenario+"INSERT INTO bills (kind) VALUES ('rent'); release\n")
	b.Size(1280, 720)
	b.OpenHTML(written(t, s)["deck"], "3")
	if head := b.Text(".shown .state"); !strings.Contains(head, "A (W1)") {
		t.Errorf("the first column has the head %q", head)
	}
	playToWin(t, b, s.Parts[0].Puzzle)
	b.Size(1920, 1080)
	b.Press("u", kb.PageDown)
	wantInSight(t, b, ".shown .puzzle :is(li, span, button)", 0)
}
