// Package sqlfencing keeps data in an SQL database correct even if its lock fails.
// [Resource] and [Fence] refuse writes with a stale token, [Idempotency] runs a request
// once, and [InsertOnce] relies on a unique index.
//
// Each decides in one statement or one transaction. With them, a lock only saves work and
// conflicts; correctness does not depend on it.
package sqlfencing
