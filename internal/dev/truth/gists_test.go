package truth

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	"github.com/lockstep-sim/lockstep/internal/model/sentence"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// quoting returns a wording that holds if "REQUEST → REPLY" matches proof. In proof, <1> and <2>
// stand for the groups of the label, and <0> for the client.
func quoting(label, proof string) wording {
	return saying(label, func(c claim, parts []string) bool { return c.proves(proof, parts...) })
}

var proofs sync.Map // compiled patterns, by their source

func (c claim) proves(proof string, parts ...string) bool {
	e := c.exec()
	return patternOf(proof, e.Peer, parts).MatchString(e.Text + " → " + e.Reply)
}

func patternOf(proof, client string, parts []string) *regexp.Regexp {
	for i, part := range append([]string{client}, parts...) {
		proof = strings.ReplaceAll(proof, fmt.Sprintf("<%d>", i), regexp.QuoteMeta(part))
	}
	pattern, known := proofs.Load(proof)
	if !known {
		pattern, _ = proofs.LoadOrStore(proof, regexp.MustCompile(proof))
	}
	return pattern.(*regexp.Regexp)
}

// The requests that take and that release a lock.
const (
	taking = `^(SET .* (?i:NX)|SETNX|\w*acquire|rw_write|ACQUIRE|CREATE .* ephemeral|TXN .*: (LOCK|PUT [^"])|INSERT|` +
		`UPDATE \w+ SET owner = '[^']|SELECT (GET_LOCK|pg_\w*_lock))`
	releasing = `^(\w*release|free|RELEASE|TXN .* PUT ""|UPDATE \w+ SET owner = ''|SELECT (RELEASE_LOCK|pg_\w*_unlock))`
)

// questions lists the words for what a request asks.
var questions = []wording{
	quoting(`lock`, taking),
	quoting(`lock by own clock`, `PUT \S+ until |_ms < -?\d|, -?[\d.]+m?s \+ `),
	saying(`lock as instance WHO`, func(c claim, p []string) bool {
		return p[0] == strings.TrimRight(c.exec().Peer, "0123456789") && c.proves(`^(UPDATE|INSERT INTO) records`)
	}),
	quoting(`lock NOWAIT`, `NOWAIT →`),
	quoting(`lock row`, `FOR UPDATE →`),
	quoting(`SKIP LOCKED`, `SKIP LOCKED →`),
	saying(`take if expiry < TIME`, func(c claim, p []string) bool {
		m := sentTime.FindStringSubmatch(c.exec().Text)
		return m != nil && about(p[0], int64(nanoseconds(m[1]))) || c.proves(`= IF\(…\)`)
	}),
	quoting(`(P?EXPIRE) (\d+)`, `^<1> \S+ <2> `),
	quoting(`joins(?: the queue)?`, `^CREATE .* sequential|PUT .*with lease`),
	quoting(`asks to (read|write)`, `/<1>- | <1> |^rw_<1>`),
	quoting(`sets the expiry`, `SET expires_ms`),
	quoting(`renews?`, `renew|SET expires_ms|has version \d+: PUT <0>#`),
	quoting(`renews lease`, `^KEEPALIVE`),
	quoting(`renews session`, `^(RENEW|SYNC)`),
	quoting(`opens a (lease|session)`, `^(GRANT|CREATE) <1>`),
	quoting(`ends its lease`, `^REVOKE`),
	quoting(`ends its session`, `^DESTROY`),
	quoting(`unlock`, releasing),
	quoting(`unlock as WHO`, `release\.lua .*<1> `),
	quoting(`leaves the queue`, `^fair_(leave|release)`),
	quoting(`delete|deletes the key`, `^(DEL|UNLINK|DELETE) |: DELETE`),
	quoting(`deletes the node`, `^DELETE \S+/`),
	quoting(`deletes parent`, `^DELETE [^/ ]+ →`),
	quoting(`delete by name`, `^DELETE FROM \w+ WHERE name = '[^']*' →`),
	quoting(`deletes the row`, `^DELETE FROM`),

	quoting(`awaits replicas`, `^WAIT`),
	quoting(`listens`, `^(P?SUBSCRIBE|B[LR]POP)`),
	quoting(`asks to be woken`, `^wait\.lua`),
	quoting(`wait for index > (\d+)`, ` after <1>(,| →)`),
	quoting(`watch from rev (\d+)`, `^WATCH \S+ from <1> →`),
	quoting(`watch from now`, `^WATCH \S+ →`),
	quoting(`sets a watch`, ` watch →|^WATCH`),

	quoting(`reads(?: the (?:lock|key|node))?`, `^(READ|GET|SELECT|CHECK|EXISTS|P?TTL|inspect|latch_look)|: GET`),
	quoting(`reads counter`, `^GET \S+:token`),
	quoting(`counts`, `^SELECT COUNT`),
	quoting(`checks token (\d+)`, `^CHECK \S+ token <1> →`),
	quoting(`who is ahead\?`, `NEWEST .* up to`),
	quoting(`who is in line\?`, `^(LIST|NEWEST)`),
	quoting(`idle rows\?`, `^SELECT .*(WHERE .*_ms < now|idle)`),
	quoting(`saves top token`, `^INSERT INTO \w+_floor`),
	quoting(`reads last token`, `^READ \S+ last → .* token`),
	quoting(`reads (\S+)`, `^SELECT .* WHERE \w+ = '<1>'`),
	quoting(`lock (\S+)`, ` = '<1>' FOR UPDATE →`),
	saying(`reads WHO's node`, func(c claim, p []string) bool {
		return c.proves(`^GET `) && keyOwner(c.after(c.e), strings.TrimPrefix(c.exec().Text, "GET ")) == p[0]
	}),

	quoting(`counter \+ 1`, `^INCR`),
	quoting(`counter − 1`, `^DECR`),
	quoting(`(\S+) \+ (\d+)`, `^ADD <1> \+<2> |\+ <2> WHERE .*'<1>'|^UPDATE <1> .* \+ <2> `),
	quoting(`(\S+) − (\d+)`, `^ADD <1> -<2> |(- ?<2>|SET …) WHERE .*'<1>'|^UPDATE <1> .*(- ?|>= )<2> `),
	quoting(`(?:writes? )?(\S+)`, `^WRITE (\S+ = )?<1> |PUT \S+ <1> →| SET (\w+ = '?<1>[', ]|<1> = true)`),
	quoting(`(\S+), token (\d+)`, `^WRITE \S+ = <1> token <2> `),
	quoting(`create (\S+)`, `^WRITE <1> = .* if absent`),
	quoting(`(INSERT|UPDATE) (\w+)`, `^<1> (INTO )?<2> `),
	quoting(`hold if free`, `SET holder = '<0>'.* until_ms < now`),
}

