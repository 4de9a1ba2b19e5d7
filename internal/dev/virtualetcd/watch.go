package virtualetcd

import _ "unsafe" // for go:linkname

// neverDone is a global channel of etcd's client that is never closed (client/v3/watch.go). Every
// watch has a goroutine that waits for it. The channel belongs to no bubble, so that goroutine
// would stop the bubble's clock.
//
//go:linkname neverDone go.etcd.io/etcd/client/v3.valCtxCh
var neverDone chan struct{}

// The client uses the channel only as a context's Done. There nil means the same, and needs no goroutine.
func init() {
	if neverDone == nil {
		panic("virtualetcd: etcd's client has no valCtxCh any more; try without this file")
	}
	neverDone = nil
}
