// Package explain words why a run breaks a rule or keeps it, as package inspect finds it. Its texts are Markdown, in
// which a user's names, statements and values stay text.
package explain

import (
	"cmp"
	"strings"

	"github.com/lockstep-sim/lockstep/base/abridge"
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/listing"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/prose"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Cause returns a cause in a few sentences, or the zero text if it has none that is certain. It leaves out
// Halfway, Blind and Rival, which only suggest a cause.
func Cause(c inspect.Cause) i18n.Text {
	text := sentences(overlap(c.Overlap), lock(c))
	if c.Stale == nil {
		return text
	}
	return sentences(text, stale(c.Stale))
}

// sentences joins two texts, of which either may be zero.
func sentences(first, second i18n.Text) i18n.Text { return i18n.Join(i18n.New(" ", ""), first, second) }

var mistakes = map[inspect.Mistake]i18n.Text{
	inspect.IgnoresRefusal: i18n.New("%s did not get the lock, and went on without it.", "%s 没有拿到锁，却继续执行。"),
	inspect.LocksRowBriefly: i18n.New("%s locked a row outside a transaction, so that lock ended with its statement.",
		"%s 在事务之外加行锁，语句一结束锁就释放了。"),
	inspect.UnlocksEarly: i18n.New("%s unlocked before its write was committed.", "%s 在写入提交之前就释放了锁。"),
	inspect.UnlocksBetween: i18n.New("%s unlocked between its read and its write, and then locked again.",
		"%s 在读和写之间释放了锁，之后才重新加锁。"),
	inspect.ReadsBeforeLock: i18n.New("%s read before it had the lock.", "%s 在拿到锁之前就读了数据。"),
	inspect.SnapshotBeforeLock: i18n.New("%s took its transaction's snapshot before it had the lock.",
		"%s 的事务在拿到锁之前就建立了快照。"),
	inspect.SnapshotBeforeWait: i18n.New("%s's locking statement took the snapshot first, and then waited for the lock.",
		"%s 的加锁语句先建立了快照，然后才等锁。"),
}

// lock says why no lock has kept the clients apart.
func lock(c inspect.Cause) i18n.Text {
	switch {
	case c.Deadlock != nil:
		victim, other := c.Deadlock[0], c.Deadlock[1]
		return i18n.Sprintf("They waited for each other: %s at %s, and %s at %s. The database made %s's statement fail.",
			"双方互相等待：%s 卡在 %s，%s 卡在 %s。数据库让 %s 的语句失败了。",
			plain(victim.Actor), statement(victim.Text), plain(other.Actor), statement(other.Text), plain(victim.Actor))
	case c.Keys != nil:
		return i18n.Sprintf("%s took the lock %s, and %s took %s. Different keys do not exclude each other.",
			"%s 拿的锁是 %s，%s 拿的是 %s。key 不同，就不会互斥。",
			plain(c.Keys[0].Client), code(c.Keys[0].Name), plain(c.Keys[1].Client), code(c.Keys[1].Name))
	case c.Misuse != nil:
		return mistakes[c.Misuse.Mistake].With(plain(c.Misuse.Client))
	case c.Loss != nil:
		return loss(c.Loss)
	case c.Unlocked:
		return i18n.Sprintf("%s held no lock between its read and its write.", "%s 从读到写，全程没有持有任何锁。",
			plain(c.Stale.Read.Peer))
	}
	return i18n.Text{}
}

func loss(l *inspect.Loss) i18n.Text {
	lost := i18n.New("%s had not finished when it lost its lock", "%s 还没做完就丢了锁")
	switch {
	case l.Watchdog:
		lost = i18n.New("%s was frozen, and its watchdog with it. Its lease ran out", "%s 卡住了，看门狗也跟着停了，锁过期了")
	case l.Frozen:
		lost = i18n.New("%s was frozen before it had finished. Its lease ran out", "%s 还没做完就卡住了，锁过期了")
	case l.Expired():
		lost = i18n.New("%s had not finished when its lease ran out", "%s 还没做完，锁就过期了")
	}
	lost = lost.With(plain(l.Client))
	if l.Taker == "" {
		return i18n.Sprintf("%s.", "%s。", lost)
	}
	return i18n.Sprintf("%s, and %s took the lock.", "%s，随后 %s 拿到了锁。", lost, plain(l.Taker))
}

func stale(s *inspect.StaleRead) i18n.Text {
	read, answer := reading(s), s.Read.Answer()
	latest := value(answer.Latest)
	if s.Columns != nil {
		latest = i18n.Same(columns(s.Columns, func(c inspect.ColumnChange) string { return c.New }))
	}
	switch {
	case s.Change != nil && s.Columns != nil:
		return i18n.Sprintf("After %[1]s's read, %[2]s changed the data: %[3]s. %[1]s went on with what it had read.",
			"%[1]s 读完之后，%[2]s 改了数据：%[3]s。而 %[1]s 仍按旧值继续执行。", plain(s.Read.Peer), plain(s.Change.Peer), changes(s.Columns))
	case s.Change != nil:
		return i18n.Sprintf("%s. Then %s changed that to %s, and %s went on with the old value.",
			"%s。之后 %s 把它改成了 %s，而 %s 仍按旧值继续执行。", read, plain(s.Change.Peer), value(s.Now), plain(s.Read.Peer))
	case answer.Latest != "":
		return i18n.Sprintf("%s. That came from its old snapshot, and the committed data gave %s.",
			"%s。这是旧快照里的结果，按已提交的数据应是 %s。", read, latest)
	}
	return i18n.Sprintf("%s. That missed a write that %s had not yet committed.",
		"%s。当时 %s 的写入还没提交，所以没有读到。", read, plain(answer.Uncommitted[0]))
}

func reading(s *inspect.StaleRead) i18n.Text {
	client := plain(s.Read.Peer)
	if s.Resource != "" {
		return i18n.Sprintf("%s read %s as %s", "%s 读到 %s 是 %s", client, code(s.Resource), code(s.Read.Value))
	}
	if s.Columns != nil {
		old := columns(s.Columns, func(c inspect.ColumnChange) string { return c.Old })
		return i18n.Sprintf("%s read %s", "%s 读到 %s", client, old)
	}
	if s.Variable != "" {
		return i18n.Sprintf("%s read %s", "%s 读到 %s", client, code(s.Variable+" = "+s.Read.Reply))
	}
	answer := s.Read.Reply
	if s.Read.Effect == trace.EffectNothing {
		answer = trace.NoRow
	}
	return i18n.Sprintf("%[1]s got %[2]s from %[3]s", "%[1]s 执行 %[3]s，得到 %[2]s", client, value(answer), statement(s.Read.Text))
}

// columns lists one of the two values of each changed column, by name.
func columns(all []inspect.ColumnChange, valueOf func(inspect.ColumnChange) string) string {
	var named []string
	for _, c := range all {
		named = append(named, code(c.Variable+" = "+valueOf(c)))
	}
	return strings.Join(named, ", ")
}

func changes(all []inspect.ColumnChange) i18n.Text {
	var parts []i18n.Text
	for _, c := range all {
		parts = append(parts, i18n.Sprintf("%s went from %s to %s", "%s 从 %s 变成了 %s", code(c.Variable), code(c.Old), code(c.New)))
	}
	return i18n.Join(i18n.New(", and ", "，"), parts...)
}

func value(reply string) i18n.Text {
	if reply == trace.NoRow {
		return i18n.New(trace.NoRow, "空结果")
	}
	return i18n.Same(code(cmp.Or(reply, "''")))
}

func plain(text string) string { return prose.Escape(scene.Clean(text)) }

// maxCode is the most characters of a value, so that a cause fits on a card.
const maxCode = 60

func code(text string) string { return prose.Code(scene.Clean(listing.Abridge(text, maxCode))) }

// statement returns a step as code. It may exceed [maxCode] to keep a WHERE and a locking clause.
func statement(text string) string {
	return prose.Code(scene.Clean(abridge.Step(text, abridge.Limit{Soft: maxCode, Hard: 2 * maxCode})))
}
