// Package twins translates a plain lock into its twin: the same file, with its time, goroutines and
// waits on the simulator's clock. Its test writes all generated files, and fails if one is stale.
// "go generate ./sim/internal/twin" runs it with -update.
package twins

import (
	"errors"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"path"
	"slices"
	"strings"
)

// calls maps a call, up to its opening parenthesis, to the same part of its replacement.
var calls = map[string]string{
	"time.Now(":                  "twin.Now(ctx",
	"time.Now().UnixMilli(":      "twin.UnixMilli(ctx",
	"time.Until(":                "twin.Until(ctx, ",
	"time.After(":                "twin.After(ctx, ",
	"time.AfterFunc(":            "twin.AfterFunc(ctx, ",
	"rand.Text(":                 "twin.Text(ctx",
	"context.WithTimeout(":       "twin.WithTimeout(",
	"context.WithTimeoutCause(":  "twin.WithTimeoutCause(",
	"context.WithDeadlineCause(": "twin.WithDeadlineCause(",
}

// harmless lists the other names that a lock may use of the packages that can wait, or differ
// from run to run.
var harmless = map[string][]string{
	"time":    {"Time", "Duration", "Second", "Millisecond"},
	"context": {"Context", "Cause", "WithCancel", "WithCancelCause", "WithoutCancel"},
	"zk": {
		"ErrNoNode", "ErrNodeExists", "ErrSessionExpired",
		"FlagEphemeralSequential", "FlagPersistent", "PermAll", "WorldACL",
	},
	"rand": {}, "sync": {}, "atomic": {}, "runtime": {},
}

const twinPackage = "github.com/lockstep-sim/lockstep/sim/internal/twin"

// Translate returns the twin of a source file, for the package sim/internal/twin/locks; see [Rename] for its names.
// Every statement keeps its line, so stack frames name the original, whose path in the module is file.
// The error lists all that the simulator cannot run.
func Translate(file, source string) (string, error) {
	t := &translator{set: token.NewFileSet(), source: source}
	tree, err := parser.ParseFile(t.set, file, source, parser.SkipObjectResolution)
	if err != nil {
		return "", err
	}
	twin := fmt.Sprintf("// Code generated from %s. DO NOT EDIT.\n\npackage locks\n\nimport %q\n\n//line ../../../../%[1]s:%[3]d%[4]s\n",
		file, twinPackage, t.set.Position(tree.Name.End()).Line+1, t.rewrite(tree, tree.Name.End()))
	if strings.Contains(source, `"crypto/rand"`) {
		twin += "\nvar _ = rand.Text // keeps the import in use\n"
	}
	if !strings.Contains(twin, "twin.") {
		twin += "\nvar _ twin.Do // keeps the import in use\n"
	}
	if len(t.refused) > 0 {
		return "", errors.Join(t.refused...)
	}
	renamed, err := Rename(path.Base(path.Dir(file)), twin)
	if err == nil && strings.Count(renamed, "\n") != strings.Count(twin, "\n") {
		err = fmt.Errorf("%s: formatting would move the twin's lines", file)
	}
	return renamed, err
}

type translator struct {
	set     *token.FileSet
	source  string
	refused []error
}

// text returns a part of the source as it is.
func (t *translator) text(from, to token.Pos) string {
	return t.source[t.set.Position(from).Offset:t.set.Position(to).Offset]
}

// rewrite returns the translation of root, from a position in it to its end.
func (t *translator) rewrite(root ast.Node, from token.Pos) string {
	var out strings.Builder
	ast.Inspect(root, func(n ast.Node) bool {
		if n == nil || n.End() <= from {
			return false
		}
		if text, end := t.replacement(n); end.IsValid() {
			out.WriteString(t.text(from, n.Pos()) + text)
			from = end
		}
		return true
	})
	return out.String() + t.text(from, root.End())
}

// replacement returns the text that replaces n up to end. If n stays as it is, end is token.NoPos.
func (t *translator) replacement(n ast.Node) (text string, end token.Pos) {
	switch n := n.(type) {
	case *ast.CallExpr:
		if text, ok := calls[t.text(n.Pos(), n.Lparen+1)]; ok {
			return text, n.Lparen + 1
		}
	case *ast.GoStmt:
		return "twin.Go(ctx, " + t.rewrite(n.Call.Fun, n.Call.Pos()) + ", ", n.Call.Lparen + 1
	case *ast.SelectStmt:
		return t.selectAsSwitch(n), n.Body.Rbrace
	case *ast.ExprStmt:
		if channel := awaited(n); channel != nil {
			return "twin.Select(ctx, " + t.rewrite(channel, channel.Pos()) + ")", n.End()
		}
	case *ast.ValueSpec:
		if name := n.Names[0].Name; name == "ErrHeld" || name == "ErrLost" {
			return name + " = twin." + name, n.End()
		}
	case *ast.SelectorExpr:
		if t.text(n.Pos(), n.End()) == "zk.Conn" {
			return "twin.ZooKeeper", n.End()
		}
		if names, risky := harmless[t.text(n.Pos(), n.X.End())]; risky && !slices.Contains(names, n.Sel.Name) {
			t.refuse(n)
		}
	case *ast.UnaryExpr:
		if n.Op == token.ARROW {
			t.refuse(n)
		}
	case *ast.SendStmt:
		t.refuse(n)
	case *ast.RangeStmt:
		if n.Value == nil { // without types, it could be over a channel
			t.refuse(n)
		}
	}
	return "", token.NoPos
}

// selectAsSwitch translates a select statement up to its closing brace.
func (t *translator) selectAsSwitch(s *ast.SelectStmt) string {
	var received, channels, cases string
	from := s.Body.Lbrace
	for i, stmt := range s.Body.List {
		clause := stmt.(*ast.CommClause)
		channel := awaited(clause.Comm)
		if name, source := assigned(clause.Comm); source != nil && received == "" {
			channel, received = source, fmt.Sprintf("%s := twin.Closed(%s); ", name, source)
		}
		if channel == nil {
			t.refuse(clause)
			continue
		}
		channels += ", " + t.rewrite(channel, channel.Pos())
		cases += t.text(from, clause.Pos()) + fmt.Sprint("case ", i) + t.rewrite(clause, clause.Colon)
		from = clause.End()
	}
	return "switch " + received + "twin.Select(ctx" + channels + ") " + cases + t.text(from, s.Body.Rbrace)
}

// awaited returns c for the statement <-c, and nil for any other.
func awaited(s ast.Stmt) ast.Expr {
	if stmt, ok := s.(*ast.ExprStmt); ok {
		if receive, ok := stmt.X.(*ast.UnaryExpr); ok && receive.Op == token.ARROW {
			return receive.X
		}
	}
	return nil
}

// assigned returns x and c for the statement x := <-c. For any other, channel is nil.
func assigned(s ast.Stmt) (name, channel *ast.Ident) {
	if stmt, ok := s.(*ast.AssignStmt); ok && stmt.Tok == token.DEFINE && len(stmt.Lhs) == 1 {
		name, _ = stmt.Lhs[0].(*ast.Ident)
		channel, _ = awaited(&ast.ExprStmt{X: stmt.Rhs[0]}).(*ast.Ident)
	}
	return name, channel
}

func (t *translator) refuse(n ast.Node) {
	firstLine, _, _ := strings.Cut(t.text(n.Pos(), n.End()), "\n")
	t.refused = append(t.refused, fmt.Errorf("%s: the simulator cannot run %s", t.set.Position(n.Pos()), firstLine))
}
