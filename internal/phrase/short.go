package phrase

import (
	"cmp"
	"strings"
	"sync"
)

// Short says a sentence, a command or an answer in a few characters, for a lane
// that has no room for more: in Chinese, or in English. There may be several such
// forms, the longest first, and none for a text that the table does not have.
func Short(text string, chinese bool) []string {
	table, fill := shortened().english, func(s string) string { return s }
	if chinese {
		table, fill = shortened().chinese, argument
	}
	for _, p := range table {
		if out, ok := p.translate(text, fill); ok {
			return strings.Split(out, "|")
		}
	}
	return nil
}

var shortened = sync.OnceValue(func() (t struct{ english, chinese []pattern }) {
	var en, zh [][2]string
	for _, row := range short {
		en, zh = append(en, [2]string{row[0], row[1]}), append(zh, [2]string{row[0], cmp.Or(row[2], row[1])})
	}
	t.english, t.chinese = compile(en), compile(zh)
	return t
})

// short is what a run says, a client asks for, or a store answers, with its short
// forms in English and in Chinese, which are the English ones where none are given.
// What matters comes first. A bar stands between several forms.
var short = [][3]string{
	{"{1}: skipped, {2}", "skip", "跳过"},
	{"{1}: not-acquired", "no lock", "没拿到|没锁"},
	{"{1}: not-held", "not held", "已不持有|无锁"},
	{"{1}: ok", "ok", "成功|ok"},
	{"{1}: lost", "lost", "已丢失|丢失"},
	{"{1}: rejected", "rejected", "被拒绝|被拒"},
	{"{1}: sold-out", "sold out", "已售罄|售罄"},
	{"{1}: already", "already", "已做过|做过"},
	{"{1}: conflict", "conflict", "冲突"},
	{"{1}: failed", "failed", "失败"},
	{"{1}: busy", "busy", "行已锁|已锁"},
	{"{1}: timeout", "timeout", "超时"},
	{"{1}: deadlock", "deadlock", "死锁"},
	{"{1}: duplicate", "duplicate", "重复"},
	{"{1}: aborted", "aborted", "已中止|中止"},
	{"{1}: refused", "refused", "被拒绝|被拒"},
	{"{1}: unknown", "unknown", "未知"},
	{"{1}: error", "error", "出错"},
	{"{1}: rolled back: {2}", "rolled back", "被回滚|回滚"},
	{"its lease is released", "released", "已释放|释放"},
	{"its lease is over: {1}", "lease over|over", "租约已结束|到期"},
	{"work {1}", "work", ""},
	{"release {1}", "release", ""},
	{"acquire read", "read", ""},
	{"acquire write", "write", ""},
	{"acquire {1} read", "read", ""},
	{"acquire {1} write", "write", ""},
	{"{1} is removed", "removed", "被删除|被删"},
	{"has no {1} to remove", "no key", "无此键"},
	{"FLUSHALL removes all keys", "FLUSHALL|flush", ""},
	{"crashes", "crash", "崩溃"},
	{"is paused for {1}", "paused {1}|pause", "停 {1}|暂停"},
	{"is cut off from {1}", "cut off", "失联"},
	{"no longer reaches {1}", "cut off", "失联"},
	{"reaches {1} again", "back", "恢复"},
	{"loses its connections", "cut off", "断开"},
	{"is lost with its host", "lost", "消失"},
	{"loses power", "no power", "断电"},
	{"is killed", "killed", "被杀"},
	{"dies", "dies", "死亡"},
	{"its clock jumps by -{1}", "clock -{1}|-{1}", "时钟 -{1}|-{1}"},
	{"its clock jumps by {1}", "clock +{1}|+{1}", "时钟 +{1}|+{1}"},
	{"the request is lost", "lost", "丢失"},
	{"the answer is lost", "lost", "丢失"},
	{"the {1} is stuck behind a lost message", "stuck", "堵住"},
	{"the {1} is sent again by TCP", "TCP resends|resent", "TCP 重传|重传"},
	{"starts again with nothing{1}", "empty", "清空重启"},
	{"starts again{1}", "restart", "重启"},
	{"saves a snapshot at index {1}", "snapshot", "快照"},
	{"takes a snapshot", "snapshot", "快照"},
	{"restores the snapshot, index {1}", "restored", "恢复快照"},
	{"copies everything from {1}", "copies all", "全量复制"},
	{"copies {1}", "copies", "复制"},
	{"becomes the primary", "primary", "升主"},
	{"becomes a replica of {1}", "replica", "变副本"},
	{"takes {1} for down", "{1} down|down", "{1} 下线|下线"},
	{"promotes {1}, {2} of {3} agree", "elects {1}|elects", "选 {1}|选主"},
	{"waits for a connection of the pool, number {1} in line", "no. {1}", "排第 {1}"},
	{"gets a connection of the pool", "connected", "有连接"},
	{"holds the query of {1} until {2} changes", "{1} waits", "{1} 等待"},
	{"{1} waits for {2}, behind {3}", "{1} waits", "{1} 等待"},
	{"is disconnected from {1}", "cut off", "断开"},
	{"is connected to {1}: its session has expired, it has a new one", "new session", "新会话"},
	{"is connected to {1}, its session goes on", "reconnected", "重连"},
	{"the session of {1} expires", "{1} expires", "{1} 过期"},
	{"out of time and revoked: {1}", "{1} over", "{1} 到期"},
	{"the lease on {1} is over, its row stays", "lease over", "租约到期"},
	{"invalidates {1}, lock-delay {2}", "{1} over", "{1} 失效"},
	{"invalidates {1}", "{1} over", "{1} 失效"},
	{"event: {1} deleted", "deleted", "被删除"},
	{"event: {1} deleted at {2}", "deleted", "被删除"},
	{"message on {1}", "message", "消息"},
	{"at the beginning: {1}", "{1}", ""},

	// Commands. Of a statement the end tells more than the columns.
	{"SELECT {1} FOR UPDATE NOWAIT", "SELECT … FOR UPDATE NOWAIT|SELECT … NOWAIT|… NOWAIT|NOWAIT", ""},
	{"SELECT {1} FOR UPDATE SKIP LOCKED", "SELECT … FOR UPDATE SKIP LOCKED|SELECT … SKIP LOCKED|SKIP LOCKED", ""},
	{"SELECT {1} FOR UPDATE", "SELECT … FOR UPDATE|… FOR UPDATE|FOR UPDATE", ""},
	{"SELECT {1} FROM {2}", "SELECT {1} FROM …|SELECT {1}|SELECT", ""},
	{"UPDATE {1} SET owner = '', {2}", "UPDATE {1} SET owner = ''|SET owner = ''", ""},
	{"UPDATE {1} SET {2} WHERE {3} AND quantity >= {4}", "SET {2} … quantity >= {4}|UPDATE … quantity >= {4}|… quantity >= {4}|… >= {4}", ""},
	{"UPDATE {1} SET {2} WHERE {3} AND version = {4}", "SET {2} … version = {4}|UPDATE … version = {4}|… version = {4}", ""},
	{"UPDATE {1} SET {2} WHERE {3}", "UPDATE … SET {2}|SET {2}|UPDATE", ""},
	{"INSERT INTO {1} VALUES {2}", "INSERT INTO {1}|INSERT {1}|{1}", ""},
	{"DELETE FROM {1} WHERE {2}", "DELETE FROM {1}|DELETE {1}|DELETE", ""},
	{"GET {1} after {2}, wait {3}", "GET … after {2}|after {2}", ""},
	{"rw_acquire.lua {1} {2} read {3}", "rw_acquire.lua … read|… read|read", ""},
	{"rw_acquire.lua {1} {2} write {3}", "rw_acquire.lua … write|… write|write", ""},

	// Answers.
	{"NOREPLICAS {1}", "error", "错误"},
	{"error: {1}eadlock {2}", "deadlock", "死锁"},
	{"error: {1} due to lock timeout {2}", "timeout", "超时"},
	{"error: {1} wait timeout {2}", "timeout", "超时"},
	{"error: {1} could not obtain lock {2}", "locked", "已锁"},
	{"error: {1} NOWAIT is set.", "locked", "已锁"},
	{"error: {1} transaction is aborted{2}", "aborted", "已中止"},
	{"error: {1}nique constraint{2}", "exists", "已有"},
	{"error: UNIQUE constraint{1}", "exists", "已有"},
	{"error: {1}", "error", "错误"},
	{"rejected: {1}", "rejected", "拒绝"},
	{"refused{1}", "refused", "拒绝"},
}
