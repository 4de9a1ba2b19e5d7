// Package likes is the example service: a person's like of a post must count once, however
// often it is sent and whichever instances receive it. It shows three defences that keep the
// data correct when the lock fails: a unique index, a conditional update, an idempotency key.
package likes
