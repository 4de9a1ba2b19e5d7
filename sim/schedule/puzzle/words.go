package puzzle

import "github.com/lockstep-sim/lockstep/base/i18n"

// Note names a text of the card below the board.
type Note string

// The notes. In their Markdown, {0} stands for a client, a move or a number.
const (
	NotePatched     Note = "patched"
	NoteStillBreaks Note = "stillBreaks"
	NoteSurvived    Note = "survived"
	NoteSkipped     Note = "skipped" // the text of NoteSurvived if the replay has left moves out
	NoteAnew        Note = "anew"
	NoteCannot      Note = "cannot"
	NoteRefused     Note = "refused"
	NoteNoEffect    Note = "noEffect"
	NoteIdle        Note = "idle"
	NoteDeadEnd     Note = "deadEnd"
	NoteStuck       Note = "stuck"
	NoteIdea        Note = "idea"
	NoteTry         Note = "try"
	NoteGoBack      Note = "goBack"
	NoteNoWin       Note = "noWin"
	NoteNotSafe     Note = "notSafe"
	NoteSafe        Note = "safe"
	NoteShown       Note = "shown"
	NoteTakenBack   Note = "takenBack"
)

// Notes holds the Markdown of the notes that have a text of their own.
var Notes = map[Note]i18n.Text{
	NotePatched: i18n.New(
		"Will the moves that won still win? They are played again first.",
		"刚才复现问题的步骤还管用吗？先重放一遍看看。"),
	NoteSurvived: i18n.New(
		"**The same moves do not win.** More moves may reach the goal. Carry on, attack it anew, or call it safe.",
		"**刚才的步骤没能复现问题。** 再走几步也许能达成目标。可以接着走、重新试一次，或者判定它安全。"),
	NoteSkipped: i18n.New(
		"**The same moves do not win.** Some of its moves had no effect here. More moves may reach the goal. Carry on, attack it anew, or call it safe.",
		"**刚才的步骤没能复现问题。** 其中有的步骤在这里没有效果。再走几步也许能达成目标。可以接着走、重新试一次，或者判定它安全。"),
	NoteAnew: i18n.New(
		"Find another order that reaches the goal. If you think that there is none, call it safe.",
		"换个顺序来达成目标。如果你认为做不到，就判定它安全。"),
	NoteCannot:   i18n.New("{0} cannot move now.", "{0} 现在动不了。"),
	NoteRefused:  i18n.New("{0} asks again, and is refused again. The lock is still taken.", "{0} 又试了一次，还是失败：锁仍被占着。"),
	NoteNoEffect: i18n.New("That move changes nothing now.", "现在走这一步没有效果。"),
	NoteIdle:     i18n.New("The time passes, and no lease runs out.", "时间过去了，但没有锁过期。"),
	NoteDeadEnd:  i18n.New("**No win is left from here.** Undo with `u`, or start again with `r`.", "**从这里已经赢不了了。** 按 `u` 撤销，或按 `r` 重来。"),
	NoteStuck: i18n.New(
		"Nothing broke in this order. Start again with `r`, or call it safe with `s`.",
		"这个顺序没有出错。按 `r` 重来，或按 `s` 判定它安全。"),
	NoteTry:       i18n.New("Next: **{0}**.", "下一步：**{0}**。"),
	NoteGoBack:    i18n.New("There is a win, but not from here. Moves to undo with `u`: **{0}**.", "能赢，但从这里不行。请按 `u` 撤销 **{0}** 步。"),
	NoteNoWin:     i18n.New("There is no such gap. Call it safe with `s`.", "找不到这样的空隙。按 `s` 判定它安全。"),
	NoteTakenBack: i18n.New("No win was left, so the last moves are undone. From here there is one.", "刚才已经赢不了，所以撤销了几步。从这里还能赢。"),
}

// Titles holds the card's titles.
var Titles = map[Title]i18n.Text{
	TitleYourMove:    i18n.New("Your move", "该你了"),
	TitleDecided:     i18n.New("Decided: every order of steps now wins", "胜负已定：A、B 接下来按什么顺序走都能赢"),
	TitlePatched:     i18n.New("Does this change hold?", "这个改法防得住吗？"),
	TitleHint:        i18n.New("Hint", "提示"),
	TitleNotSafe:     i18n.New("No, it can still be broken", "不对，它还是会出错"),
	TitleYouBroke:    i18n.New("You broke it!", "复现成功！"),
	TitleBroken:      i18n.New("Broken", "问题出现了"),
	TitleStillBreaks: i18n.New("The same moves still break it", "同样的步骤，照样出错"),
	TitleRight:       i18n.New("Right: no order of these moves breaks it", "答对了：这些操作怎么排都不会出错"),
	TitleSafe:        i18n.New("No order of these moves breaks it", "这些操作怎么排都不会出错"),
}

// Title names a title of the card.
type Title string

// The titles.
const (
	TitleYourMove    Title = "yourMove"
	TitleDecided     Title = "decided"
	TitlePatched     Title = "patched"
	TitleHint        Title = "hint"
	TitleNotSafe     Title = "notSafe"
	TitleYouBroke    Title = "youBroke"
	TitleBroken      Title = "broken"
	TitleStillBreaks Title = "stillBreaks"
	TitleRight       Title = "right"
	TitleSafe        Title = "safe"
)

// Inputs holds the labels of the inputs that are no moves, by key.
var Inputs = map[string]i18n.Text{
	Undo:     i18n.New("undo", "撤销"),
	Restart:  i18n.New("restart", "重来"),
	Hint:     i18n.New("hint", "提示"),
	CallSafe: i18n.New("it is safe", "它是安全的"),
	PlayOut:  i18n.New("play out the rest", "走完剩下的"),
	ShowAll:  i18n.New("show me", "看答案"),
	GoOn:     i18n.New("show me one move", "替我走一步"),
}

// Onward holds the label of [GoOn] for the notes after which it shows no move.
var Onward = map[Note]i18n.Text{
	NotePatched:  i18n.New("replay the attack", "重放刚才的步骤"),
	NoteSurvived: i18n.New("attack it anew", "重新试一次"),
}

// States holds the words for a client's state.
var States = map[State]i18n.Text{
	Holds:    i18n.New("thinks it has the lock", "认为自己持有锁"),
	Mistaken: i18n.New("wrongly thinks it has the lock", "误以为自己持有锁"),
	Overdue:  i18n.New("works on, past its lease", "锁已丢失，仍在执行"),
	Waits:    i18n.New("has to wait", "正在等待"),
	Finished: i18n.New("has finished", "已结束"),
	Crashed:  i18n.New("has crashed", "已崩溃"),
}

// Empty stands for the items of a store that has none.
var Empty = i18n.New("empty", "空")
