package state

import "slices"

// emptied reports whether n is a container that has lost its last child. A
// container that never had a child stays.
func (n *node) emptied() bool { return n.container && n.creates > 0 && len(n.children) == 0 }

func (m *Machine) emptiedContainers() (paths []string) {
	for path, n := range m.nodes {
		if n.emptied() {
			paths = append(paths, path)
		}
	}
	slices.Sort(paths)
	return paths
}

// scheduleSweep sets a timer for the next check of containers. It is called only
// when there is one to remove, so an idle machine keeps no simulation running.
func (m *Machine) scheduleSweep() {
	if m.sweeper != nil || m.suspended {
		return
	}
	every := m.opts.ContainerCheck
	m.sweeper = m.clk.AfterFunc(every-m.clk.Now().Sub(m.started)%every, m.sweep)
}

func (m *Machine) cancelSweep() {
	if m.sweeper != nil {
		m.sweeper.Stop()
		m.sweeper = nil
	}
}

// sweep removes each emptied container in a transaction of its own. A parent that
// this leaves empty waits for the next sweep.
func (m *Machine) sweep() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.cancelSweep()
	if m.suspended {
		return
	}
	for _, path := range m.emptiedContainers() {
		m.write(nil, Request{Op: OpDelete, Path: path, Version: AnyVersion})
	}
}
