package schedule

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// ownRules returns Markdown with what a player needs to know about a user's board: its clients, stores and moves.
func (b *Board) ownRules(sc *script.Scenario) i18n.Text {
	var clients, work i18n.Text
	if names := b.clientNames(sc); names != puzzle.Clients {
		clients = i18n.Sprintf("A is `%s`, and B is `%s`.", "A 是 `%s`，B 是 `%s`。", names[0], names[1])
	}
	if b.waits && b.hasStep(hasWork) {
		work = i18n.New("You decide how long work takes.", "业务执行多久由你决定。")
	}
	moves := moveTexts[sc.PuzzleSetting(script.PuzzleMoves)[0]].rules
	return i18n.Join(i18n.New(" ", ""), clients, b.databaseText(sc), b.lockText(sc), work, moves)
}

// clientNames returns what a user's file calls A and B.
func (b *Board) clientNames(sc *script.Scenario) [2]string {
	members := sc.Members(b.Variant, b.params)
	return [2]string{members[0].Name, members[1].Name}
}

func (b *Board) hasStep(matches func(*script.Step) bool) bool {
	return slices.ContainsFunc(slices.Concat(b.clients[:]...), func(st script.Step) bool { return matches(&st) })
}

var defaultIsolation = map[string]string{"postgres": "read-committed", "mysql": "repeatable-read"}

// level returns the isolation level of the board's SQL as the parameter spells it, or "" if the board has no SQL.
func (b *Board) level(sc *script.Scenario) string {
	store, _ := sc.SQLStoreOf(b.Variant, b.params) // the board has run
	if level := b.params["isolation"]; store != "" && level != "default" {
		return level
	}
	return defaultIsolation[store]
}

// inSQL returns an isolation level as SQL spells it.
func inSQL(level string) string { return strings.ToUpper(strings.ReplaceAll(level, "-", " ")) }

func (b *Board) setsLevel() bool {
	return b.hasStep(func(st *script.Step) bool { return strings.Contains(strings.ToUpper(st.String()), "ISOLATION") })
}

// levelText returns the words that end a verdict with its isolation level. It is zero if the board has no SQL.
func (b *Board) levelText(sc *script.Scenario) i18n.Text {
	switch level := inSQL(b.level(sc)); {
	case level == "":
		return i18n.Text{}
	case b.setsLevel():
		return i18n.Sprintf(" at %s or the level that a step sets", "（隔离级别为 %s，或步骤里设置的级别）", level)
	default:
		return i18n.Sprintf(" at %s", "（隔离级别为 %s）", level)
	}
}

// databaseText names the database, and its isolation level unless a step on the board does.
func (b *Board) databaseText(sc *script.Scenario) i18n.Text {
	switch store, _ := sc.SQLStoreOf(b.Variant, b.params); { // the board has run
	case store == "":
		return i18n.Text{}
	case b.setsLevel():
		return i18n.Sprintf("The data is in %s.", "数据在 %s 里。", trace.Product(store))
	default:
		return i18n.Sprintf("The data is in %s, at %s.", "数据在 %s 里，隔离级别是 %s。", trace.Product(store), inSQL(b.level(sc)))
	}
}

// lockText names the lock's store. It adds the lease only where the parameters alone decide it.
func (b *Board) lockText(sc *script.Scenario) i18n.Text {
	store := sc.StoreOf(b.params)
	if !b.usesLock() || b.mutex || store == "" {
		return i18n.Text{}
	}
	setsLease := func(st *script.Step) bool {
		_, hasTTL := st.Option("ttl")
		_, hasLease := st.Option("lease")
		return hasTTL || hasLease
	}
	kind, place := b.params["kind"], i18n.Sprintf("The lock is in %s", "锁在 %s 里", trace.Product(store))
	switch {
	case b.isHeldByConnection() || b.hasStep(setsLease) || script.Kinds[kind].Reference != kind:
		return i18n.Sprintf("%s.", "%s。", place)
	case store == "zookeeper" || store == "etcd" || store == "consul":
		return i18n.Sprintf("%s, with a session of %s.", "%s，会话的有效期是 %s。", place, b.params["ttl"])
	case b.params["renew"] == "off":
		return i18n.Sprintf("%s, with a lease of %s and no watchdog.", "%s，有效期 %s，没有看门狗。", place, b.params["ttl"])
	}
	return i18n.Sprintf("%s, with a lease of %s and a watchdog.", "%s，有效期 %s，有看门狗续期。", place, b.params["ttl"])
}
