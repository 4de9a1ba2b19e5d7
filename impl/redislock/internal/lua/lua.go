// Package lua embeds the scripts of the locks on Redis. Each file documents its keys,
// arguments and replies.
//
// While a cluster slot moves, the old node aborts a script that touches a key which it has
// just emptied (getNodeByQuery in cluster.c), and the engine runs that script again. So
// after it has removed a live hold or waiter, a script reads that key only with pcall.
package lua

import (
	"crypto/sha1"
	"embed"
	"encoding/hex"
	"slices"
)

// Script mirrors redislock.Script, which documents the fields. It is immutable.
type Script struct{ Name, SHA, Source string }

// New returns a script with its digest.
func New(name, source string) *Script {
	sum := sha1.Sum([]byte(source))
	return &Script{Name: name, SHA: hex.EncodeToString(sum[:]), Source: source}
}

//go:embed *.lua
var files embed.FS

var all []*Script

// The scripts, in the order of their names.
var (
	Acquire          = loadGrant("acquire.lua")
	FairAcquire      = loadGrant("fair_acquire.lua")
	FairLeave        = load("fair_leave.lua")
	FairRelease      = load("fair_release.lua")
	Free             = load("free.lua")
	HoldRenew        = load("hold_renew.lua")
	Inspect          = load("inspect.lua")
	LatchCount       = load("latch_count.lua")
	LatchLook        = load("latch_look.lua")
	LatchSet         = load("latch_set.lua")
	Leave            = load("leave.lua", "wake.lua")
	RaiseToken       = load("raise_token.lua")
	ReentrantAcquire = loadGrant("reentrant_acquire.lua")
	ReentrantRelease = load("reentrant_release.lua", "wake.lua")
	ReentrantRenew   = load("reentrant_renew.lua")
	Release          = load("release.lua", "wake.lua")
	Renew            = load("renew.lua")
	RWAcquire        = loadGrant("rw_acquire.lua")
	RWRelease        = load("rw_release.lua", "wake.lua")
	RWWithdraw       = load("rw_withdraw.lua")
	SemaphoreAcquire = load("semaphore_acquire.lua")
	SemaphoreRelease = load("semaphore_release.lua", "wake.lua")
	Wait             = load("wait.lua")
)

// load concatenates files into one script, named after the first.
func load(names ...string) *Script { return join(names[0], names...) }

// loadGrant returns the script of a file that calls next_token.
func loadGrant(name string) *Script { return join(name, "next_token.lua", name) }

func join(name string, parts ...string) *Script {
	var source []byte
	for _, part := range parts {
		text, err := files.ReadFile(part)
		if err != nil {
			panic(err) // the files are embedded
		}
		source = append(source, text...)
	}
	s := New(name, string(source))
	all = append(all, s)
	return s
}

// All returns every script, in the order of their names.
func All() []*Script { return slices.Clone(all) }
