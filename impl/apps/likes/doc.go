// Package likes is example code for lessons: a service that must count a person's like of a post once,
// however often it is sent and whichever instances receive it. It shows three defences that keep the
// data correct when the lock fails: a unique index, a conditional update, an idempotency key.
package likes