// clauses lists the words that may follow a question.
var clauses = []wording{
	quoting(` if absent`, `if no |if absent|DO NOTHING`),
	quoting(` if mine`, `if \S+@\d+:|CHECK-SESSION|\.lua .* <0>[# ]| AND \w+ = '<0>[#']`),
	quoting(` if held for WHO`, ` AND holder = '<1>'`),
	word(`, scans all`, func(c claim) bool {
		return slices.ContainsFunc(c.after(c.e).SessionsOf(c.e.Actor), func(s trace.SessionChange) bool {
			return s.Actor == c.e.Peer && slices.Contains(s.Holds, "all gaps")
		})
	}),
	quoting(` if v(\d+)`, `version (= )?<1>\b|@<1>:`),
	quoting(` if expired`, `_ms < |= IF\(…\)`),
	saying(` if > (-?\d+)`, func(c claim, p []string) bool {
		n, _ := strconv.Atoi(p[0])
		return c.proves(`>= <1> →`, strconv.Itoa(n+1))
	}),
	quoting(`, session (\d+)`, `\(session <1>\)$`),
	quoting(`, WHO's session`, ` by <1>-s`),
	saying(`, WHO's lease`, func(c claim, p []string) bool {
		return slices.ContainsFunc(c.events[:c.e.Step], func(e *trace.Event) bool {
			return e.Actor == p[0] && command(e) == "GRANT" && c.proves(`with lease <1>\b`, strings.Fields(e.Text)[2])
		})
	}),
}

