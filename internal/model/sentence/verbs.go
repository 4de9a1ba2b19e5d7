package sentence

import (
	"cmp"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// beginnings word the start of an action, by verb. They follow the client's name and take the
// action's object. Sentences use the first of their [Forms].
var beginnings = map[string]i18n.Text{
	"acquire":    i18n.New("asks for %s|asks", "申请 %s|申请"),
	"try":        i18n.New("tries once to get %s|tries once|tries", "尝试获取 %s，只试一次|尝试获取 %s|尝试"),
	"release":    i18n.New("wants to release %s|releases %s|releases", "准备释放 %s|释放"),
	"renew":      i18n.New("wants to renew %s|renews %s|renews", "准备为 %s 续期|续期"),
	"work":       i18n.New("starts %s of work|works %s|works", "开始工作，需要 %s|工作 %s|工作"),
	"do":         i18n.New("wants to do %s of work under the lock|do %s|do", "准备加锁后工作 %s|加锁工作"),
	"read":       i18n.New("wants to read %s|reads %s|reads", "准备读取 %s|读取"),
	"write":      i18n.New("wants to write to %s|writes", "准备写入 %s|写入"),
	"change":     i18n.New("wants to change %s|changes %s|changes", "准备修改 %s|修改"),
	"take":       i18n.New("wants to take one from %s|takes one", "准备从 %s 扣减一个|扣减"),
	"buy":        i18n.New("wants to buy one %s|wants one %s|buys", "要购买一件 %s|购买 %s|购买"),
	"like":       i18n.New("wants to like the post|likes", "准备给帖子点赞|点赞"),
	"await":      i18n.New("waits for the latch to open|waits", "等待闩锁打开|等待"),
	"count-down": i18n.New("wants to count the latch down|counts down", "准备把闩锁的计数减一|计数减一"),
	"close":      i18n.New("closes its connection to the store|closes", "关闭与存储的连接|关闭连接"),
	"fail":       i18n.New("fails and forgets the lock|fails", "工作失败，忘了释放锁|失败"),
	"exit":       i18n.New("exits", "退出"),
	"crash":      i18n.New("crashes", "崩溃"),
}

var (
	gets     = i18n.New("gets %s|has it", "拿到了 %s|持有")
	workDone = i18n.New("finishes its work|work done|done", "做完了工作|做完")
)

// successes are like beginnings, for the successful end of an action.
var successes = map[string]i18n.Text{
	"acquire": gets, "try": gets, "work": workDone, "do": workDone,

	"release":    i18n.New("has released %s|released", "已释放 %s|已释放"),
	"renew":      i18n.New("has renewed %s|renewed", "已为 %s 续期|已续期"),
	"read":       i18n.New("has read %s|ok", "已读取 %s|完成"),
	"write":      i18n.New("learns that its write was accepted|accepted|ok", "得知写入成功|完成"),
	"change":     i18n.New("learns that its change was accepted|accepted|ok", "得知修改成功|完成"),
	"take":       i18n.New("has taken one from %s|has taken one|ok", "已从 %s 扣减一个|已扣减"),
	"buy":        i18n.New("has bought one %s|has bought one|ok", "买到了一件 %s|买到了"),
	"like":       i18n.New("has liked the post|ok", "点赞成功|完成"),
	"await":      i18n.New("finds the latch open and goes on|goes on", "等到闩锁打开，继续执行|继续"),
	"count-down": i18n.New("has counted the latch down|ok", "已把闩锁的计数减一|完成"),
	"close":      i18n.New("has closed its connection|closed", "已关闭连接"),
}

// failure words an action that does not succeed.
type failure struct {
	sentence i18n.Text // takes the client and the verb
	label    i18n.Text // has [Forms]; empty if the words of the fact will do
}

func fails(en, zh string) failure { return failure{sentence: i18n.New(en, zh)} }

func (f failure) orLabel(en, zh string) failure {
	f.label = i18n.New(en, zh)
	return f
}

// failures are indexed by outcome.
var failures = map[string]failure{
	"not-acquired": fails("%[1]s does not get the lock.", "%[1]s 没有拿到锁。").
		orLabel("did not get the lock|was refused|refused", "没有拿到锁|被拒"),
	"not-held": fails("%[1]s learns that it no longer holds the lock.", "%[1]s 得知锁已不属于自己。").
		orLabel("had lost the lock|too late", "早已失去锁|太迟"),
	"lost": fails("%[1]s stops, because its lease is lost.", "%[1]s 的租约已丢失，于是停了下来。").
		orLabel("has lost the lock, and stops|stopped", "已失去锁，停止工作|已停止"),
	"rejected": fails("%[1]s learns that its write was rejected.", "%[1]s 得知写入被拒绝。").
		orLabel("its write was rejected|rejected", "写入被拒绝|被拒绝"),
	"sold-out": fails("%[1]s finds that nothing is left.", "%[1]s 发现已经售罄。").
		orLabel("finds it sold out|sold out", "发现已售罄|已售罄"),
	"already": fails("%[1]s finds that this has been done before, and does not repeat it.", "%[1]s 发现这件事已经做过，不再重复。").
		orLabel("finds it done already|already", "发现已经做过|已做过"),
	"busy": fails("%[1]s finds the row locked and does not wait.", "%[1]s 发现行已被锁住，不再等待。").
		orLabel("finds the row locked|busy", "发现行已被锁住|行已锁"),
	"timeout": fails("%[1]s has waited too long for a lock and gives up.", "%[1]s 等锁超时，只好放弃。").
		orLabel("has given up waiting|timeout", "等待超时|超时"),
	"deadlock": fails("%[1]s learns that its transaction was rolled back to end a deadlock.", "%[1]s 得知自己的事务因死锁被回滚。").
		orLabel("rolled back: deadlock|deadlock", "因死锁被回滚|死锁"),
	"conflict":  fails("%s's “%s” fails, because another client has changed the data.", "数据已被别人改过，%s 的 %s 失败。"),
	"failed":    fails("%[1]s's work fails.", "%[1]s 的工作失败了。"),
	"duplicate": fails("%s's “%s” fails, because the row exists already.", "这一行已经存在，%s 的 %s 失败。"),
	"aborted":   fails("%s's “%s” fails, because an earlier error has aborted its transaction.", "之前的错误已使事务中止，%s 的 %s 失败。"),
	"refused":   fails("%s's “%s” is refused, without a reason.", "%s 的 %s 被拒绝，原因不明。"),
	"unknown":   fails("%s cannot tell whether its “%s” took effect.", "%s 无法确定这次 %s 是否已经生效。"),
	"error":     fails("%s's “%s” fails with an error.", "%s 的 %s 出错了。"),
}

// The failures that an outcome alone would misstate.
var (
	storeDown = fails("%[1]s gets an error instead of the lock.", "%[1]s 加锁出错，没有拿到锁。").
			orLabel("got an error, not the lock|error", "加锁出错|出错")
	neverHeld = fails("%[1]s learns that it does not hold the lock.", "%[1]s 得知锁并不属于自己。").
			orLabel("never had the lock|not held", "从未拿到锁|未持有")
	lostOnTheWay = fails("%[1]s does not get the lock, because its lease has ended in the meantime.", "%[1]s 的租约在这期间已经结束，没能拿到锁。").
			orLabel("has lost the lock, and stops|stopped", "已失去锁，停止工作|已停止")
)

// chineseNouns name the common actions in Chinese. The others keep the word of the script.
var chineseNouns = map[string]string{
	"acquire": "加锁", "try": "加锁", "release": "释放", "renew": "续期", "work": "工作", "read": "读取", "write": "写入",
	"change": "修改", "take": "扣减", "buy": "购买", "like": "点赞", "exit": "退出", "crash": "崩溃",
}

// Verb names an action in one word.
func Verb(verb string) i18n.Text { return i18n.New(verb, cmp.Or(chineseNouns[verb], verb)) }
