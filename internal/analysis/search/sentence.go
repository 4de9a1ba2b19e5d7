package search

import (
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Sentence tells the finding: what happens, who is harmed, and the threshold.
func (f *Finding) Sentence(lang i18n.Lang) string { return f.sentence(f.threshold()).In(lang) }

func (f *Finding) sentence(threshold i18n.Text) i18n.Text {
	if len(f.Story.Deviations) == 0 {
		if f.setting == (i18n.Text{}) {
			return i18n.Sprintf("Even without a fault, %v.", "不需要任何故障就会出错：%v。", f.harm())
		}
		return i18n.Sprintf("%v, and %v; no fault is needed.", "%v，结果 %v；不需要任何故障。", f.setting, f.harm())
	}
	return i18n.Sprintf("%v, and %v%v.", "%v，结果 %v%v。", f.causes(), f.harm(), threshold)
}

// Causes tells the story's deviations, without a full stop. It must have at least one.
func (o Outcome) Causes(lang i18n.Lang) string {
	return (&Finding{Story: o.Story, Trace: o.Trace}).causes().In(lang)
}

func (f *Finding) causes() i18n.Text {
	causes := f.cause(f.Story.Deviations[0])
	for _, d := range f.Story.Deviations[1:] {
		causes = i18n.Sprintf("%v, %v", "%v，%v", causes, f.cause(d))
	}
	return causes
}

func (f *Finding) threshold() i18n.Text {
	switch {
	case f.Threshold < 0:
		return i18n.Text{}
	case len(f.Neighbour.Broken()) > 0:
		return i18n.Sprintf("; with %v that does not happen", "；换成 %v 就不会这样", f.figure()-time.Millisecond)
	}
	return i18n.Sprintf("; with %v nothing breaks", "；换成 %v 则一切正常", f.figure()-time.Millisecond)
}

// figure returns the number that the sentence gives for the deviation with the threshold.
func (f *Finding) figure() time.Duration {
	d := f.Story.Deviations[f.Threshold]
	if d.Class == story.Shift {
		return f.start(d.Actor)
	}
	return d.Length
}

func (f *Finding) start(client string) time.Duration {
	for e := range events(f.Trace) {
		if e.Kind == trace.KindCall && e.Actor == client {
			return time.Duration(e.At)
		}
	}
	return 0
}

func (f *Finding) cause(d story.Deviation) i18n.Text {
	who := d.Actor
	switch d.Class {
	case story.Shift:
		return f.lateStart(d)
	case story.GiveUp:
		return i18n.Sprintf("%v gives up waiting after %v", "%v 等了 %v 后放弃", who, d.Length)
	case story.Exit:
		return i18n.Sprintf("%v exits without releasing", "%v 没有释放锁就退出", who)
	case story.Crash:
		return i18n.Sprintf("%v crashes %v", "%v %v崩溃", who, f.moment(d))
	case story.Vanish:
		return i18n.Sprintf("%v loses power %v", "%v %v整机断电", who, f.moment(d))
	case story.Break:
		if d.Command == "" {
			return i18n.Sprintf("%v loses its connection %v", "%v %v连接中断", who, f.moment(d))
		}
		return i18n.Sprintf("%v is lost with the connection", "%v因连接中断而丢失", f.message(d))
	case story.Partition:
		return i18n.Sprintf("%v is cut off from %v for %v %v", "%[1]v %[4]v与 %[2]v 失联 %[3]v", who, names(d.Peers), d.Length, f.moment(d))
	case story.Delay:
		return i18n.Sprintf("%v arrives %v late", "%v晚到 %v", f.message(d), d.Length)
	case story.Drop:
		return i18n.Sprintf("%v never arrives", "%v一直没有送达", f.message(d))
	case story.Failover:
		if len(d.Peers) > 0 {
			return i18n.Sprintf("%v is cut off from the other servers at %v, a replica takes over", "%v 在 %v 时与其他服务器失联，从节点接替", who, d.At)
		}
		return i18n.Sprintf("%v dies at %v, a replica takes over", "%v 在 %v 时宕机，从节点接替", who, d.At)
	case story.Pause:
		return i18n.Sprintf("%v pauses for %v %v", "%[1]v %[3]v暂停 %[2]v", who, d.Length, f.moment(d))
	case story.Expire:
		return i18n.Sprintf("%v loses its session %v", "%v %v会话被终止", who, f.moment(d))
	case story.ClientClock:
		return i18n.Sprintf("%v's clock is %v ahead", "%v 的时钟快了 %v", who, d.Length)
	case story.Restart:
		return i18n.Sprintf("%v restarts from its log at %v", "%v 在 %v 时重启并从日志恢复", who, d.At+d.Length)
	case story.Wipe:
		return i18n.Sprintf("%v restarts without its data at %v", "%v 在 %v 时重启并丢失全部数据", who, d.At+d.Length)
	case story.StoreClock:
		return i18n.Sprintf("%v's clock jumps %v ahead at %v", "%[1]v 的时钟在 %[3]v 时向前跳了 %[2]v", who, d.Length, d.At)
	case story.Restore:
		return i18n.Sprintf("%v is restored at %v from a snapshot taken at %v", "%v 在 %v 时恢复到 %v 时的快照", who, d.At, d.At-d.Length)
	}
	return i18n.New(d.String(), d.String())
}

// lateStart names the release that a shifted client runs into, if there is one.
func (f *Finding) lateStart(d story.Deviation) i18n.Text {
	if f.Trace == nil {
		return i18n.Sprintf("%v starts %v later", "%v 晚 %v 开始", d.Actor, d.Length)
	}
	start, near := f.start(d.Actor), 2*lead*scaleOf(f.Story.Base).latency
	for e := range events(f.Trace) {
		for _, b := range e.Beliefs {
			if !b.Holds && b.Actor != d.Actor && (time.Duration(e.At)-start).Abs() <= near {
				return i18n.Sprintf("%v starts at %v, just as %v lets go", "%v 在 %v 时开始，恰逢 %v 放手", d.Actor, start, b.Actor)
			}
		}
	}
	return i18n.Sprintf("%v starts at %v", "%v 在 %v 时开始", d.Actor, start)
}

func command(d story.Deviation) i18n.Text {
	if d.Nth <= 1 {
		return i18n.New(d.Command, " "+d.Command)
	}
	return i18n.New(ordinal(d.Nth)+" "+d.Command, "第 "+i18n.Count(d.Nth)+" 次 "+d.Command)
}

// pushed reports whether the deviation's place is a notification rather than a request.
func (f *Finding) pushed(d story.Deviation) bool {
	if f.Trace == nil {
		return false
	}
	for e := range events(f.Trace) {
		if e.Kind == trace.KindPush && e.Sent().Name == d.Command {
			return true
		}
	}
	return false
}

func (f *Finding) message(d story.Deviation) i18n.Text {
	switch {
	case f.pushed(d):
		return i18n.Sprintf("%v's %v notification", "%v 的%v 通知", d.Actor, command(d))
	case d.Reply:
		return i18n.Sprintf("%v's %v reply", "%v 的%v 应答", d.Actor, command(d))
	}
	return i18n.Sprintf("%v's %v", "%v 的%v 请求", d.Actor, command(d))
}

// moment says when a deviation strikes a client.
func (f *Finding) moment(d story.Deviation) i18n.Text {
	switch {
	case d.Reply:
		return i18n.Sprintf("just after its %v", "在%v 之后", command(d))
	case d.Command != "":
		return i18n.Sprintf("just before its %v", "在发出%v 之前", command(d))
	case f.Trace != nil:
		world := f.Trace.At(f.Trace.StepBefore(int64(d.At) - 1))
		switch roleOf(&world, d.Actor) {
		case Holds:
			return i18n.Sprintf("at %v while it holds the lock", "在 %v 时（持锁期间）", d.At)
		case Asks:
			return i18n.Sprintf("at %v while it waits for the lock", "在 %v 时（等锁期间）", d.At)
		}
	}
	return i18n.Sprintf("at %v", "在 %v 时", d.At)
}
