package sentence

import "github.com/lockstep-sim/lockstep/base/i18n"

// phrases holds the labels of pictures in English and Chinese, longest first. A form that leaves out an
// operand numbers the others. Each ID has a rule in internal/dev/truth.
var phrases = phrasebook{
	// Requests, by their command or their paraphrase.
	"command":      {{"%s", "%s"}},
	"result":       {{"%s → %s", "%s → %s"}, {"%[1]s", "%[1]s"}},
	"read-result":  {{"%s → %s", "%s → %s"}, {"reads %[2]s", "读到 %[2]s"}, {"%[1]s", "%[1]s"}},
	"write-result": {{"%s → %s", "%s → %s"}, {"write rejected", "写入被拒绝"}, {"rejected", "被拒绝"}},
	"abandons":     {{"%s → %s: gives up", "%s → %s：放弃"}, {"sees %[2]s: gives up", "看到 %[2]s：放弃"}},
	"repeats":      {{"%s, every %s", "%s，每 %s 一次"}, {"%[1]s", "%[1]s"}},
	"removes":      {{i18n.RemovesLock.En, i18n.RemovesLock.Zh}, {"%[1]s", "%[1]s"}},
	"spares":       {{"%s spares %s's lock", "%s 没动 %s 的锁"}, {"%[1]s", "%[1]s"}},
	"lock-set":     {{"%s: lock set", "%s：已加锁"}, {"%s", "%s"}},
	"lock-removed": {{"%s: lock removed", "%s：已删锁"}, {"%s", "%s"}},
	"new-expiry":   {{"%s: new expiry", "%s：重设过期时间"}, {"%s", "%s"}},
	"no-change":    {{"%s: no change", "%s：没有改动"}, {"%s", "%s"}},

	// Requests, by what they do.
	"renews":        {{"renews", "续期"}},
	"renews-every":  {{"renews every %s", "每 %s 续期"}, {"renews", "续期"}},
	"releases":      {{"releases", "释放"}},
	"releases-one":  {{"releases one hold", "释放一层"}, {"one hold less", "少一层"}},
	"withdraws":     {{"withdraws", "撤回"}},
	"asks-again":    {{"asks again", "再次加锁"}},
	"asks-to-read":  {{"asks to read", "要读锁"}, {"to read", "要读"}},
	"asks-to-write": {{"asks to write", "要写锁"}, {"to write", "要写"}},
	"asks-for":      {{"asks for %s", "请求 %s"}, {"asks again", "再次加锁"}},
	"wants":         {{"wants %s", "要 %s"}},

	// Data.
	"reads":  {{"reads %s", "读到 %s"}, {"reads", "读取"}},
	"writes": {{"writes %s", "写入 %s"}, {"writes", "写入"}},
	"overwrites": {
		{"writes %s over %s's %s", "用 %s 覆盖 %s 的 %s"}, {"writes %[1]s", "写入 %[1]s"}, {"writes", "写入"},
	},
	"writes-elsewhere": {
		{"writes %s on another connection", "用另一个连接写入 %s"}, {"%s, other connection", "换连接写入 %s"},
		{"%s, no lock", "无锁写入 %s"}, {"writes %s", "写入 %s"}, {"writes", "写入"},
	},
	"write-fails":    {{"write fails", "写入失败"}, {"fails", "失败"}},
	"writes-token":   {{"writes %s, token %d", "写入 %s，token %d"}, {"writes %[1]s", "写入 %[1]s"}, {"writes", "写入"}},
	"takes":          {{"takes %d", "扣减 %d"}},
	"write-rejected": {{"write rejected", "写入被拒绝"}, {"rejected", "被拒绝"}},
	"token-again":    {{"token %d again", "token 又是 %d"}, {"token %d", "token %d"}},
	"token":          {{"token %d", "token %d"}},
	"cache-miss":     {{"cache miss", "缓存未命中"}, {"miss", "未命中"}},
	"query":          {{"query", "查库"}},
	"holds-seat":     {{"holds", "占座"}},
	"pays":           {{"pays", "付款"}},
	"buys":           {{"buys", "出票"}},
	"refund":         {{"refund", "退款"}},
	"check":          {{"check", "查询"}},
	"count":          {{"count", "计数"}},
	"insert":         {{"insert", "插入"}},
	"lock":           {{"lock", "加锁"}},
	"unlock":         {{"unlock", "释放"}},

	// A scenario's own statements.
	"statement-got":   {{"%s → %s", "%s → %s"}, {"%[1]s", "%[1]s"}},
	"statement-fails": {{"%s fails: %s", "%s 失败：%s"}, {"%[1]s fails", "%[1]s 失败"}},
	"keeps":           {{"%s = %s", "%s = %s"}},
	"keeps-more":      {{"%s, %s", "%s，%s"}, {"%[1]s, …", "%[1]s，…"}},
	"statement-sets":  {{"%s → %s", "%s → %s"}, {"%[1]s", "%[1]s"}},
	"locks-rows":      {{"locking read", "加锁读"}, {"locks", "加锁"}},
	"locks-and":       {{"locks, %s", "加锁读，%s"}, {"%s", "%s"}},
	"takes-snapshot":  {{"%s takes the snapshot", "%s 建立快照"}, {"takes the snapshot", "建立快照"}, {"snapshot", "快照"}},
	"misses": {
		{"%s, misses %s's uncommitted write", "%s，看不到 %s 未提交的写入"}, {"%s, misses %s's write", "%s，看不到 %s 的写入"},
		{"misses %[2]s's write", "看不到 %[2]s 的写入"}, {"%[1]s", "%[1]s"},
	},
	"outdated": {
		{"%s from an old snapshot, really %s", "%s 来自旧快照，实际是 %s"}, {"%s, really %s", "%s，实际是 %s"}, {"%[1]s", "%[1]s"},
	},

	// Failures.
	"refused":        {{"refused", "被拒"}},
	"lock-refused":   {{"%s: refused", "%s：被拒"}, {"refused", "被拒"}},
	"refused-by-own": {{"refused by its own lock", "被自己的锁挡住"}, {"refused", "被拒"}},
	"skips-job":      {{"refused: skips the job", "被拒：跳过任务"}, {"refused", "被拒"}},
	"sent-away":      {{`told only "no": leaves`, "只返回“失败”：放弃"}, {`"no": leaves`, "“失败”：放弃"}},
	"busy":           {{"busy", "忙"}},
	"busy-retries":   {{"busy: retries", "忙：稍后重试"}, {"busy", "忙"}},
	"gives-up":       {{"gives up", "放弃"}},
	"no-reply":       {{"no reply", "没有响应"}},
	"error":          {{"error", "出错"}},
	"gets-nothing":   {{"gets nothing", "没有取到"}},
	"rolled-back":    {{"rolled back", "被回滚"}},
	"not-confirmed":  {{"not confirmed", "未确认"}},
	"unlock-fails":   {{"unlock fails", "解锁失败"}},
	"unlock-unsent":  {{"unlock: nothing sent", "解锁：没发请求"}, {"unlock fails", "解锁失败"}},
	"returns":        {{"returns early", "提前返回"}, {"returns", "返回"}},
	"returns-if":     {{"%s is %s: returns early", "%s 是 %s，提前返回"}, {"%s is %s: returns", "%s 是 %s，返回"}, {"returns", "返回"}},
	"fails-if":       {{"%s is %s: fails", "%s 是 %s，失败"}, {"fails", "失败"}},
	"work-fails":     {{"work fails", "业务失败"}},

	// Beliefs. A client's tenure is its "lease" or its "session".
	"read-lock":     {{"read lock", "读锁"}, {"read", "读"}},
	"write-lock":    {{"write lock", "写锁"}, {"write", "写"}},
	"mistaken":      {{"thinks it has the lock", "以为自己持有锁"}, {"thinks it has it", "以为持有"}, {"unaware", "不知情"}},
	"counts-on":     {{"%s still counts on it", "%s 仍以为持有"}, {"unaware", "不知情"}},
	"counts-until":  {{"%s's %s, until %s", "%s 的%s，%s 到期"}, {"until %[3]s", "至 %[3]s"}},
	"time-left":     {{"%s's %s: %s left", "%s 的%s：还剩 %s"}, {"%[3]s left", "还剩 %[3]s"}},
	"lease-over":    {{"lease over", "锁已失效"}, {"overdue", "已超期"}},
	"both-work":     {{"%s and %s work at once", "%s 和 %s 同在临界区"}, {"both at work", "同时执行"}},
	"works-on":      {{"works on, lease over", "已丢锁，仍在执行"}, {"lease over", "锁已失效"}, {"overdue", "已超期"}},
	"not-done":      {{"counts it lost, not done", "认为锁已丢，还在执行"}, {"not done", "还在执行"}},
	"ping":          {{"ping → OK", "心跳正常"}, {"ping", "心跳"}},
	"works-knowing": {{"knows, and works on", "明知丢锁，仍在执行"}, {"works on", "仍在执行"}},
	"works-after":   {{"has released, works on", "已释放，仍在执行"}, {"released", "已释放"}},
	"works-holding": {{"%s under the lock", "持锁%s"}, {"%s", "%s"}},
	"stops-work":    {{"gives the lock up, and stops", "放弃锁，中止业务"}, {"stops", "停下"}},
	"own-deadline":  {{"own deadline: stops", "本地计时到期：停止"}, {"own deadline", "本地到期"}},

	// Leases and sessions, and their ends.
	"lease":         {{"lease: %s", "锁 TTL %s"}, {"%s", "%s"}},
	"idle-timeout":  {{"idle timeout: %s", "空闲超时：%s"}, {"idle: %s", "空闲：%s"}},
	"session":       {{"%s's session", "%s 的会话"}, {"session", "会话"}},
	"session-stays": {{"%s's session stays open", "%s 的会话一直有效"}, {"session open", "会话还在"}},
	"no-expiry":     {{"no expiry", "没有过期时间"}},
	"key-stays":     {{"this key never drains", "key 永不过期"}},
	"row-stays":     {{"this row never drains", "这一行永不过期"}},
	"expires":       {{"expires", "过期"}},
	"owner-expires": {{"%s's %s expires", "%s 的%s过期"}, {"expires", "过期"}},
	"silence":       {{"expires: %s of silence", "过期：%s 无心跳"}, {"expires", "过期"}},
	"twice-ttl":     {{"expires: 2 × TTL %s", "过期：2 × TTL %s"}, {"expires", "过期"}},
	"lease-ends":    {{"lease ends", "锁过期"}, {"ends", "失效"}},
	"ends":          {{"ends", "失效"}},
	"owner-ends":    {{"%s's %s ends", "%s 的%s失效"}, {"ends", "失效"}},
	"ends-early":    {{"ends early", "提前失效"}, {"ends", "失效"}},
	"session-cut":   {{"%s's session ends early", "%s 的会话提前失效"}, {"ends early", "提前失效"}, {"ends", "失效"}},
	"revoked":       {{"%s's lease is revoked", "%s 的 Lease 被撤销"}, {"ends early", "提前失效"}, {"ends", "失效"}},
	"hangs-up":      {{"%s's connection closes", "%s 的连接断开"}, {"closed", "断开"}},
	"closes":        {{"closes its session", "关闭会话"}, {"closes", "关闭"}},
	"reconnects":    {{"back, same session", "重连，会话不变"}, {"back", "重连"}},
	"lock-delay":    {{"lock-delay", "lock-delay"}, {"delay", "延迟"}},

	// Waiting.
	"waits-for":       {{"waits for %s", "等待 %s"}},
	"waits-behind":    {{"waits for %s: %s", "等待 %s：%s"}, {"waits for %[1]s", "等待 %[1]s"}},
	"waits-for-self":  {{"waits for itself", "在等自己"}},
	"waits-for-pool":  {{"waits for the pool", "等连接池"}},
	"insert-waits":    {{"insert waits", "插入被阻塞"}},
	"still-waits":     {{"still waits", "仍在等待"}},
	"watches":         {{"watches %s", "监听 %s"}},
	"woken":           {{"woken", "被唤醒"}},
	"woken-to-own":    {{"gets the lock", "拿到锁"}, {"woken", "被唤醒"}},
	"woken-in-vain":   {{"woken for nothing", "无效唤醒"}, {"woken", "被唤醒"}},
	"crowd-woken":     {{"%d woken", "%d 个被唤醒"}},
	"crowd-wrong":     {{"%d acting without the lock", "%d 个无锁仍在执行"}, {"%d without the lock", "%d 个没有锁"}},
	"wakes":           {{"release wakes %d of %d", "释放唤醒 %d/%d 个"}},
	"waits-in-server": {{"%d wait in the server: no wake-ups", "%d 个在服务端阻塞：无需唤醒"}, {"wakes nobody", "无需唤醒"}},
	"own-timer":       {{"own timer: tries again", "定时器到点：重试"}, {"own timer", "定时器"}},
	"free-for":        {{"free for %s", "空闲 %s"}, {"%s", "%s"}},

	// The operands of these are other phrases.
	"waits-to": {{"%s: %s", "%s：%s"}, {"%[1]s: waits", "%[1]s：等待"}, {"%[2]s", "%[2]s"}},
	"deadlock": {{"%s: deadlock", "%s：死锁"}, {"deadlock", "死锁"}},

	// Faults. Most have the words of their fact.
	"crash":            {{"crash", "崩溃"}},
	"exits":            {{"exits", "退出"}},
	"vanishes":         {{"machine vanishes", "机器宕机"}, {"vanishes", "宕机"}},
	"restarts-empty":   {{"restarts, empty", "重启，数据丢失"}, {"empty", "清空重启"}},
	"restarts-old":     {{"restarts from a snapshot", "从快照重启"}, {"restart", "重启"}},
	"snapshot":         {{"snapshot", "快照"}},
	"split":            {{"network split", "网络分区"}, {"split", "分区"}},
	"side":             {{"cut off: side %d", "分区：第 %d 侧"}, {"side %d", "%d 侧"}},
	"network-is-whole": {{"network is whole", "网络恢复"}, {"healed", "恢复"}},
	"link-is-back":     {{"link is back", "连接恢复"}, {"back", "恢复"}},
	"no-server":        {{"no server in charge", "没有可用主节点"}, {"no server", "无主"}},
	"promoted":         {{"promoted", "升为主节点"}, {"promoted", "升为主"}},
	"promoted-empty": {
		{"promoted, without %s's key", "升为主节点，没有 %s 的锁"}, {"promoted, no key", "升为主，没有锁"}, {"promoted", "升为主"},
	},

	// Takeovers.
	"new-leader": {{"new leader", "新 leader"}},
	"leader-knows": {
		{"new leader knows %s's lock", "新 leader 记得 %s 的锁"}, {"knows %s's lock", "记得 %s 的锁"}, {"new leader", "新 leader"},
	},
	"standby": {{"standby takes over", "从库接管"}, {"standby", "接管"}},
	"standby-knows": {
		{"standby knows %s's lock", "从库记得 %s 的锁"}, {"knows %s's lock", "记得 %s 的锁"}, {"standby", "接管"},
	},
	"standby-never-got": {
		{"standby never got %s's row", "从库没收到 %s 的锁记录"}, {"never got %s's row", "没收到 %s 的记录"}, {"standby", "接管"},
	},
	"standby-lacks": {
		{"standby, without %s's lock", "从库接管，没有 %s 的锁"}, {"without %s's lock", "没有 %s 的锁"}, {"standby", "接管"},
	},
	"standby-still-has": {
		{"standby still has %s's row", "从库还留着 %s 的锁记录"}, {"still has %s's row", "还留着 %s 的记录"}, {"standby", "接管"},
	},

	// Messages that are lost, late or prevented.
	"lost":       {{"%s: lost", "%s：丢失"}, {"lost", "丢失"}},
	"reply-lost": {{"reply to %s: lost", "%s 的响应：丢失"}, {"reply: lost", "响应：丢失"}, {"lost", "丢失"}},
	"late":       {{"%s: %s late", "%s：晚到 %s"}, {"%[2]s late", "晚到 %[2]s"}},
	"reply-late": {
		{"reply to %s: %s late", "%s 的响应：晚到 %s"}, {"reply: %[2]s late", "响应：晚到 %[2]s"}, {"%[2]s late", "晚到 %[2]s"},
	},
	"write-late": {
		{"%s's write: %s late", "%s 的写入：晚到 %s"}, {"write: %[2]s late", "写入：晚到 %[2]s"}, {"%[2]s late", "晚到 %[2]s"},
	},
	"token-late": {
		{"%s's write, token %[3]d: %[2]s late", "%s 的写入，token %[3]d：晚到 %[2]s"},
		{"token %[3]d: %[2]s late", "token %[3]d：晚到 %[2]s"}, {"%[2]s late", "晚到 %[2]s"},
	},
	"gets-error":        {{"%s: error", "%s：报错"}, {"error", "报错"}},
	"gets-no-answer":    {{"%s: no answer", "%s：没有响应"}, {"no answer", "无响应"}},
	"never-sent":        {{"%s: never sent", "%s：没能发出"}, {"never sent", "没能发出"}},
	"never-arrives":     {{"never arrives", "未能送达"}, {"lost", "丢失"}},
	"copy-of-release":   {{"copy of the release", "同步释放操作"}, {"copy", "同步"}},
	"proposes":          {{"%s", "%s"}},
	"copy-sent":         {{"copy", "同步"}},
	"copy-logged":       {{"stored", "已写入"}},
	"majority-suffices": {{"%d of %d suffice: OK", "%d/%d 写入即可：OK"}, {"majority: OK", "过半：OK"}},
	"too-few-up":        {{"%d of %d up: no majority", "只剩 %d/%d，未过半"}, {"no majority", "未过半"}},
	"copy-of-key":       {{"copy of %s's key", "同步 %s 的锁"}, {"copy of %s", "同步 %s"}, {"copy", "同步"}},
}
