package script

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/suggest"
	"github.com/lockstep-sim/lockstep/base/verbs"
)

const (
	noElse = `there is no "else": write a second "if" with the opposite condition, as in ` +
		`"got = try; if got = 1 work 1s; if got = 0 stop"`
	oneCondition = `a condition is one comparison, directly before one step: "n = read stock; if n = 0 stop"`
	noArithmetic = `steps do no arithmetic: "change stock=-1" adds to a resource`
	plainOperand = `a condition does no arithmetic: compare with a plain number, or compute in the query, as in ` +
		`"n = SELECT count(*) + 2 …; if n > $limit stop"`
	noLoops = `steps have no loops: repeat the steps, or write "acquire", which waits for the lock`
	noSleep = `write "after 1s STEP" to delay a step, or "work 1s"`
)

// foreignVerb returns the way that works in a scenario for a word from a programming language, or "".
func foreignVerb(word string) string {
	switch strings.ToLower(word) {
	case "else", "elif", "elseif":
		return noElse
	case "if", "unless", "then", "and", "or", "&&", "||", "{":
		return oneCondition
	case "defer", "finally":
		return `write "release" as the last step: it also runs after "stop"`
	case "return", "break", "continue":
		return `write "stop"`
	case "for", "while", "loop", "repeat", "retry":
		return noLoops
	case "sleep", "wait":
		return noSleep
	case "lock":
		return `write "acquire" or "try"`
	case "unlock":
		return `write "release"`
	case "check":
		return `to ask whether the lock is still held, write "held = renew; if held = 0 stop"`
	case "/*":
		return `begin the comment with "--", or move it into the statement`
	case "pause":
		return `a pause is a fault, such as "fault pause A at 1s for 5s"`
	}
	return ""
}

// hasCapitals reports whether a word would begin a step if it had no capitals.
func hasCapitals(word string) bool {
	lower := strings.ToLower(word)
	return lower != word && (verbs.Of(lower) != verbs.Unknown || lower == "at" || lower == "after" || lower == "if")
}

// explainCapitals returns the message for a word that [hasCapitals].
func (p *parser) explainCapitals(word string) string {
	msg := fmt.Sprintf("unknown verb %q: write %q, without capitals", word, strings.ToLower(word))
	if v := verbs.Of(strings.ToUpper(word)); v.Has(verbs.SQL) && p.hasMetSQL() {
		msg += fmt.Sprintf(", or %s %s for SQL", v.Name, v.Second)
	}
	return msg
}

// wrongQuotes are the marks that people put around a text in place of straight single quotes.
const wrongQuotes = "\"`‘’“”„‚«「『"

// misplacedWord explains a word that follows a verb but is none of its flags, or returns "".
func misplacedWord(v *verbs.Verb, word string) string {
	hint := foreignVerb(word)
	switch {
	case hint == noElse, hint == oneCondition:
		return hint
	case v.Label && suggest.DidYouMean(word, v.Flags) == "" && verbs.Of(word) == verbs.Unknown:
		return fmt.Sprintf("known: %s, and a name in double quotes", strings.Join(v.Flags, ", "))
	}
	return ""
}

const serverFaults = `faults include "pause %[1]s at T for D" and, on most stores, "kill %[1]s at T"`

// misplaced explains a name that exists but does not fit where it is used, or returns "".
func (p *parser) misplaced(u use, known []string) string {
	name, nodes := u.name.Text, p.roster.nodes
	switch lower := strings.ToLower(name); {
	case u.kind == useClient && p.roster.hasNode(lower):
		return fmt.Sprintf("%s is a server, not a client: its "+serverFaults, lower)
	case u.kind == useClient && hasWord(p.scn.Stores, lower) && len(nodes) > 0:
		servers := fmt.Sprintf("%s is a store, not a client: its servers are %s, and their ", lower, strings.Join(nodes, ", "))
		return servers + fmt.Sprintf(serverFaults, nodes[0])
	case u.kind == useStore && slices.Contains(p.roster.clients, name):
		return fmt.Sprintf(`%s is a client, not a server: its faults include "crash %[1]s at T" and "pause %[1]s at T for D"`, name)
	case u.kind == useCommand && name == "SHOW":
		return `a SHOW counts as a SELECT: write "SELECT", and count both`
	case u.kind == useCommand && isForeignCommand(name) && suggest.DidYouMean(name, known) == "":
		return fmt.Sprintf(`unknown command %q: no built-in lock sends it; a lock of your own needs "kind=own"`, name)
	case u.kind == useCommand && (slices.Contains(names(Verbs()), name) || suggest.DidYouMean(name, known) == ""):
		list := strings.Join(slices.Compact(slices.Sorted(slices.Values(known))), ", ")
		return fmt.Sprintf("unknown command %q: name a request that the client sends: %s", name, list)
	case u.kind == useLock && strings.Contains(name, "$"):
		return fmt.Sprintf(`unknown lock %q: a key takes only $i, the number of a group's member, as in "client W[3]: try on=job:$i"`, name)
	case u.kind == useLock && joinedKey(name, known) != "":
		return fmt.Sprintf(`unknown lock %q: the lock line has the single key %q, because only a space separates keys`, name, joinedKey(name, known))
	}
	return ""
}

// joinedKey returns the key in which punctuation joins name to something else, as in "a,b", or "".
func joinedKey(name string, keys []string) string {
	for _, key := range keys {
		parts := strings.FieldsFunc(key, func(r rune) bool { return strings.ContainsRune(listMarks, r) })
		if slices.Contains(parts, name) {
			return key
		}
	}
	return ""
}
