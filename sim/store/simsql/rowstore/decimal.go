package rowstore

import (
	"database/sql/driver"
	"fmt"
	"slices"

	"github.com/cockroachdb/apd/v3"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

// The most digits of a decimal, before and after its point. Within them, both servers add and subtract exactly, and
// a whole number is an int64.
const (
	maxWholeDigits = 18
	maxScale       = 30
)

// anyScale is the scale of PostgreSQL's plain NUMERIC, in which each value keeps its own.
const anyScale = -1

// mysqlPrecision is the number of digits in MySQL's plain DECIMAL.
const mysqlPrecision = 10

// exactly has room for any sum of two decimals. It rounds half away from zero, as both servers do when they store
// a value; see "Numeric Types" in PostgreSQL's manual, and "Rounding Behavior" in MySQL's.
var exactly = apd.Context{
	Precision: 2 * (maxWholeDigits + maxScale), Rounding: apd.RoundHalfUp,
	MaxExponent: apd.MaxExponent, MinExponent: apd.MinExponent,
}

// decimalOf returns the type NUMERIC(precision, scale), of which both sizes are optional.
func (db *DB) decimalOf(sizes []int64, unsigned bool) valueType {
	if len(sizes) == 0 && !db.innodb() {
		return valueType{kind: decimal, whole: maxWholeDigits, scale: anyScale}
	}
	if len(sizes) == 0 {
		sizes = []int64{mysqlPrecision}
	}
	precision, scale := sizes[0], int64(0)
	if len(sizes) > 1 {
		scale = sizes[1]
	}
	if precision == 0 || scale > min(precision, maxScale) {
		return valueType{kind: other}
	}
	return valueType{kind: decimal, whole: min(precision-scale, maxWholeDigits), scale: int32(scale), unsigned: unsigned}
}

// decimalLiteral returns the type of a constant or a variable.
func decimalLiteral(at int, value simsql.Decimal) valueType {
	d := toDecimal(value)
	if wholeDigits(d) > maxWholeDigits || -d.Exponent > maxScale {
		unsupported(at, useFewerDigits, "the number %s", value)
	}
	return valueType{kind: decimal, whole: maxWholeDigits, scale: -d.Exponent}
}

const useFewerDigits = "use at most 18 digits before the point, and 30 after it"

// toDecimal converts an int64 or a simsql.Decimal.
func toDecimal(v driver.Value) *apd.Decimal {
	d, _, _ := apd.NewFromString(fmt.Sprint(v)) // both print as digits
	return d
}

func fromDecimal(d *apd.Decimal) simsql.Decimal {
	d.Negative = d.Negative && !d.IsZero()
	return simsql.Decimal(d.Text('f'))
}

// wholeDigits counts the digits before the point, without a leading zero.
func wholeDigits(d *apd.Decimal) int64 {
	if d.IsZero() {
		return 0
	}
	return d.NumDigits() + int64(d.Exponent)
}

// addDecimals applies + or -. The result has the larger scale of the two.
func addDecimals(at int, op string, left, right driver.Value) simsql.Decimal {
	x, y := toDecimal(left), toDecimal(right)
	if op == "-" {
		y.Neg(y)
	}
	if _, err := exactly.Add(x, x, y); err != nil || wholeDigits(x) > maxWholeDigits {
		unsupported(at, useFewerDigits, "%v %s %v", left, op, right)
	}
	return fromDecimal(x)
}

// round returns a value with the scale of a decimal type. Other types leave it as it is.
func (t valueType) round(v driver.Value) driver.Value {
	if t.kind != decimal || t.scale == anyScale || v == nil {
		return v
	}
	d := toDecimal(v)
	_, _ = exactly.Quantize(d, d, -t.scale) // its precision suffices
	return fromDecimal(d)
}

// holds reports whether a number is within the range of a decimal type, once it is rounded.
func (t valueType) holds(v driver.Value) bool {
	return wholeDigits(toDecimal(t.round(v))) <= t.whole && !(t.unsigned && toDecimal(v).Sign() < 0)
}

// mayFoldWith reports whether MySQL may decide a comparison of this type with a constant number in advance, because
// one of them is a decimal, and the type lacks that number or ends at it.
func (t valueType) mayFoldWith(v driver.Value) bool {
	if t.kind != decimal {
		return isDecimal(v)
	}
	return v != nil && (!t.holds(v) || !equal(t.round(v), v) || t.unsigned && toDecimal(v).IsZero())
}

func isDecimal(v driver.Value) bool {
	_, ok := v.(simsql.Decimal)
	return ok
}

func hasDecimal(list []*expr) bool {
	return slices.ContainsFunc(list, func(e *expr) bool { return e.typ.kind == decimal })
}

// forClient returns a value as the clients of a real server get it.
func forClient(v driver.Value) driver.Value {
	if digits, ok := v.(simsql.Decimal); ok {
		return simsql.Number(string(digits))
	}
	return v
}
