package realdb

import (
	"database/sql/driver"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/memo"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// masked stands for a time or a UUID that differs from run to run. A client can keep it in a variable, and send it back.
type masked struct {
	isTime bool
	// session has read it as the number-th such value, counted from 1. Both are 0 if no variable can get it.
	session, number int
}

// String returns the placeholder that boards and pictures show.
func (m masked) String() string {
	if m.isTime {
		return "‹time›"
	}
	return "‹uuid›"
}

// IsMaskedTime reports whether a value is a time that the server has made up for a [Tape].
func IsMaskedTime(v driver.Value) bool {
	m, isMasked := v.(masked)
	return isMasked && m.isTime
}

// masks translates between the values of one scratch database and those on a tape.
type masks struct {
	needed bool             // the file calls a function whose results differ from run to run
	text   string           // of the file, in lower case
	read   map[int][]string // the real values that each session has read
}

var (
	dollarQuotes = regexp.MustCompile(sqltext.DollarQuote)
	chance       = regexp.MustCompile(`\b(RAND|RANDOM\w*) \(|\bTABLESAMPLE\b`)
	// timeValue captures the date, the hour with the minute, and the seconds without the last zeros of their fraction.
	timeValue = regexp.MustCompile(`^(\d{4}-\d\d-\d\d) (\d\d:\d\d)(:\d\d(?:\.\d*[1-9])?)\.?0*(?:[-+][\d:]+)?$`)
	dateValue = regexp.MustCompile(`\d{4}-\d\d-\d\d`)
	uuidValue = regexp.MustCompile(`^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$`)
)

// withBodies returns a statement without the quotes around the body of a routine, so that the body is among its tokens.
var withBodies = memo.Of(func(statement string) string {
	tokens := sqltext.Tokens(statement)
	for i := 1; i < len(tokens); i++ {
		if t := tokens[i]; tokens[i-1].Is("AS") && t.Text[0] == '\'' && createsRoutine.MatchString(sqltext.Outline(statement)) {
			return statement[:t.At] + " " + t.Unquoted() + " " + statement[t.End:]
		}
	}
	return dollarQuotes.ReplaceAllString(statement, " ")
})

// refuseChance refuses a file that draws random numbers. A rare draw could break a rule although all runs repeat.
func refuseChance(f File) error {
	for _, st := range f.all() {
		if name := chance.FindString(sqltext.Outline(withBodies(st.Text))); name != "" {
			name = strings.ToLower(strings.Replace(name, " (", "()", 1))
			return simsql.Locate(st, &simsql.Refusal{Why: name + " gives another result each time: write a fixed value, or $i"})
		}
	}
	return nil
}

func newMasks(f File) masks {
	isVolatile := func(st simsql.Statement) bool { return volatileUseOf(withBodies(st.Text)).function != "" }
	return masks{needed: slices.ContainsFunc(f.all(), isVolatile), text: strings.ToLower(f.key()), read: map[int][]string{}}
}

// hideValue returns a mask in place of a time or a UUID that the file does not spell.
func (m masks) hideValue(v driver.Value) driver.Value {
	text, isText := v.(string)
	if !m.needed || !isText {
		return v
	}
	if t := timeValue.FindStringSubmatch(text); t != nil && !m.spells(t[1], t[2], t[3]) {
		return masked{isTime: true}
	}
	if uuidValue.MatchString(text) && !strings.Contains(m.text, text) {
		return masked{}
	}
	return v
}

// spells reports whether the file has a date, and the time of day unless that is midnight.
func (m masks) spells(date, minute, seconds string) bool {
	timeOfDay := minute + strings.TrimSuffix(seconds, ":00")
	return strings.Contains(m.text, date) && (timeOfDay == "00:00" || strings.Contains(m.text, timeOfDay))
}

// hasUnspeltDate reports whether a value contains a date that is not in the file, and so has come from the clock.
func (m masks) hasUnspeltDate(v driver.Value) bool {
	text, _ := v.(string)
	return !strings.Contains(m.text, dateValue.FindString(text))
}

func (m masks) hideRow(row []driver.Value) []driver.Value { return slicex.Map(row, m.hideValue) }

func (m masks) hide(a simsql.Answer) simsql.Answer {
	a.Rows = slicex.Map(a.Rows, m.hideRow)
	return a
}

// forSession is like [masks.hide], but numbers the masks of the first row, which can reach the client's variables.
// Each session has its own numbers, so that they do not depend on the order of two sessions' reads.
func (m masks) forSession(session int, real simsql.Answer) simsql.Answer {
	a := m.hide(real)
	if len(a.Rows) == 0 {
		return a
	}
	for i, v := range a.Rows[0] {
		mask, isMasked := v.(masked)
		if !isMasked {
			continue
		}
		text := real.Rows[0][i].(string)
		if !slices.Contains(m.read[session], text) {
			m.read[session] = append(m.read[session], text)
		}
		mask.session, mask.number = session, slices.Index(m.read[session], text)+1
		a.Rows[0][i] = mask
	}
	return a
}

// restore returns a statement with this database's values in place of the masks among its arguments.
func (m masks) restore(st simsql.Statement) simsql.Statement {
	st.Args = slicex.Map(st.Args, func(v driver.Value) driver.Value {
		if mask, isMasked := v.(masked); isMasked {
			return m.read[mask.session][mask.number-1]
		}
		return v
	})
	return st
}

// pinClock sets MySQL's NOW() on a connection, before a statement with some outline. All runs begin at the same time, and
// each input moves the clock by the tape's tick. Otherwise a second could end within one run only.
func (r *recorder) pinClock(l *link, outline string) {
	changesAnswer := sqltext.AsksAboutPrevious.MatchString(outline) || strings.Contains(outline, "FOUND_ROWS (")
	if r.masks.needed && r.db.dialect.store == "mysql" && !changesAnswer {
		now := r.db.server.connected.Truncate(time.Second).Add(time.Duration(r.applied) * r.tick)
		r.db.run(l, fmt.Sprintf("SET timestamp = %d.%06d", now.Unix(), now.Nanosecond()/int(time.Microsecond)))
	}
}

// unpinClock undoes [recorder.pinClock], for the next run that uses the connection.
const unpinClock = "SET timestamp = DEFAULT"
