// Package antipattern is wrong on purpose: its etcd locks, with one mistake each, are for lessons
// and tests. Apart from the mistake they are sound: the key is bound to a renewed lease, and a
// failed call leaves nothing behind. Do not import or copy them.
package antipattern
