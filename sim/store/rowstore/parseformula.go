package rowstore

import (
	"database/sql/driver"
	"slices"
	"strings"
)

// isFormula reports whether the statement calls one of [functions] or reads a server variable.
func (p *parser) isFormula() bool {
	if strings.HasPrefix(p.peek(), "@@") {
		return true
	}
	for i := 1; i < len(p.list); i++ {
		if p.list[i] == "(" && functions[strings.ToUpper(p.list[i-1])].call != nil {
			return true
		}
	}
	return false
}

// selectFormula reads the computed value of a SELECT, and a query of pg_locks if one follows.
func (p *parser) selectFormula(st *statement) {
	st.formula, st.filter = p.formula(), constant(true)
	if p.next+1 < len(p.list) && strings.EqualFold(p.list[p.next+1], "pg_locks") {
		st.filter = p.ownLock()
	}
}

// ownLock reads the only query of pg_locks that the model knows: whether this backend
// has the advisory lock with a 64-bit key. Further conditions may follow.
func (p *parser) ownLock() formula {
	p.need(lex("FROM PG_LOCKS WHERE LOCKTYPE = 'ADVISORY' AND (CLASSID::BIGINT << 32 | OBJID::BIGINT) =")...)
	holder := invoke(functions["IS_USED_LOCK"], []formula{p.term()})
	p.need(lex("AND OBJSUBID = 1 AND PID =")...)
	f := binary("=", holder, p.term())
	if p.take("AND") {
		f = binary("AND", f, p.formula())
	}
	return f
}

func (p *parser) formula() formula { return p.chain(p.comparison, "AND") }

// chain reads operands with any of ops between them.
func (p *parser) chain(operand func() formula, ops ...string) formula {
	f := operand()
	for slices.Contains(ops, p.peek()) {
		f = binary(strings.ToUpper(p.word()), f, operand())
	}
	return f
}

func (p *parser) comparison() formula {
	if p.take("NOT") {
		return not(p.comparison())
	}
	f := p.chain(func() formula { return p.chain(p.term, "+", "||") }, "=", "<>")
	switch {
	case p.take("IS", "NULL"):
		return isNull(f)
	case p.take("IS", "NOT", "NULL"):
		return not(isNull(f))
	case p.take("NOT", "IN"):
		list := p.arguments(-1)
		return func(r *running) driver.Value {
			value, all := constant(f(r)), constant(true)
			for _, item := range list {
				all = binary("AND", all, binary("<>", value, item))
			}
			return all(r)
		}
	}
	return f
}

func (p *parser) term() formula {
	if f, ok := functions[p.peek()]; ok {
		p.word()
		return invoke(f, p.arguments(f.arity))
	}
	switch {
	case p.peek() == "(":
		return p.arguments(1)[0]
	case p.take("CASE"):
		return p.cases()
	case p.take("IF"):
		args := p.arguments(3)
		return choose(args[0], args[1], args[2])
	case p.take("EXISTS", "(", "SELECT"):
		f := p.ownLock()
		p.need(")")
		return choose(f, constant(true), constant(false))
	case p.take("TRUE"):
		return constant(true)
	case p.take("FALSE"):
		return constant(false)
	case p.take("@@AUTOCOMMIT"):
		return constant(int64(1))
	case p.take("@@READ_ONLY"), p.take("@@INNODB_READ_ONLY"):
		return constant(int64(0))
	}
	e := p.operand()
	if e.column != "" {
		p.errorf("%q is not understood", e.column)
	}
	p.take("::", "BIGINT")
	return constant(e.literal)
}

// arguments reads a list in brackets, of n values unless n is -1.
func (p *parser) arguments(n int) (args []formula) {
	p.need("(")
	if n != 0 {
		p.each(func() { args = append(args, p.formula()) })
	}
	p.need(")")
	if n >= 0 && len(args) != n {
		p.errorf("%d arguments instead of %d", len(args), n)
	}
	return args
}

// cases reads both forms of CASE, after that word.
func (p *parser) cases() formula {
	var subject formula
	if p.peek() != "WHEN" {
		subject = p.formula()
	}
	var whens, thens []formula
	for p.take("WHEN") {
		whens = append(whens, p.formula())
		p.need("THEN")
		thens = append(thens, p.formula())
	}
	otherwise := constant(nil)
	if p.take("ELSE") {
		otherwise = p.formula()
	}
	p.need("END")
	return func(r *running) driver.Value {
		matches := isTrue
		if subject != nil {
			want := subject(r)
			matches = func(v driver.Value) bool { return v != nil && v == want }
		}
		if i := slices.IndexFunc(whens, func(when formula) bool { return matches(when(r)) }); i >= 0 {
			return thens[i](r)
		}
		return otherwise(r)
	}
}
