// Package hint has the context keys with which the engine asks zkconn.Client for more than zkconn.Conn
// offers. Unlike a method, a context passes through a wrapper. Other implementations ignore them.
package hint

// OnSend is the key of a func() that must not block. Create calls it once the create is ahead of
// all further requests.
type OnSend struct{}

// IfEmpty is the key that makes Delete work like Prune.
type IfEmpty struct{}
