package picture

import (
	"cmp"
	"fmt"
	"html"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/web/page"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

var (
	wordBroken        = scene.Text{En: "✗ broken: %s — %s", Zh: "✗ 违反：%s — %s"}
	wordLease         = scene.Text{En: "%s's lease, until %s", Zh: "%s 的租约，至 %s"}
	wordCountsOn      = scene.Text{En: "%s still counts on it", Zh: "%s 仍以为持有"}
	wordCountsOnUntil = scene.Text{En: "%s still counts on it, until %s", Zh: "%s 仍以为持有，至 %s"}
	wordUntil         = scene.Text{En: "until %s", Zh: "至 %s"}
	wordLeaseOver     = scene.Text{En: "lease over", Zh: "租约已结束"}
	wordPaused        = scene.Text{En: "paused", Zh: "暂停中"}
	wordWaiting       = scene.Text{En: "%d waiting", Zh: "%d 个在等待"}
	wordWoken         = scene.Text{En: "%d woken", Zh: "%d 个被唤醒"}
	wordLock          = scene.Text{En: "the lock, in its owner's row", Zh: "锁，画在持有者那一行"}
	wordHolds         = scene.Text{En: "believes it has the lock", Zh: "认为自己持有锁"}
	wordWrong         = scene.Text{En: "believes so, and is wrong", Zh: "这样认为，但错了"}
	wordWaits         = scene.Text{En: "waits", Zh: "等待"}
	wordMistaken      = scene.Text{En: "≠ still believes it has the lock", Zh: "≠ 仍以为自己持有锁"}
	wordLost          = scene.Text{En: "%s (lost)", Zh: "%s（丢失）"}
	wordUnderWay      = scene.Text{En: "%s (on its way)", Zh: "%s（在途中）"}
	wordCrowd         = scene.Text{En: "their messages are left out", Zh: "这些客户端的消息从略"}
)

// oneLine returns text without line breaks and control characters, cut to 300 characters.
func oneLine(text string) string { return flatten(scene.Plain(text).En) }

func flatten(text string) string { return strings.Join(strings.Fields(text), " ") }

// in returns a text in the picture's language, as one line.
func (v *view) in(t scene.Text) string { return flatten(t.In(string(v.source.Lang))) }

// say fills in one of the words above.
func (v *view) say(format scene.Text, args ...any) string { return fmt.Sprintf(v.in(format), args...) }

func (v *view) timed(step int, text string) string {
	return scene.Clock(v.Steps[step].At) + " · " + text
}

// role returns a lane's role, or "" for [scene.None].
func (v *view) role(lane int) trace.Role {
	if lane == scene.None {
		return ""
	}
	return v.Lanes[lane].Role
}

func (v *view) violation(broken scene.Violation) string {
	return v.say(wordBroken, oneLine(cmp.Or(v.texts.Invariants[broken.Invariant], broken.Invariant)), v.in(broken.Reason))
}

// brokenNow words the latest violation of each invariant in this instant.
func (v *view) brokenNow() (lines []string) {
	seen := map[string]bool{}
	for _, broken := range slices.Backward(v.Violations) {
		if broken.Step <= v.step && v.Steps[broken.Step].At == v.now.At && !seen[broken.Invariant] {
			seen[broken.Invariant] = true
			lines = append(lines, v.violation(broken))
		}
	}
	return lines
}

// deed words the current step without its reply. A command is attributed to its sender.
func (v *view) deed() string {
	if v.step == 0 {
		return ""
	}
	e := v.line.Trace.Event(v.now.Event)
	actor, text := e.Actor, v.in(v.now.Text)
	if e.Kind == trace.KindExec {
		actor = cmp.Or(e.Peer, actor)
	}
	if actor == "" {
		return text
	}
	return oneLine(actor) + ": " + text
}

// reply words the current step's reply, to follow its deed.
func (v *view) reply() string {
	if reply := v.in(v.now.Reply); reply != "" {
		return " → " + reply
	}
	return ""
}

var (
	htmlTag     = regexp.MustCompile(`(?s)<table.*?</table>|<[^>]*>`)
	beforeUnits = regexp.MustCompile(`(\d) (m?s)\b`)
)

// narration returns the plain text of this instant's latest mark, or else words the step.
func (v *view) narration() string {
	for _, mark := range slices.Backward(v.line.Trace.Marks()) {
		body := v.texts.Narration[mark.Name].Body
		if body != "" && mark.Step <= v.now.Event && v.line.At(mark.Step) == v.line.At(v.now.Event) {
			plain := html.UnescapeString(htmlTag.ReplaceAllString(string(page.Markdown(body, nil)), ""))
			return beforeUnits.ReplaceAllString(flatten(scene.Clean(plain)), "$1\u00a0$2")
		}
	}
	return v.deed() + v.reply()
}

// headline returns the current headline as one line.
func (v *view) headline() string {
	h := v.Headlines[v.now.Headline]
	var sides []string
	for _, side := range h.Sides {
		sides = append(sides, v.in(side.Label)+": "+v.in(side.Value))
	}
	return strings.Join(sides, " "+cmp.Or(h.Sign, "·")+" ")
}
