package rowstore

import (
	"database/sql/driver"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// parser reads one statement. Its errors unwind it as a [failure].
type parser struct {
	db   *DB
	list []sqltext.Token
	next int
	args []driver.Value
	seen int // how many of args have been used in order
}

func newParser(db *DB, s simsql.Statement) *parser {
	isRemark := func(t sqltext.Token) bool { // MySQL executes /*! and obeys /*+
		return t.Kind == sqltext.Block && t.Text[2] != '!' && t.Text[2] != '+'
	}
	list := sqltext.Tokens(s.Text)
	if slices.ContainsFunc(list, isRemark) {
		list = slices.DeleteFunc(slices.Clone(list), isRemark)
	}
	return &parser{db: db, list: list, args: s.Args}
}

// unsupported ends the statement at an offset, because the model lacks something. instead says what to write.
func unsupported(at int, instead, format string, args ...any) {
	why := "the built-in database does not run " + sqltext.Printable(fmt.Sprintf(format, args...))
	panic(failure{&simsql.Refusal{Why: why, Instead: instead, Inexact: true, Offset: at}})
}

// mistake ends the statement at an offset, because no database would run it.
func mistake(at int, format string, args ...any) {
	panic(failure{&simsql.Refusal{Why: sqltext.Printable(fmt.Sprintf(format, args...)), Offset: at}})
}

// unexpected refuses the next token.
func (p *parser) unexpected() {
	switch t := p.peek(); {
	case t.Kind == sqltext.End:
		mistake(t.At, "the statement ends too early")
	case t.Kind == sqltext.Sign && strings.ContainsAny(t.Text, "‘’“”"):
		mistake(t.At, "SQL needs straight quotes in place of %s", t.Text)
	default:
		p.refuseConstruct()
		unsupported(t.At, p.otherWord(), "%q here", t.Text)
	}
}

// peek returns the next token.
func (p *parser) peek() sqltext.Token {
	switch {
	case p.next < len(p.list):
		return p.list[p.next]
	case len(p.list) > 0:
		return sqltext.Token{At: p.list[len(p.list)-1].End}
	}
	return sqltext.Token{}
}

// sees reports whether the given words come next.
func (p *parser) sees(words ...string) bool {
	end := p.next + len(words)
	return end <= len(p.list) && slices.EqualFunc(p.list[p.next:end], words, sqltext.Token.Is)
}

// take reads the given words if all of them come next.
func (p *parser) take(words ...string) bool {
	if !p.sees(words...) {
		return false
	}
	p.next += len(words)
	return true
}

// takeInexact is like take, for SQL that the model runs only as far as the packages in impl/ need it.
func (p *parser) takeInexact(words ...string) bool {
	if p.db.exact && p.sees(words...) {
		p.refuseConstruct()
		unsupported(p.peek().At, leaveOut, "%s", strings.Join(words, " "))
	}
	return p.take(words...)
}

// need reads words that must come next.
func (p *parser) need(words ...string) {
	for _, w := range words {
		if !p.take(w) {
			p.unexpected()
		}
	}
}

// token reads any token.
func (p *parser) token() sqltext.Token {
	if p.next == len(p.list) {
		p.unexpected()
	}
	p.next++
	return p.list[p.next-1]
}

// reserved lists the words that are names only in quotes: those that can follow a name, and common mistakes.
var reserved = strings.Fields(`ALL AND AS ASC CASE CHECK CONSTRAINT CROSS CURRENT_DATE CURRENT_TIME CURRENT_TIMESTAMP
	CURRENT_USER DEFAULT DESC DISTINCT FOR FOREIGN FROM GROUP HAVING IN INNER INTO JOIN LEFT LIKE LIMIT NOT NULL ON OR
	ORDER PRIMARY REFERENCES RIGHT SELECT TABLE TO UNION UNIQUE USING WHERE`)

var (
	reservedByPostgres = strings.Fields("END EXCEPT FETCH FULL ISNULL NOTNULL OFFSET ONLY RETURNING USER CMAX CMIN CTID TABLEOID XMAX XMIN")
	reservedByMySQL    = strings.Fields("FORCE IGNORE INDEX INTERVAL KEY LOCK RANK READ RELEASE USE VALUES WRITE")
)

// seesName reports whether a name comes next.
func (p *parser) seesName() bool {
	t, quote, more := p.peek(), `"`, reservedByPostgres
	if p.db.innodb() {
		quote, more = "`", reservedByMySQL
	}
	if t.Kind == sqltext.Word {
		return !slices.ContainsFunc(reserved, t.Is) && !slices.ContainsFunc(more, t.Is)
	}
	return t.Kind == sqltext.Quoted && strings.HasPrefix(t.Text, quote)
}

// name is the name of a table or a column, with its offset.
type name struct {
	text string
	at   int
}

func (p *parser) name() name {
	if !p.seesName() {
		p.unexpected()
	}
	switch t := p.token(); {
	case t.Kind == sqltext.Quoted:
		return name{t.Unquoted(), t.At}
	case p.db.exact && !p.db.innodb():
		return name{strings.ToLower(t.Text), t.At}
	default:
		return name{t.Text, t.At}
	}
}

// each reads items with commas between them.
func (p *parser) each(item func()) {
	for item(); p.take(","); {
		item()
	}
}

// bracketed reads items in brackets, with commas between them.
func bracketed[T any](p *parser, item func() T) (out []T) {
	p.need("(")
	p.each(func() { out = append(out, item()) })
	p.need(")")
	return out
}
