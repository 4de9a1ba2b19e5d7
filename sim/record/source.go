package record

import (
	"runtime"
	"slices"
	"strings"
	"sync"

	"github.com/lockstep-sim/lockstep/base/frames"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// OmitSource stops the recorder from walking the stack for the source position of events.
func (r *Recorder) OmitSource() { r.noSource = true }

// caller returns the innermost frame of lock code. If the testbed called an SQL helper
// directly, it returns the helper.
func caller() (helper trace.Source) {
	var pcs [48]uintptr
	for _, pc := range pcs[:runtime.Callers(3, pcs[:])] {
		switch s, found := siteAt(pc), helper.File != ""; {
		case s.role == lockCode:
			return s.source
		case s.role == sqlHelper && !found:
			helper = s.source
		case s.role == stage && found:
			return helper
		}
	}
	return helper
}

// role says how caller treats a stack frame.
type role int

const (
	skipped role = iota
	lockCode
	sqlHelper
	stage
)

// site is one call in the program.
type site struct {
	source trace.Source
	role   role
}

// sites caches a *site for each program counter, because resolving one is slow.
var sites sync.Map

func siteAt(pc uintptr) *site {
	if s, ok := sites.Load(pc); ok {
		return s.(*site)
	}
	f, _ := runtime.CallersFrames([]uintptr{pc}).Next()
	s := &site{trace.Source{File: file(f), Line: f.Line}, roleOf(f)}
	sites.Store(pc, s)
	return s
}

// The parts of impl/ that only pass a request on, so that their caller's line says more.
// TestPlumbing_namesExist fails for an entry that matches nothing.
var (
	// plumbing lists prefixes of function names.
	plumbing = []string{
		"clock.", "embedded/", "caslock.Etcd.",
		"consullock/internal/engine.API.txn",
		"etcdlock.caller.", "etcdlock/antipattern.base.ask", "etcdlock/antipattern.base.txn",
		"internal/sqlengine.Retry", "internal/sqlengine.sendToTable", "internal/sqlengine.(*Engine).Do",
		"internal/sqlengine.OnPrimary", "internal/sqlengine.Pool.",
		"internal/sqlengine.queryDriver", "internal/sqlengine.queryConn",
		"redislock/internal/engine.Conn.",
		"sessionlock.(*session).",
		"sqllock/internal/table.Protocol.changed",
	}
	// plumbingClosures lists functions that return such a closure. They match anywhere in
	// a name, because inlining adds a prefix.
	plumbingClosures = []string{"Protocol.Exec"}
	sqlHelperFiles   = []string{"impl/rowlock/tx.go", "impl/rowlock/config.go"}
)

func roleOf(f runtime.Frame) role {
	name, inImpl := strings.CutPrefix(f.Function, frames.Module+"impl/")
	switch {
	case strings.HasPrefix(f.Function, frames.Module+"sim/internal/testbed"):
		return stage
	case strings.HasPrefix(file(f), "impl/plain/"): // a twin's line directive names its original
		return lockCode
	case !inImpl:
		return skipped
	case slices.Contains(sqlHelperFiles, file(f)):
		return sqlHelper
	case slices.ContainsFunc(plumbing, func(p string) bool { return strings.HasPrefix(name, p) }),
		slices.ContainsFunc(plumbingClosures, func(p string) bool { return strings.Contains(name, p+".func") }):
		return skipped
	}
	return lockCode
}

// file returns the path of a frame's file within the module. The function's name cannot
// give it, because inlining changes names.
func file(f runtime.Frame) string {
	if i := strings.LastIndex(f.File, "/impl/"); i >= 0 {
		return f.File[i+1:]
	}
	return ""
}
