package puzzle

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
)

// Line is a row with its place in a client's column.
type Line struct {
	Row
	When   When
	Fresh  bool // the last move has added it
	Damage bool // it is the step that has won
}

// FinishedWork is the row of a lesson's client that has done its work. A board that is short of room may omit it.
var FinishedWork = Row{Text: i18n.New("work", "执行业务"), Reply: i18n.New("done", "完成")}

// When says whether a client has taken a step.
type When int

// The places of a line.
const (
	Past When = iota
	Next
	Later
)

// Client is a column of the board.
type Client struct {
	Name  string
	Alias string // its name in a user's file, or empty; see [Board.Names]
	State State
	Lines []Line
}

// Clients returns the columns of the game's position.
func (g *Game) Clients() [2]Client {
	b := g.Board()
	return b.ClientsAt(b.Positions[g.at()], b.Positions[g.path[max(len(g.path)-2, 0)]])
}

// ClientsAt returns the columns of a position. The lines that the position before it lacks are fresh.
func (b *Board) ClientsAt(now, before Position) (clients [2]Client) {
	byTime := b.Columns[now.Columns[0]].Damage+b.Columns[now.Columns[1]].Damage == 0 // the last move gets the blame
	for i, name := range Clients {
		column, old := b.Columns[now.Columns[i]], b.Columns[before.Columns[i]].Done
		c, damage := Client{Name: name, Alias: b.Names[i], State: column.State}, column.Damage
		if byTime {
			damage = len(old) + 1
		}
		for j, row := range column.Done {
			fresh := j >= len(old) || old[j] != row
			c.Lines = append(c.Lines, Line{Row: b.Rows[row], Fresh: fresh, Damage: now.Won && j+1 == damage})
		}
		if column.Next != None {
			c.Lines = append(c.Lines, Line{Row: b.Rows[column.Next], When: Next})
		}
		for _, row := range column.Later {
			c.Lines = append(c.Lines, Line{Row: b.Rows[row], When: Later})
		}
		clients[i] = c
	}
	return clients
}

// WholeSteps returns the steps that the game's position abridges, each after its client's name.
func (g *Game) WholeSteps() (steps []string) {
	for _, c := range g.Clients() {
		for _, l := range c.Lines {
			if l.Whole != "" {
				steps = append(steps, c.Name+": "+l.Whole)
			}
		}
	}
	return steps
}

// Stores returns the servers of the game's position.
func (g *Game) Stores() []Store { return g.Board().StoresAt(g.Board().Positions[g.at()]) }

// Card is what the game says below the board.
type Card struct {
	Title Title
	Text  []i18n.Text // paragraphs of Markdown
	// LastMove is plain text that replaces Text after [GoOn] has made a move; see [Game.LastMove].
	LastMove i18n.Text
	// Moves and Tools are the inputs on offer. Onward labels [GoOn], and is empty once the game is over.
	Moves, Tools []Move
	Onward       i18n.Text
}

// Card returns the card of the game's position.
func (g *Game) Card() Card {
	verdict := g.Board().Verdict
	switch {
	case g.AwaitsReplay():
		return Card{Title: TitlePatched, Text: []i18n.Text{Notes[NotePatched]}, Onward: Onward[NotePatched]}
	case g.Won():
		return Card{Title: g.winTitle(), Text: []i18n.Text{verdict}, Tools: tools(Undo, Restart)}
	case g.Over() && g.aided:
		return Card{Title: TitleSafe, Text: []i18n.Text{verdict, g.LeftOut}, Tools: tools(Restart)}
	case g.Over():
		return Card{Title: TitleRight, Text: []i18n.Text{verdict, g.LeftOut}, Tools: tools(Restart)}
	}
	c := Card{Moves: g.Moves, Tools: tools(Undo, Restart, Hint, ShowAll), Onward: Inputs[GoOn]}
	if !g.breaks {
		c.Tools = slices.Insert(c.Tools, 0, tools(CallSafe)...)
	}
	if label, ok := Onward[g.note]; ok {
		c.Onward = label
	}
	if g.note == NoteShown {
		c.Title, c.LastMove = TitleYourMove, g.LastMove()
	} else {
		title, text := g.remark()
		c.Title, c.Text = title, []i18n.Text{text}
	}
	if g.OffersPlayOut() {
		c.Tools = slices.Insert(c.Tools, 0, tools(PlayOut)...)
		if c.Title == TitleYourMove {
			c.Title = TitleDecided
		}
	}
	return c
}

func tools(keys ...string) []Move {
	return slicex.Map(keys, func(key string) Move { return Move{key, Inputs[key]} })
}

func (g *Game) winTitle() Title {
	switch {
	case g.note == NoteStillBreaks:
		return TitleStillBreaks
	case g.aided:
		return TitleBroken
	}
	return TitleYouBroke
}

// remark returns the card of a game that goes on. A dead end stays secret while the patch might be safe.
func (g *Game) remark() (Title, i18n.Text) {
	switch g.note {
	case NoteIdea:
		return TitleHint, g.Board().Idea
	case NoteNotSafe:
		return TitleNotSafe, g.Board().Idea
	case NoteTry:
		return TitleHint, say(g.note, g.Moves[g.move(g.subject)].Label)
	case NoteGoBack:
		return TitleHint, say(g.note, i18n.Same(strconv.Itoa(g.lost())))
	case NoteNoWin:
		return TitleHint, Notes[g.note]
	case NoteSurvived:
		if g.skipped {
			return TitleYourMove, Notes[NoteSkipped]
		}
		return TitleYourMove, Notes[g.note]
	case NoteTakenBack:
		return TitleYourMove, Notes[g.note]
	}
	switch {
	case g.breaks && g.lost() > 0:
		return TitleYourMove, Notes[NoteDeadEnd]
	case g.stuck():
		return TitleYourMove, Notes[NoteStuck]
	case g.note != "" && g.subject == StepB:
		return TitleYourMove, say(g.note, i18n.Same(Clients[1]))
	case g.note != "":
		return TitleYourMove, say(g.note, i18n.Same(Clients[0]))
	case g.hinted:
		return TitleHint, g.Board().Idea
	case g.breaks:
		return TitleYourMove, g.rules()
	}
	return TitleYourMove, Notes[NoteAnew]
}

func (g *Game) rules() i18n.Text { return cmp.Or(g.Board().Rules, g.Rules) }

func say(n Note, subject i18n.Text) i18n.Text {
	return i18n.Of(func(lang i18n.Lang) string { return strings.ReplaceAll(Notes[n].In(lang), "{0}", subject.In(lang)) })
}
