// Package search looks for short stories of faults that break a lock. It knows what each
// kind of lock offers and which reference it imitates, but nothing of its defects.
//
// [Search] has three stages:
//
//   - Explore. The lock's capabilities (capabilities.go) select the workloads (catalogue.go). A
//     [Searcher] tries faults in them, and lists the symptoms of each run (symptom.go).
//   - Judge. The first rule that fits a symptom gives its verdict (rules.go).
//   - Report. Each finding gets a name (name.go), and is shrunk and replayed (reporter.go).
//
// The player's search uses a [Searcher] and a [Shrinker] with a judge of its own.
package search
