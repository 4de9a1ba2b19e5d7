// Package antipattern contains etcd locks that are WRONG, each in one respect, for
// lessons, scenarios and tests. Apart from the mistake they are sound: the key is bound to
// a renewed lease, and a failed call leaves nothing behind. Do not import or copy them.
package antipattern
