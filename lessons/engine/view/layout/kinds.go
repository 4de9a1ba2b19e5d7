package layout

import (
	"strings"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

// Kind is a kind of sign that a reader has to learn. Progress files may store it.
type Kind string

// The kinds of signs.
const (
	KindLock        Kind = "lock"
	KindBelief      Kind = "belief"
	KindMistake     Kind = "mistake"
	KindOverdue     Kind = "overdue"
	KindWait        Kind = "wait"
	KindRequest     Kind = "request"
	KindGauge       Kind = "gauge"
	KindPath        Kind = "path"
	KindGhost       Kind = "ghost"
	KindWatch       Kind = "watch"
	KindRefusal     Kind = "refusal"
	KindCrash       Kind = "crash"
	KindExit        Kind = "exit"
	KindPause       Kind = "pause"
	KindLoss        Kind = "loss"
	KindFault       Kind = "fault"
	KindBlocked     Kind = "blocked"
	KindTransaction Kind = "transaction"
	KindPromotion   Kind = "promotion"
	KindUnknown     Kind = "unknown"
	KindBarred      Kind = "barred"
	KindCopy        Kind = "copy"
	KindCompressed  Kind = "compressed"
	KindValue       Kind = "value"
)

// Meaning explains a kind of sign.
type Meaning struct {
	Kind     Kind
	sentence i18n.Text // WHO stands for the sign's lane, and TENURE for the run's
}

func mean(kind Kind, en, zh string) Meaning { return Meaning{kind, i18n.New(en, zh)} }

// Meanings lists all kinds of signs, the most common first.
var Meanings = []Meaning{
	mean(KindLock, "This line is the lock. It goes to the row of its owner.", "这条线表示锁，画在哪一行，就是谁持有。"),
	mean(KindBelief, "This bar: WHO rightly thinks it has the lock.", "色条：WHO 认为自己持有锁，也确实持有。"),
	mean(KindMistake, "Hatching: WHO wrongly thinks it has the lock.", "斜线：WHO 以为自己持有锁，其实没有。"),
	mean(KindOverdue, "Shading: WHO's turn is over, but it is not done.", "阴影：WHO 持锁已结束，业务还没执行完。"),
	mean(KindWait, "Dots: WHO waits.", "点线：WHO 在等待。"),
	mean(KindRequest, "An arrow is a request.", "箭头表示请求。"),
	mean(KindGauge, "This gauge is the TENURE that is left.", "这一条表示TENURE的剩余过期时间。"),
	mean(KindPath, "One slow message, from its start to its arrival.", "延迟的消息，从发出画到送达。"),
	mean(KindGhost, "Dashes show what did not happen.", "虚线表示没能执行的操作。"),
	mean(KindWatch, "Here WHO watches, and is woken by a change.", "WHO 在监听，一有变化就被唤醒。"),
	mean(KindRefusal, "Ring: WHO tries, and fails.", "圆圈：WHO 尝试失败。"),
	mean(KindCrash, "Cross: WHO crashes.", "叉：WHO 崩溃了。"),
	mean(KindExit, "Square: WHO exits, and leaves its lock behind.", "方块：WHO 没释放锁就退出了。"),
	mean(KindPause, "Bracket: WHO is paused.", "括起来的一段：WHO 发生停顿。"),
	mean(KindLoss, "This message is lost.", "消息丢失。"),
	mean(KindFault, "Another fault, or a client is woken.", "其他故障，或客户端被唤醒。"),
	mean(KindBlocked, "This wait points at the holder.", "箭头由等待者指向持有者。"),
	mean(KindTransaction, "One transaction, from BEGIN to COMMIT.", "事务，从 BEGIN 到 COMMIT。"),
	mean(KindPromotion, "Another server takes over as primary or leader.", "另一台服务器接管，成为主节点或 leader。"),
	mean(KindUnknown, "No server can say who owns the lock.", "没有服务器能确定持有者是谁。"),
	mean(KindBarred, "Nobody owns the lock, and nobody may take it yet.", "锁无人持有，但暂时谁也拿不到。"),
	mean(KindCopy, "A copy goes to another server, which confirms it.", "同步给另一台服务器，对方写入后确认。"),
	mean(KindValue, "One server's copy of the lock, or a row's value.", "一台服务器上的锁，或这一行的值。"),
	mean(KindCompressed, "Time is compressed here, and not to scale.", "这一段时间轴经过压缩，不按比例。"),
}

// General returns the sentence for a legend.
func (m Meaning) General() i18n.Text {
	en := strings.NewReplacer("WHO", "a client", "TENURE", "lease or session").Replace(m.sentence.En)
	zh := strings.NewReplacer("WHO ", "客户端", "TENURE", "锁或会话").Replace(m.sentence.Zh)
	return i18n.New(en, zh)
}
