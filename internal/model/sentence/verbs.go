package sentence

import "github.com/lockstep-sim/lockstep/internal/base/i18n"

// verb words the start and the successful end of an action. Both formats take the client
// and the action's object.
type verb struct{ begins, ends i18n.Text }

func words(begins, zhBegins, ends, zhEnds string) verb {
	return verb{i18n.New(begins, zhBegins), i18n.New(ends, zhEnds)}
}

var verbs = map[string]verb{
	"acquire":    words("%s asks for %s.", "%s 申请 %s。", "%s gets %s.", "%s 拿到了 %s。"),
	"try":        words("%s tries once to get %s.", "%s 尝试获取 %s，只试一次。", "%s gets %s.", "%s 拿到了 %s。"),
	"release":    words("%s wants to release %s.", "%s 准备释放 %s。", "%s has released %s.", "%s 已释放 %s。"),
	"renew":      words("%s wants to renew %s.", "%s 准备为 %s 续期。", "%s has renewed %s.", "%s 已为 %s 续期。"),
	"work":       words("%s starts %s of work.", "%s 开始工作，需要 %s。", "%[1]s finishes its work.", "%[1]s 做完了工作。"),
	"do":         words("%s wants to do %s of work under the lock.", "%s 准备加锁后工作 %s。", "%[1]s finishes its work.", "%[1]s 做完了工作。"),
	"read":       words("%s wants to read %s.", "%s 准备读取 %s。", "%s has read %s.", "%s 已读取 %s。"),
	"write":      words("%s wants to write to %s.", "%s 准备写入 %s。", "%[1]s learns that its write was accepted.", "%[1]s 得知写入成功。"),
	"change":     words("%s wants to change %s.", "%s 准备修改 %s。", "%[1]s learns that its change was accepted.", "%[1]s 得知修改成功。"),
	"take":       words("%s wants to take one from %s.", "%s 准备从 %s 扣减一个。", "%s has taken one from %s.", "%s 已从 %s 扣减一个。"),
	"buy":        words("%s wants to buy one %s.", "%s 要购买一件 %s。", "%s has bought one %s.", "%s 买到了一件 %s。"),
	"like":       words("%[1]s wants to like the post.", "%[1]s 准备给帖子点赞。", "%[1]s has liked the post.", "%[1]s 点赞成功。"),
	"await":      words("%[1]s waits for the latch to open.", "%[1]s 等待闩锁打开。", "The latch is open, so %[1]s goes on.", "闩锁已打开，%[1]s 继续执行。"),
	"count-down": words("%[1]s wants to count the latch down.", "%[1]s 准备把闩锁的计数减一。", "%[1]s has counted the latch down.", "%[1]s 已把闩锁的计数减一。"),
	"close":      words("%[1]s closes its connection to the store.", "%[1]s 关闭与存储的连接。", "%[1]s has closed its connection.", "%[1]s 已关闭连接。"),
	"fail":       {begins: i18n.New("%[1]s fails and forgets the lock.", "%[1]s 工作失败，忘了释放锁。")},
	"exit":       {begins: i18n.New("%[1]s exits.", "%[1]s 退出。")},
	"crash":      {begins: i18n.New("%[1]s crashes.", "%[1]s 崩溃。")},
}

// failures word the other ends of an action, by outcome. They take the client and the verb.
var failures = map[string]i18n.Text{
	"not-acquired": i18n.New("%[1]s does not get the lock.", "%[1]s 没有拿到锁。"),
	"not-held":     i18n.New("%[1]s learns that it no longer holds the lock.", "%[1]s 得知锁已不属于自己。"),
	"lost":         i18n.New("%[1]s stops, because its lease is lost.", "%[1]s 的租约已丢失，于是停了下来。"),
	"rejected":     i18n.New("%[1]s learns that its write was rejected.", "%[1]s 得知写入被拒绝。"),
	"sold-out":     i18n.New("%[1]s finds that nothing is left.", "%[1]s 发现已经售罄。"),
	"already":      i18n.New("%[1]s finds that this has been done before, and does not repeat it.", "%[1]s 发现这件事已经做过，不再重复。"),
	"conflict":     i18n.New("%s's “%s” fails, because another client has changed the data.", "数据已被别人改过，%s 的 %s 失败。"),
	"failed":       i18n.New("%[1]s's work fails.", "%[1]s 的工作失败了。"),
	"busy":         i18n.New("%[1]s finds the row locked and does not wait.", "%[1]s 发现行已被锁住，不再等待。"),
	"timeout":      i18n.New("%[1]s has waited too long for a lock and gives up.", "%[1]s 等锁超时，只好放弃。"),
	"deadlock":     i18n.New("%[1]s learns that its transaction was rolled back to end a deadlock.", "%[1]s 得知自己的事务因死锁被回滚。"),
	"duplicate":    i18n.New("%s's “%s” fails, because the row exists already.", "这一行已经存在，%s 的 %s 失败。"),
	"aborted":      i18n.New("%s's “%s” fails, because an earlier error has aborted its transaction.", "之前的错误已使事务中止，%s 的 %s 失败。"),
	"refused":      i18n.New("%s's “%s” is refused, without a reason.", "%s 的 %s 被拒绝，原因不明。"),
	"unknown":      i18n.New("%s cannot tell whether its “%s” took effect.", "%s 无法确定这次 %s 是否已经生效。"),
	"error":        i18n.New("%s's “%s” fails with an error.", "%s 的 %s 出错了。"),
}

// chineseNouns name the common actions in Chinese. The others keep the word of the script.
var chineseNouns = map[string]string{
	"acquire": "加锁", "try": "加锁", "release": "释放", "renew": "续期", "work": "工作", "read": "读取", "write": "写入",
	"change": "修改", "take": "扣减", "buy": "购买", "like": "点赞", "exit": "退出", "crash": "崩溃",
}