// answers lists the words for the result of a request.
var answers = []wording{
	quoting(`refused|not mine|not the owner`,
		`→ (\(nil\)|0$|-\d|\[0 |\[-|false|refused|'held'|'shared'|'read|node (exists|has)|0 rows|no row|<nil>)|ON DUPLICATE KEY`),
	quoting(`rejected`, `→ rejected`),
	quoting(`exists`, `(?i)→ .*(exists|duplicate|unique)|if no .* → refused`),
	quoting(`(deadlock|timeout|aborted)`, `(?i)→ error.*<1>`),
	quoting(`locked`, `NOWAIT → error`),
	quoting(`error|fails`, `→ (error|[A-Z]{3,} |\d{3}: |.*(not found|expired))|^WAIT [1-9].* → 0$`),
	quoting(`nothing|no such (?:key|node|row)`, `→ (\(nil\)|0$|\[0 |none|no such node)|DELETE → done`),
	quoting(`no such lease`, `→ lease not found`),
	quoting(`no such session`, `→ no such session|^DESTROY`),
	quoting(`(\S+)`, `→ value <1>, version`),
	word(`row unchanged`, func(c claim) bool { return c.proves(`^COMMIT`) && len(c.exec().Changes) == 0 }),
	word(`made first`, func(c claim) bool {
		w := c.after(c.e)
		return slices.Contains(owners(w), keyOwner(w, strings.TrimPrefix(c.exec().Text, "GET ")))
	}),
	word(`mine is lowest`, func(c claim) bool {
		var lowest string // the negative numbers have the same length
		for _, k := range c.after(c.e).KeysOf(c.exec().Actor) {
			if strings.Contains(k.Key, "--") {
				lowest = max(lowest, k.Key)
			}
		}
		return keyOwner(c.after(c.e), lowest) == c.exec().Peer
	}),
	quoting(`no replicas`, `→ NOREPLICAS`),
	quoting(`granted`, `→ (true|done|'granted'|1\b)`),
	quoting(`WHO's key`, `→ refused, <1>#`),
	quoting(`owner WHO`, `→ owner '<1>'`),
	word(`own key gone`, func(c claim) bool {
		_, revision, _ := strings.Cut(c.exec().Text, " up to ")
		put := func(e *trace.Event) bool {
			return e.Peer == c.exec().Peer && strings.HasPrefix(e.Reply+",", "done at "+revision+",")
		}
		return slices.ContainsFunc(c.events, put) && !c.proves(`@<1>\b`, revision)
	}),
	quoting(`0 rows|no row`, `→ (0 rows|no row)$`),
	quoting(`1 row`, `→ 1 row$|^SELECT .* → \w+ ['\d]`),
	quoting(`(\d+) (?:rows|in line)`, `→ <1> rows|<1> in all$`),
	quoting(`index (\d+)`, `→ .*(@|at )<1>\b`),
	quoting(`(?:(\S+), )?v(\d+)`, `→ .*<1>, version <2>$`),
	quoting(`(\S+)`, `→ (.* )?'?<1>'?$|→ \S+: <1> token`),
	quoting(`behind WHO`, `→ done at \d+, \S+, <1>#`),
	quoting(`nobody`, `→ (none|ok|no such node|<0>#\d+@\d+)$`),
	word(`nobody`, claim.findsOnlyOwnKey),
	saying(`WHO`, func(c claim, p []string) bool {
		return !c.findsOnlyOwnKey() && c.proves(`NEWEST .* → (done at \d+, )?(\S+#\S+, )?<1>#`, p...)
	}),
	saying(`(.+)`, func(c claim, p []string) bool { return !c.findsOnlyOwnKey() && c.lists(strings.Split(p[0], ", ")) }),
	word(`queued`, func(c claim) bool {
		e := c.exec()
		return holdsOn(c.after(e), e.Actor, e.Peer) == holdsOn(c.before(e), e.Actor, e.Peer) &&
			c.proves(`^fair_acquire|sequential|with lease`)
	}),
	saying(`mine|WHO has it`, func(c claim, p []string) bool {
		e := c.exec()
		return holdsOn(c.after(e), e.Actor, cmp.Or(p[0], e.Peer)) > 0
	}),
}

// findsOnlyOwnKey reports whether a look at the queue up to a revision finds just the key of that revision,
// whoever has made it.
func (c claim) findsOnlyOwnKey() bool {
	_, revision, _ := strings.Cut(c.exec().Text, " up to ")
	return revision != "" && c.proves(`→ \S+@<1>$`, revision)
}

// lists reports whether the reply lists entries of exactly these clients, in order.
func (c claim) lists(clients []string) bool {
	e := c.exec()
	entries := strings.Split(e.Reply, ", ")
	return slices.EqualFunc(entries, clients, func(entry, client string) bool {
		if command(e) != "LIST" {
			return strings.HasPrefix(entry, client+"#")
		}
		return entry == fmt.Sprintf("… %d in all", len(clients)) ||
			slices.ContainsFunc(c.after(e).KeysOf(e.Actor), func(k trace.KeyChange) bool {
				return k.Session == client && strings.Contains(k.Key, "/"+entry)
			})
	})
}

// asks reports whether a label says what the sign's request asks.
func (c claim) asks(label string) bool {
	for _, start := range []string{" if ", ", "} {
		if i := strings.Index(label, start); i > 0 && c.fits(clauses, label[i:]) && c.asks(label[:i]) {
			return true
		}
	}
	return c.namesCommand(label) || c.fits(questions, label)
}

// wrongGists checks the words for every request, because a user's mark can put any of them in a picture.
func (v *evidence) wrongGists(r Run) (found []string) {
	for _, e := range v.events {
		if e.Kind != trace.KindExec {
			continue
		}
		c := claim{evidence: v, e: e}
		asks, gets := sentence.Gist(r.Timeline, e.Step)
		if !c.asks(asks.En) || !gets.IsZero() && !c.fits(answers, gets.En) || strings.Contains(asks.Zh+gets.Zh, "%!") {
			found = append(found, fmt.Sprintf("the gist %q is untrue; %s", asks.En+" → "+gets.En, describe(e)))
		}
	}
	return found
}
