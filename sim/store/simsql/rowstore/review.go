package rowstore

import (
	"errors"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// Review returns all refusals of a schema, and those of further statements that show without running them, with their
// positions. It goes on after a refusal, and leaves out errors that only follow from one. cfg must have Exact.
func Review(cfg Config, schema, statements []simsql.Statement) (all []*simsql.Refusal) {
	db := New(cfg)
	defer db.Close()
	for i, s := range slices.Concat(schema, statements) {
		for _, r := range db.review(s, i < len(schema)) {
			r.Line, r.Col = simsql.Position(s, r.Offset)
			all = append(all, r)
		}
	}
	return all
}

// review returns the refusals of one statement. If it is part of the schema, it takes effect as far as it can.
func (db *DB) review(s simsql.Statement, inSchema bool) []*simsql.Refusal {
	var st *statement
	refusals := db.collect(func() { st = db.parse(s) })
	switch {
	case st == nil:
		db.assumeTable(s)
	case inSchema && st.verb == "CREATE TABLE":
		st.table.partial = len(refusals) > 0
		(&running{db: db, st: st}).create()
	case len(refusals) > 0, st.table != nil && st.table.partial:
	case inSchema:
		if r, ok := errors.AsType[*simsql.Refusal](db.Prepare(s)); ok {
			return []*simsql.Refusal{r}
		}
	case !slices.Contains(s.Args, nil):
		return db.collect((&running{db: db, st: st}).checkConstants)
	}
	if first := slices.IndexFunc(refusals, func(r *simsql.Refusal) bool { return r.Inexact }); first >= 0 {
		refusals = append(refusals, db.collect(func() { newParser(db, s).refuseConstructsAfter(refusals[first].Offset) })...)
	}
	return refusals
}

// collect calls f, and returns the refusals that it has tolerated, and the one that has ended it.
func (db *DB) collect(f func()) (refusals []*simsql.Refusal) {
	db.tolerated = &refusals
	db.tolerate(f)
	db.tolerated = nil
	return refusals
}

// tolerate calls f. In a review, a refusal ends only f, and tolerate then returns false.
func (db *DB) tolerate(f func()) (ok bool) {
	if db.tolerated == nil {
		f()
		return true
	}
	r, refused := errors.AsType[*simsql.Refusal](db.catch(f))
	if refused {
		*db.tolerated = append(*db.tolerated, r)
	}
	return !refused
}

// refuseConstructsAfter refuses each of the [constructs] that begins after an offset, which the parser has not passed.
func (p *parser) refuseConstructsAfter(offset int) {
	for i := 0; i < len(p.list); i++ {
		n := slices.IndexFunc(constructs, func(c construct) bool { return c.begins(p.list[i:]) })
		if n < 0 {
			continue
		}
		if at := p.list[i].At; at > offset {
			p.db.tolerate(func() { constructs[n].refuse(at) })
		}
		i += strings.Count(constructs[n].words, " ")
	}
}

// assumeTable lets later statements use any column of the table or view that a refused CREATE or ALTER names.
func (db *DB) assumeTable(s simsql.Statement) {
	p := newParser(db, s)
	if !p.take("CREATE") && !p.take("ALTER") {
		return
	}
	p.next = slices.IndexFunc(p.list, func(t sqltext.Token) bool { return t.Is("TABLE") || t.Is("VIEW") }) + 1
	if p.next == 0 {
		return
	}
	_ = p.take("IF", "NOT", "EXISTS") || p.take("IF", "EXISTS")
	p.take("ONLY")
	if p.sees(p.peek().Text, ".") {
		p.next += 2
	}
	if !p.seesName() {
		return
	}
	name := p.name().text
	if db.tables[name] == nil {
		db.tables[name] = &table{name: name, indexes: []*index{{unique: true}}}
	}
	db.tables[name].partial, db.tables[name].unknown = true, true
}

// skipItem moves from the start of an item in brackets to the comma or bracket that ends it.
func (p *parser) skipItem() {
	for p.next < len(p.list) && !p.sees(",") && !p.sees(")") {
		if p.sees("(") {
			p.skipBrackets()
		} else {
			p.next++
		}
	}
}

// skipBrackets moves past the brackets that open next.
func (p *parser) skipBrackets() {
	p.need("(")
	p.each(p.skipItem)
	p.need(")")
}
