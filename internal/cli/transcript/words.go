package transcript

import "github.com/lockstep-sim/lockstep/internal/base/i18n"

// The heading and the summary.
var (
	labelled      = i18n.New("%s: %s", "%s：%s")
	mustBreak     = i18n.New("Variant %s, which has to break: %s", "变体 %s，必须违反：%s")
	mustHold      = i18n.New("Variant %s, which must break nothing", "变体 %s，不得违反任何不变量")
	mustKeepData  = i18n.New("Variant %s, which has to keep the data right and to break: %s", "变体 %s，数据必须保持正确，但必须违反：%s")
	noVerdict     = i18n.New("Variant %s", "变体 %s")
	changedParams = i18n.New("Changed parameters: %s", "改动的参数：%s")
	addedFaults   = i18n.New("Added with --if: %s", "用 --if 添加：%s")
	stepByStep    = i18n.New("Step by step", "逐步过程")
	withoutChange = i18n.New("This text describes the run without your change.", "下文讲的是改动之前的运行。")
	otherVariants = i18n.New("Further variants, each with --variant NAME: %s", "其他变体（用 --variant 名称 查看）：%s")
	inTheEnd      = i18n.New("In the end", "结论")
	afterStep     = i18n.New("After step %d of %d, at %s:", "第 %d 步（共 %d 步，%s）之后：")
	notFinished   = i18n.New("The run ends at %s. Not finished: %s", "运行在 %s 结束。尚未完成：%s")
	overlapNotice = i18n.New("Notice: %s and %s work at once from %s to %s. \"check one-at-work\" makes that a violation.", "注意：%s 和 %s 从 %s 到 %s 同时在工作。加上 check one-at-work，这就算违反不变量。")
	noneBroken    = i18n.New("No invariant broke.", "没有违反任何不变量。")
	someBroken    = i18n.New("Broken invariants: %s", "违反的不变量：%s")
)

// Steps.
var (
	begins        = i18n.New("%s begins: %s", "%s 开始：%s")
	inParentheses = i18n.New(" (%s)", "（%s）")
	sends         = i18n.New("%s sends to %s: %s", "%s 发给 %s：%s")
	executes      = i18n.New("%s executes for %s: %s; answer: %s", "%s 为 %s 执行：%s；应答：%s")
	pushes        = i18n.New("%s sends to %s unasked: %s", "%s 主动发给 %s：%s")
	getsAnswer    = i18n.New("%s gets from %s the answer to %s: %s", "%s 收到 %s 对 %s 的应答：%s")
	getsMessage   = i18n.New("%s gets from %s: %s", "%s 收到 %s 发来的：%s")
	inTransit     = i18n.New("From %s to %s: %s", "从 %s 到 %s：%s")
	faultAt       = i18n.New("Fault at %s: %s", "故障，%s：%s")
	groupFault    = i18n.New("Fault: %s", "故障：%s")
)

// Keys, owners and beliefs.
var (
	keyGone          = i18n.New("%s: %s is gone", "%s：%s 已不存在")
	keyUnreachable   = i18n.New("%s: %s is not reachable", "%s：%s 无法访问")
	newValue         = i18n.New("%s is now %s", "%s 现在是 %s")
	newFencedValue   = i18n.New("%s is now %s, the largest token accepted %d", "%s 现在是 %s，接受过的最大令牌是 %d")
	keyWithoutExpiry = i18n.New("%s: %s = %s, which does not expire", "%s：%s = %s，永不过期")
	keyOfSession     = i18n.New("%s: %s = %s, as long as the session of %s", "%s：%s = %s，随 %s 的会话存在")
	keyExpires       = i18n.New("%s: %s = %s, which expires at %s", "%s：%s = %s，%s 到期")
	lockFree         = i18n.New("%s: %s is free", "%s：%s 空闲")
	lockOwned        = i18n.New("%s: %s belongs to %s", "%s：%s 属于 %s")
	lockShared       = i18n.New("%s: %s belongs to %s together", "%s：%s 由 %s 共同持有")
	lockByMajority   = i18n.New("%s: %s belongs to %s, by %d of %d servers", "%s：%s 属于 %s，%d/%d 台服务器如此记录")
	noMajority       = i18n.New("%s: no majority has %s; of %d servers %s", "%s：没有客户端在过半数的服务器上持有 %s；%d 台中 %s")
	serversOf        = i18n.New("%s has %d", "%s 有 %d 台")
	serversDown      = i18n.New("%d down", "停机 %d 台")
	ownerUnknown     = i18n.New("%s: no server can say who owns %s", "%s：没有服务器能回答 %s 归谁")
	believes         = i18n.New("%s believes it holds %s", "%s 认为自己持有 %s")
	believesUntil    = i18n.New("%s believes it holds %s until %s", "%s 认为自己持有 %s，直到 %s")
	believesNot      = i18n.New("%s no longer believes it holds %s", "%s 不再认为自己持有 %s")
	goesWrong        = i18n.New("%s (wrong)", "%s（出错）")
	staysRight       = i18n.New("%s (right)", "%s（正确）")
	semicolon        = i18n.New("; ", "；")
	violated         = i18n.New("VIOLATION of %s: %s", "违反不变量“%s”：%s")
	comma            = i18n.New(", ", "、")
)

// Expectations.
var (
	expectationsTitle   = i18n.New("Expectations:", "预期：")
	expectationLine     = i18n.New("line %d, %s: %s", "第 %d 行，%s：%s")
	statusMet           = i18n.New("ok", "符合")
	statusFailed        = i18n.New("FAILED", "不符合")
	statusNotApplicable = i18n.New("not applicable to the changed parameters", "不适用于改动后的参数")
	actual              = i18n.New("; got: %s", "；实际：%s")
	because             = i18n.New(", and ", "，而且")
	allMet              = i18n.New("%d of %[1]d met.", "%d 条全部符合。")
	someFailed          = i18n.New("%d of %d failed.", "%[2]d 条中有 %[1]d 条不符合。")
	someApply           = i18n.New("%d of %d are met; the others do not apply to the changed parameters.", "%[2]d 条中有 %[1]d 条符合，其余不适用于改动后的参数。")
)
