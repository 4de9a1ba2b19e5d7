// Package onsend lets the engine send a request right behind a create, without a method of zkconn.Conn.
package onsend

// Key is the context key of a func() that must not block. zkconn.Client.Create calls it once
// the create is ahead of all further requests. Other implementations of zkconn.Conn never do.
type Key struct{}
