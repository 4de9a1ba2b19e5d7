// Package homegrown has locks written the way an importer would write them, to test
// the search on code that it was not tuned for. Each store has one correct lock with
// random owner ids and its own keys, scripts and lease; a [Mistake] makes it wrong.
package homegrown

// Mistake switches on one defect. The zero value gives the correct lock.
type Mistake string

// The mistakes. Do not adapt them to the search: they measure it.
const (
	DeadlineFromReply   Mistake = "deadline-from-reply"   // the lease counts from the reply, not the request
	ErrorMeansGranted   Mistake = "error-means-granted"   // only a nil reply counts as a refusal
	RenewalInSeconds    Mistake = "renewal-in-seconds"    // EXPIRE gets milliseconds
	OwnerFromClock      Mistake = "owner-from-clock"      // the owner id is a timestamp
	CleanUpDeletes      Mistake = "clean-up-deletes"      // a failed attempt deletes the key, whoever owns it
	SelectThenWrite     Mistake = "select-then-write"     // the check and the write are two statements
	TakeOverKeepsExpiry Mistake = "takeover-keeps-expiry" // taking an expired row changes only its owner
	RenewalUnchecked    Mistake = "renewal-unchecked"     // a renewal that changes no row succeeds
	SessionWithoutTTL   Mistake = "session-without-ttl"   // the session outlives its process
	FailureExtends      Mistake = "failure-extends"       // a failed renewal moves the deadline too
	SortsWholeNames     Mistake = "sorts-whole-names"     // the queue is sorted by owner id
	QuitterStays        Mistake = "quitter-stays"         // a waiter that gives up leaves its node
	LeaseAttachedLater  Mistake = "lease-attached-later"  // a second request binds the key to its lease
	StaleLease          Mistake = "stale-lease"           // the lease ages while its client waits
	EndlessRenewal      Mistake = "endless-renewal"       // a renewal waits for its reply without a time limit
)

// Mistakes lists the mistakes that each store's lock can make.
var Mistakes = map[string][]Mistake{
	"redis":     {DeadlineFromReply, ErrorMeansGranted, RenewalInSeconds, OwnerFromClock, CleanUpDeletes, EndlessRenewal},
	"sqlite":    {SelectThenWrite, TakeOverKeepsExpiry, RenewalUnchecked},
	"consul":    {SessionWithoutTTL, FailureExtends},
	"zookeeper": {SortsWholeNames, QuitterStays},
	"etcd":      {LeaseAttachedLater, StaleLease},
}
