package search

import (
	"cmp"
	"errors"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/ownlock"
)

// coverage says what the stories have reached, and what they have not.
func (p *page) coverage(r *Report) {
	if p.full {
		p.coverageTable(r)
	} else {
		p.hang("", 2, i18n.Sprintf("Not covered: %v.", "未覆盖：%v。", enumerate(r.uncovered())))
	}
	if p.full || len(r.Findings) == 0 {
		p.remarks(r)
	}
	if p.full {
		p.gap()
	}
}

// passesAsFixedLease reports whether a library without findings has never renewed its lease. A watchdog
// that does not start looks the same.
func (r *Report) passesAsFixedLease() bool {
	return len(r.Findings) == 0 && r.can.foreign && !r.can.lasts() && !r.Coverage.Renewal
}

var fixedLeaseWarning = i18n.New(
	"It was judged as a fixed lease, because no renewal was seen. If it should have a watchdog, search again with --renews (in Go, set Renews).",
	"没有观察到续期，所以是按不续期的锁来检查的。如果它本该有看门狗，请加上 --renews 重新搜索（Go 里设置 Renews）。")

// uncoveredWrites lists what the search cannot say about the data behind the caller's lock.
func (r *Report) uncoveredWrites() []i18n.Text {
	guard := i18n.New("whether your database refuses a late write", "你的数据库是否拒绝旧持有者的写入")
	switch {
	case !r.ownLock:
		return nil
	case !r.can.givesTokens:
		return []i18n.Text{i18n.New("fencing tokens (none seen)", "fencing token（未观察到）"), guard}
	case r.can.opaque:
		return []i18n.Text{i18n.New("fencing tokens after a fault", "发生故障后的 fencing token"), guard}
	}
	return []i18n.Text{guard}
}

// uncovered lists what the stories have not reached.
func (r *Report) uncovered() (out []i18n.Text) {
	c := r.Coverage
	add := func(missing bool, text i18n.Text) {
		if missing {
			out = append(out, text)
		}
	}
	add(r.Tried.Runs() < r.Core || r.gaps > 0, i18n.New("part of the core", "部分核心场景"))
	add(r.classesLeftOut, i18n.New("the faults that you left out", "你排除的故障类别"))
	add(r.faultsLeftOut, i18n.New("the scenario's own faults", "场景原有的故障"))
	add(r.can.opaque, i18n.New("wrong releases and stuck locks (no key shows the owner)", "误删锁和锁不释放（从 key 上看不出持有者）"))
	add(r.can.endless, i18n.New("the end of a lease", "锁过期"))
	add(!c.Renewal && c.TTL > 0 && !r.can.owesWarning && !r.passesAsFixedLease(),
		i18n.New("a watchdog (no renewal was seen)", "看门狗（未观察到续期）"))
	add(!c.Loss && !r.can.owesWarning, i18n.New("warning a holder of a lost lock", "丢锁通知"))
	for _, call := range c.NeverFailed {
		out = append(out, i18n.Sprintf("a failing %v", "%v 报错", string(call)))
	}
	if r.Result() != Defective { // a defect needs the room
		out = append(out, r.uncoveredWrites()...)
	}
	return append(out, i18n.New("threads that share a lock", "多线程共用一把锁"))
}

func (p *page) coverageTable(r *Report) {
	c := r.Coverage
	p.line(0, i18n.New("What the search covers:", "本次搜索的覆盖范围："))
	p.item(i18n.Same("TTL"), c.ttlText(r.can))
	p.item(i18n.New("renewal", "续期"), c.renewalText(r.can))
	p.item(i18n.New("lost lock", "丢锁"), c.lossText())
	p.item(i18n.New("errors", "出错"), c.errorText())
	if r.can.opaque {
		p.item(i18n.New("owner", "持有者"), i18n.New(
			"No key shows it, so only two believers count. Not judged: a lock that stays taken, and who releases or renews it.",
			"从 key 上看不出持有者是谁，所以只检查是否有两个客户端同时以为自己持有锁。未检查：锁是否一直不释放，以及释放和续期的是不是持有者。"))
	}
	if writes := r.uncoveredWrites(); writes != nil {
		p.item(i18n.New("writes", "写入"), i18n.Sprintf("Not covered: %v.", "未覆盖：%v。", enumerate(writes)))
	}
	p.item(i18n.New("not searched", "未搜索"), i18n.New("Threads that share a lock within one process.", "同一进程内多个线程共用一把锁的情况。"))
}

