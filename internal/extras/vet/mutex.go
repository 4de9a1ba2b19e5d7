package vet

import (
	"go/ast"
	"go/types"
	"maps"
	"slices"
	"strings"
)

// held is the set of locked mutexes, by their expression in the source.
type held map[string]bool

// mutexes checks rule 3 in every function of the file. A function literal is
// checked separately, because it runs at another time.
func (c *checker) mutexes() {
	ast.Inspect(c.syntax, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.FuncDecl:
			if n.Body != nil {
				c.block(n.Body.List, held{})
			}
		case *ast.FuncLit:
			c.block(n.Body.List, held{})
		}
		return true
	})
}

// block follows the statements in order and returns the mutexes held after them,
// and whether control reaches their end.
func (c *checker) block(stmts []ast.Stmt, h held) (after held, continues bool) {
	for _, s := range stmts {
		h, continues = c.stmt(s, h)
		if !continues {
			return h, false
		}
	}
	return h, true
}

func (c *checker) stmt(s ast.Stmt, h held) (after held, continues bool) {
	switch s := s.(type) {
	case *ast.ExprStmt:
		return c.exprStmt(s, h), true
	case *ast.DeferStmt: // a deferred Unlock leaves the mutex locked to the end
		c.args(s.Call, h)
		return h, true
	case *ast.BlockStmt:
		return c.block(s.List, h)
	case *ast.LabeledStmt:
		return c.stmt(s.Stmt, h)
	case *ast.IfStmt:
		c.calls(h, s.Init, s.Cond)
		return c.branches(h, s.Body.List, []ast.Stmt{s.Else}) // a nil statement does nothing
	case *ast.ForStmt:
		c.calls(h, s.Init, s.Cond, s.Post)
		return c.branches(h, s.Body.List, noBranch)
	case *ast.RangeStmt:
		c.calls(h, s.X)
		return c.branches(h, s.Body.List, noBranch)
	case *ast.SwitchStmt:
		c.calls(h, s.Init, s.Tag)
		return c.branches(h, clausesOf(s.Body)...)
	case *ast.TypeSwitchStmt:
		c.calls(h, s.Init, s.Assign)
		return c.branches(h, clausesOf(s.Body)...)
	case *ast.SelectStmt:
		return c.branches(h, clausesOf(s.Body)...)
	case *ast.GoStmt: // runs elsewhere, and breaks another rule
		return h, true
	case *ast.ReturnStmt, *ast.BranchStmt:
		c.calls(h, s)
		return h, false
	default:
		c.calls(h, s)
		return h, true
	}
}

// exprStmt applies a call of Lock or Unlock.
func (c *checker) exprStmt(s *ast.ExprStmt, h held) held {
	c.calls(h, s)
	call, ok := s.X.(*ast.CallExpr)
	if !ok || len(call.Args) > 0 {
		return h
	}
	method, ok := call.Fun.(*ast.SelectorExpr)
	if !ok {
		return h
	}
	mutex := types.ExprString(method.X)
	h = maps.Clone(h)
	switch method.Sel.Name {
	case "Lock", "RLock":
		h[mutex] = true
	case "Unlock", "RUnlock":
		delete(h, mutex)
	}
	return h
}

// noBranch is the path that skips a conditional body.
var noBranch []ast.Stmt

// branches follows alternatives. A mutex counts as locked afterwards if any branch
// that falls through leaves it locked.
func (c *checker) branches(h held, bodies ...[]ast.Stmt) (after held, continues bool) {
	after = held{}
	for _, body := range bodies {
		if out, on := c.block(body, h); on {
			maps.Copy(after, out)
			continues = true
		}
	}
	return after, continues
}

// clausesOf returns the alternatives of a switch or select. A switch without a
// default can take none of them; a select then waits.
func clausesOf(body *ast.BlockStmt) (bodies [][]ast.Stmt) {
	all := false
	for _, clause := range body.List {
		switch clause := clause.(type) {
		case *ast.CaseClause:
			bodies = append(bodies, clause.Body)
			all = all || clause.List == nil
		case *ast.CommClause:
			bodies = append(bodies, clause.Body)
			all = true
		}
	}
	if !all {
		bodies = append(bodies, noBranch)
	}
	return bodies
}

// calls reports backend calls anywhere in the nodes, of which some may be nil.
func (c *checker) calls(h held, nodes ...ast.Node) {
	for _, n := range nodes {
		if n == nil || len(h) == 0 {
			continue
		}
		ast.Inspect(n, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.FuncLit:
				return false
			case *ast.CallExpr:
				c.args(n, h)
			}
			return true
		})
	}
}

// args reports a call that is given a context, except to package context, whose
// functions do not wait.
func (c *checker) args(call *ast.CallExpr, h held) {
	if len(h) > 0 && !c.isContextCall(call) && slices.ContainsFunc(call.Args, c.isContext) {
		what := "call of " + types.ExprString(call.Fun) + " under a mutex"
		c.report(call.Pos(), what, whyMutex, "unlock first, or copy what the call needs")
	}
}

// isContext recognises names that end in ctx or Ctx, and calls into package context.
func (c *checker) isContext(arg ast.Expr) bool {
	switch arg := arg.(type) {
	case *ast.Ident, *ast.SelectorExpr:
		name := types.ExprString(arg)
		return strings.HasSuffix(name, "ctx") || strings.HasSuffix(name, "Ctx")
	case *ast.CallExpr:
		return c.isContextCall(arg)
	}
	return false
}

func (c *checker) isContextCall(call *ast.CallExpr) bool {
	f, ok := call.Fun.(*ast.SelectorExpr)
	return ok && c.imports[types.ExprString(f.X)] == "context"
}
