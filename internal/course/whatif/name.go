package whatif

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// Name describes the change in the reader's words. Without a change it is the variant's name.
func (x *Experiment) Name() i18n.Text {
	if x.change.IsZero() {
		return literal(x.settings.Variant)
	}
	var parts []i18n.Text
	for _, text := range x.change.Set {
		name, value, _ := strings.Cut(text, "=")
		parts = append(parts, setting(name, value))
	}
	var previous i18n.Text
	for _, f := range x.parse(x.change.If...) {
		what := i18n.Sprintf("%v%v", "%[2]v%[1]v", x.predicate(f), x.when(f))
		if previous == subject(f) {
			parts[len(parts)-1] = join(" and ", "，", parts[len(parts)-1], what)
		} else {
			parts = append(parts, join(" ", " ", subject(f), what))
		}
		previous = subject(f)
	}
	return join(", ", "，", parts...)
}

// paramNames word the parameters that lessons often have.
var paramNames = map[string]i18n.Text{
	"ttl":        i18n.New("the TTL", "TTL"),
	"work":       i18n.New("the work time", "工作时长"),
	"pause":      i18n.New("the pause", "暂停时长"),
	"poll":       i18n.New("the poll interval", "轮询间隔"),
	"lag":        i18n.New("the replication lag", "复制延迟"),
	"lock-delay": i18n.New("the lock-delay", "lock-delay"),
}

func paramName(name string) i18n.Text {
	if words, ok := paramNames[name]; ok {
		return words
	}
	return literal(name)
}

func setting(name, value string) i18n.Text {
	switch d, err := script.ParseDuration(value); {
	case name == "renew" && value == "on":
		return i18n.New("a watchdog renews the lease", "看门狗自动续期")
	case name == "renew":
		return i18n.New("no watchdog renews the lease", "没有看门狗续期")
	case err == nil && d > 0:
		value = i18n.Duration(d)
	}
	return i18n.Sprintf("%v is %v", "%v 改为 %v", paramName(name), value)
}

func command(p *script.Place) string {
	if p.Nth > 1 {
		return fmt.Sprintf("%s#%d", p.Command.Text, p.Nth)
	}
	return p.Command.Text
}

func onMessage(f script.Fault) bool { return f.Dir != "" || f.Kind.Text == "duplicate" }

func side(names []script.Word) i18n.Text {
	var parts []i18n.Text
	for _, name := range names {
		parts = append(parts, literal(name.Text))
	}
	return join(", ", "、", parts...)
}

// subject names the actor or the message that a fault strikes.
func subject(f script.Fault) i18n.Text {
	switch {
	case onMessage(f):
		return i18n.Sprintf("%v's %v", "%v 的 %v", f.Target.Text, command(f.Place))
	case len(f.Sides[0]) > 0:
		return side(f.Sides[0])
	}
	return literal(f.Target.Text)
}

// predicates word each fault, by its kind and its direction or state. The placeholders are
// those of [Experiment.predicate].
var predicates = map[string]i18n.Text{
	"crash":            i18n.New("crashes", "崩溃"),
	"pause":            i18n.New("pauses for LENGTH", "暂停 LENGTH"),
	"drop":             i18n.New("is lost", "丢失"),
	"drop reply":       i18n.New("is carried out, but the reply is lost", "已执行，但应答丢失"),
	"delay":            i18n.New("arrives LENGTH late", "晚到 LENGTH"),
	"delay reply":      i18n.New("gets its reply LENGTH late", "应答晚到 LENGTH"),
	"hold":             i18n.New("arrives only at UNTIL", "到 UNTIL 才送达"),
	"hold reply":       i18n.New("gets its reply only at UNTIL", "应答到 UNTIL 才送达"),
	"break":            i18n.New("is lost with the connection", "因连接中断而丢失"),
	"break reply":      i18n.New("is carried out, but the connection breaks", "已执行，但连接中断"),
	"duplicate":        i18n.New("arrives twice", "送达两次"),
	"disconnect":       i18n.New("loses its connection", "连接中断"),
	"vanish":           i18n.New("loses power", "断电"),
	"expire":           i18n.New("loses its session", "会话被终止"),
	"kill":             i18n.New("crashes", "崩溃"),
	"restart empty":    i18n.New("restarts empty", "重启，数据全部丢失"),
	"restart log":      i18n.New("restarts with its saved data", "重启，恢复已落盘的数据"),
	"restart snapshot": i18n.New("restarts from its snapshot", "从快照恢复"),
	"save":             i18n.New("takes a snapshot", "保存快照"),
	"remove":           i18n.New("loses the lock's entry", "丢失锁的记录"),
	"flush":            i18n.New("deletes all keys", "清空所有键"),
	"offset":           i18n.New("has its clock LENGTH ahead", "的时钟快了 LENGTH"),
	"jump":             i18n.New("sets its clock LENGTH ahead", "把时钟拨快 LENGTH"),
	"set-back":         i18n.New("sets its clock LENGTH back", "把时钟拨慢 LENGTH"),
	"drift":            i18n.New("has a clock that gains LENGTH every EVERY", "时钟每 EVERY 快 LENGTH"),
	"partition":        i18n.New("cannot reach PEERS for LENGTH", "与 PEERS 失联 LENGTH"),
	"block":            i18n.New("cannot send to PEERS for LENGTH", "发往 PEERS 的消息中断 LENGTH"),
}

// predicate says what happens to a fault's subject.
func (x *Experiment) predicate(f script.Fault) i18n.Text {
	pattern, ok := predicates[f.Kind.Text+" "+f.Dir+f.State]
	if !ok || onMessage(f) && isNotification(f.Place.Command.Text) {
		pattern = predicates[f.Kind.Text]
	}
	return i18n.Of(func(lang i18n.Lang) string {
		return strings.NewReplacer("LENGTH", i18n.Duration(x.length(f)), "UNTIL", i18n.Duration(x.value(f.Until)),
			"EVERY", i18n.Duration(x.value(f.Every)), "PEERS", side(f.Sides[1]).In(lang)).Replace(pattern.In(lang))
	})
}

// isNotification reports whether a store sends a message unasked. Faults treat it as a reply.
func isNotification(command string) bool {
	return slices.Contains([]string{"MESSAGE", "EVENT"}, command)
}

func (x *Experiment) value(v *script.Value) time.Duration {
	if v == nil {
		return 0
	}
	return x.duration(v.Text)
}

// length returns how long a fault lasts or how far it moves a clock, or 0.
func (x *Experiment) length(f script.Fault) time.Duration {
	if f.From != nil {
		return x.value(f.Until) - x.value(f.From)
	}
	return x.value(cmp.Or(f.For, f.By))
}

// when says when a fault strikes an actor, or returns nil.
func (x *Experiment) when(f script.Fault) i18n.Text {
	switch {
	case f.At != nil:
		return i18n.Sprintf(" at %v", "在 %v 时", x.value(f.At))
	case f.From != nil:
		return i18n.Sprintf(" from %v on", "从 %v 起", x.value(f.From))
	case f.Place == nil || onMessage(f):
		return i18n.Text{}
	case f.Place.Before:
		return i18n.Sprintf(" before its %v", "在发出 %v 前", command(f.Place))
	}
	return i18n.Sprintf(" after its %v", "在 %v 之后", command(f.Place))
}