// remarks adds what has happened without getting a verdict.
func (p *page) remarks(r *Report) {
	for _, remark := range []i18n.Text{r.Coverage.strayActivity, r.Coverage.spent} {
		if !remark.IsZero() {
			p.item(i18n.New("worth a look", "值得留意"), remark)
		}
	}
	if len(r.Unjudged) > 0 {
		o := r.Unjudged[0]
		err := o.Err
		if !errors.Is(err, ownlock.ErrDriver) {
			err = cmp.Or(errors.Unwrap(err), err) // without the position in a workload
		}
		reason, output, _ := strings.Cut(err.Error(), "\n")
		text := i18n.Same(reason)
		if len(o.Story.Deviations) > 0 {
			text = i18n.Sprintf("%v: %v", "%v：%v", o.Causes(), reason)
		}
		p.item(i18n.New("not judged", "无法判定"), text)
		if p.full && errors.Is(o.Err, ownlock.ErrDriver) {
			p.block(output)
		}
	}
}

func (c Coverage) ttlText(can capabilities) i18n.Text {
	switch {
	case can.endless && c.TTL > 0:
		return i18n.Sprintf("%v, which outlasts every story. Not judged: waiting, and the end of a lease.",
			"%v，比任何场景都长。未检查：等锁，以及锁过期之后的情况。", c.TTL)
	case can.endless:
		return i18n.New("None seen: the lock outlasts a crashed holder by 10 minutes or more.", "未观察到：持有者崩溃 10 分钟后，锁依然存在。")
	case c.TTL == 0:
		return i18n.New("None: the lock ends with its connection.", "没有：连接断开时锁就释放。")
	case can.ownTTL > 0:
		return i18n.Sprintf("The lock keeps its own TTL of %v; the stories fit that.", "这把锁使用自己的 TTL（%v），各场景已据此调整。", c.TTL)
	}
	return i18n.Sprintf("%v.", "%v。", c.TTL)
}

func (c Coverage) renewalText(can capabilities) i18n.Text {
	switch {
	case c.Renewal:
		return i18n.New("Seen.", "观察到了续期。")
	case c.TTL > 0 && !can.endless:
		return i18n.New("No renewal was seen. If the lock has a watchdog, it has not run or has no effect.",
			"未观察到续期。如果这把锁有看门狗，说明看门狗没有运行，或者没有生效。")
	}
	return i18n.New("No renewal was seen.", "未观察到续期。")
}

func (c Coverage) lossText() i18n.Text {
	if c.Loss {
		return i18n.New("A holder was told of a loss.", "持有者收到过丢锁通知。")
	}
	return i18n.New("No loss was reported.", "从未出现丢锁通知。")
}

func (c Coverage) errorText() i18n.Text {
	failed := i18n.New("Both acquire and release have failed.", "acquire 和 release 都出过错。")
	switch len(c.NeverFailed) {
	case 1:
		failed = i18n.Sprintf("The call %v never failed.", "%v 从未报错。", string(c.NeverFailed[0]))
	case 2:
		failed = i18n.New("The calls acquire and release never failed.", "acquire 和 release 都从未报错。")
	}
	if c.Outage == 0 && c.Delay == 0 {
		return i18n.Sprintf("%v No outage or delay was tried.", "%v没有尝试宕机或延迟。", failed)
	}
	return i18n.Sprintf("%v The longest outage was %v, and the longest delay %v.", "%v最长宕机 %v，最长延迟 %v。",
		failed, c.Outage, c.Delay)
}
