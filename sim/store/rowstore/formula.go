package rowstore

import (
	"database/sql/driver"

	"github.com/lockstep-sim/lockstep/internal/simsql"
)

// formula computes a value of a SELECT that reads no column. Nil is NULL.
type formula func(*running) driver.Value

// compute evaluates such a SELECT, as far as it gets without waiting.
func (r *running) compute() (simsql.Answer, *wait) {
	r.calls = 0
	a := simsql.Answer{Query: true, Columns: []string{""}}
	if r.session.db.cfg.Pooler {
		a.Backend = r.session.backend.id
	}
	if isTrue(r.st.filter(r)) {
		a.Rows = [][]driver.Value{{r.st.formula(r)}}
	}
	if r.wants != nil {
		return simsql.Answer{}, &wait{running: r}
	}
	return a, nil
}

// invoke calls f once. A statement that has waited is evaluated again from its
// beginning, and then reuses the results of its earlier calls.
func invoke(f function, args []formula) formula {
	return func(r *running) driver.Value {
		var values []driver.Value
		for _, arg := range args {
			values = append(values, arg(r))
		}
		if r.wants == nil && r.calls == len(r.results) {
			if result := f.call(r, values); r.wants == nil {
				r.results = append(r.results, result)
			}
		}
		if r.wants != nil {
			return nil
		}
		r.calls++
		return r.results[r.calls-1]
	}
}

func constant(v driver.Value) formula { return func(*running) driver.Value { return v } }

// choose evaluates only the chosen branch.
func choose(condition, then, otherwise formula) formula {
	return func(r *running) driver.Value {
		if isTrue(condition(r)) {
			return then(r)
		}
		return otherwise(r)
	}
}

// binary applies one of AND, =, <>, || and +.
func binary(op string, left, right formula) formula {
	isFalse := func(v driver.Value) bool { return v != nil && !isTrue(v) }
	return func(r *running) driver.Value {
		a, b := left(r), right(r)
		switch {
		case op == "AND" && (isFalse(a) || isFalse(b)):
			return r.boolean(false)
		case a == nil || b == nil:
			return nil
		case op == "AND":
			return r.boolean(true)
		case op == "||":
			return concat(r, []driver.Value{a, b})
		case op == "+":
			x, _ := a.(int64)
			y, _ := b.(int64)
			return x + y
		}
		return r.boolean((a == b) == (op == "="))
	}
}

func not(f formula) formula {
	return func(r *running) driver.Value {
		if v := f(r); v != nil {
			return r.boolean(!isTrue(v))
		}
		return nil
	}
}

func isNull(f formula) formula {
	return func(r *running) driver.Value { return r.boolean(f(r) == nil) }
}

func isTrue(v driver.Value) bool { return v != nil && v != false && v != int64(0) }

// boolean returns b as the database does: MySQL has 1 and 0.
func (r *running) boolean(b bool) driver.Value {
	switch {
	case !r.session.db.innodb():
		return b
	case b:
		return int64(1)
	}
	return int64(0)
}
