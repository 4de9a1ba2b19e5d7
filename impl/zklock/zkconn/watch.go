package zkconn

import (
	"maps"
	"slices"
	"sync"

	"github.com/go-zookeeper/zk"
)

// watchKind distinguishes a watch on a node from one on its children.
type watchKind int

const (
	dataWatch watchKind = iota
	childWatch
)

type watchKey struct {
	kind watchKind
	path string
}

// watches dispatches the client's events to their waiters. go-zookeeper also has a channel
// for each watch, which nobody reads.
type watches struct {
	mu   sync.Mutex
	keys map[watchKey]*watched
}

// watched is a node with its waiters, until its next event.
type watched struct {
	// set means that the server has a watch that has not fired. A second watch would
	// leak a channel in go-zookeeper until the node is deleted.
	set     bool
	fired   bool
	waiters map[*func()]struct{}
}

func newWatches() *watches { return &watches{keys: make(map[watchKey]*watched)} }

// join adds a waiter before the request is made, so that no event after it is
// missed. It reports whether the server has a watch already.
func (w *watches) join(k watchKey, notify func()) (entry *watched, set bool, leave func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	entry = w.keys[k]
	if entry == nil {
		entry = &watched{waiters: make(map[*func()]struct{})}
		w.keys[k] = entry
	}
	entry.waiters[&notify] = struct{}{}
	return entry, entry.set, func() { w.leave(k, entry, &notify) }
}

func (w *watches) leave(k watchKey, entry *watched, waiter *func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	delete(entry.waiters, waiter)
	if w.keys[k] == entry && !entry.set && len(entry.waiters) == 0 {
		delete(w.keys, k)
	}
}

// confirm records that the server has a watch, even if its waiter has left. After an event
// it records nothing, because that event may have used up the watch.
func (w *watches) confirm(k watchKey, entry *watched) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if entry.fired {
		return
	}
	if w.keys[k] == nil {
		w.keys[k] = entry
	}
	w.keys[k].set = true
}

// event is called by the client for every event, in order with the answers.
func (w *watches) event(e zk.Event) {
	switch e.Type {
	case zk.EventNodeDataChanged:
		w.fire(watchKey{dataWatch, e.Path})
	case zk.EventNodeChildrenChanged:
		w.fire(watchKey{childWatch, e.Path})
	case zk.EventNodeDeleted, zk.EventNotWatching:
		w.fire(watchKey{dataWatch, e.Path})
		w.fire(watchKey{childWatch, e.Path})
	}
}

func (w *watches) fire(k watchKey) {
	w.mu.Lock()
	entry := w.keys[k]
	delete(w.keys, k)
	var waiters []*func()
	if entry != nil {
		entry.fired = true
		waiters = slices.Collect(maps.Keys(entry.waiters))
	}
	w.mu.Unlock()
	for _, f := range waiters {
		(*f)()
	}
}
