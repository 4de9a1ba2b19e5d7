package lock

import "io"

// wrap returns outer with those of io.Closer, [Inspector] and [Releaser] that inner
// implements, so that a type assertion on either gives the same answer.
func wrap(outer, inner Locker) Locker {
	c, closes := inner.(io.Closer)
	i, inspects := inner.(Inspector)
	r, releases := inner.(Releaser)
	switch {
	case closes && inspects && releases:
		return struct {
			Locker
			io.Closer
			Inspector
			Releaser
		}{outer, c, i, r}
	case closes && inspects:
		return struct {
			Locker
			io.Closer
			Inspector
		}{outer, c, i}
	case closes && releases:
		return struct {
			Locker
			io.Closer
			Releaser
		}{outer, c, r}
	case inspects && releases:
		return struct {
			Locker
			Inspector
			Releaser
		}{outer, i, r}
	case closes:
		return struct {
			Locker
			io.Closer
		}{outer, c}
	case inspects:
		return struct {
			Locker
			Inspector
		}{outer, i}
	case releases:
		return struct {
			Locker
			Releaser
		}{outer, r}
	}
	return outer
}
