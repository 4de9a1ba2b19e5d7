package realdb

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// layout is what the first run of a simple file has learnt about its tables. Its steps can neither change a table's
// definition nor reach a table without naming it. So later runs need not list the tables, nor create unused ones.
type layout struct {
	tables []table  // without the unused ones
	unused []string // the statements that define those
}

// newLayout takes a simple file with its tables, and the rows that its sql lines leave in them. A table is unused if it
// is empty, and only its own definition and those of other unused tables contain its name.
func newLayout(f File, tables []table, rows []simsql.Row) layout {
	unused := map[string]bool{} // by the name in lower case
	for _, t := range tables {
		unused[strings.ToLower(t.name)] = true
	}
	for _, row := range rows {
		delete(unused, strings.ToLower(row.Table))
	}
	isUnused := func(st simsql.Statement) bool { return unused[definedTable(st.Text)] }
	for before := -1; len(unused) != before; {
		before = len(unused)
		for _, st := range slices.DeleteFunc(f.all(), isUnused) {
			text := strings.ToLower(st.Text)
			for name := range unused {
				if strings.Contains(text, name) { // also within a longer name, such as that of its sequence
					delete(unused, name)
				}
			}
		}
	}
	l := layout{tables: []table{}}
	for _, t := range tables {
		if !unused[strings.ToLower(t.name)] {
			l.tables = append(l.tables, t)
		}
	}
	l.unused = slicex.Map(slicex.Filter(f.Schema, isUnused), func(st simsql.Statement) string { return st.Text })
	return l
}

// definedTable returns the table of a CREATE TABLE, a CREATE INDEX or an ALTER TABLE in lower case, or "" for any other
// statement of a simple file.
func definedTable(statement string) string {
	l := withoutComments(statement)
	if !l.at(0).Is("CREATE") && !l.at(0).Is("ALTER") {
		return ""
	}
	i := slices.IndexFunc(l, func(t sqltext.Token) bool { return t.Is("TABLE") || t.Is("ON") })
	if i < 0 {
		return ""
	}
	for i++; slices.ContainsFunc([]string{"IF", "NOT", "EXISTS", "ONLY"}, l.at(i).Is); {
		i++
	}
	if l.at(i + 1).Is(".") { // after its schema
		i += 2
	}
	return nameOf(l.at(i))
}

// layoutOf returns the layout of a file. It is zero unless a tape has found that file to be simple.
func (s *Server) layoutOf(f File) layout {
	key := f.key()
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.layouts[key]
}

func (s *Server) keepLayout(f File, l layout) {
	key := f.key()
	s.mu.Lock()
	defer s.mu.Unlock()
	s.layouts[key] = l
}
