// Package sqlfencing makes data in an SQL database right even when the lock
// that guards it is not: [Resource] and [Fence] refuse what comes with a stale
// token, [Idempotency] carries a request out once, and [InsertOnce] leaves it to
// a unique index that something exists only once.
//
// Each of them decides in one statement of the database, or in one transaction.
// None needs the lock to be right; with them a lock saves work and collisions,
// and no more depends on it.
package sqlfencing
