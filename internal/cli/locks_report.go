package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"
	"unicode/utf16"

	"github.com/charmbracelet/x/ansi"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// locksVersion is the version of the JSON of the locks command.
const locksVersion = 1

// lockReport is a lock as it was before --free. Nil means unknown.
type lockReport struct {
	Version      int             `json:"version"`
	Server       string          `json:"server"`
	Key          string          `json:"key"`
	Held         bool            `json:"held"`
	Holders      []*holderReport `json:"holders"`
	Waiters      []string        `json:"waiters"`
	WaitersKnown bool            `json:"waiters_known"` // false if there may be more
}

type holderReport struct {
	Value     string         `json:"value"`
	Owner     *string        `json:"owner"`
	Until     *time.Time     `json:"until"` // on this machine's clock
	Remaining *time.Duration `json:"remaining_ns"`
	Token     *lock.Token    `json:"token,string"`       // it may not fit a float64
	Minority  bool           `json:"minority,omitempty"` // too few servers have it to hold the lock
	Detail    string         `json:"detail,omitempty"`
	Result    freeResult     `json:"result,omitempty"`
	holder    lock.Holder
}

// freeResult is the outcome of --free for one holder.
type freeResult string

const (
	resultFreed   freeResult = "freed"
	resultKept    freeResult = "kept"    // the user did not agree
	resultChanged freeResult = "changed" // the grant had ended meanwhile
	resultFailed  freeResult = "failed"  // the request may still have taken effect
)

// lockWords are the texts of the locks command in one language.
type lockWords struct {
	key, server, state, value, owner, until, token, detail, waiters               string
	free, held, shared, minority, unknown, none, perhapsMore, remaining, question string
	results                                                                       map[freeResult]string
}

var locksWords = map[i18n.Lang]lockWords{
	i18n.English: {
		key: "key", server: "server", state: "state", value: "value", owner: "owner",
		until: "until", token: "token", detail: "detail", waiters: "waiters",
		free: "free", held: "held", shared: "held by %d", unknown: "unknown", none: "none",
		minority:    "not held: no value is on a majority of the servers",
		perhapsMore: "(others unknown)", remaining: "%s (in %v, unless renewed)",
		question: "\nA running holder works on until its next renewal, beside its successor.\nFree %s? [y/N] ",
		results: map[freeResult]string{
			resultFreed:   "Freed %s.",
			resultKept:    "Kept %s.",
			resultChanged: "Not freed: %s no longer holds the lock. Run the command again to see who does.",
		},
	},
	i18n.Chinese: {
		key: "键", server: "服务器", state: "状态", value: "值", owner: "持有者",
		until: "到期", token: "令牌", detail: "详情", waiters: "等待者",
		free: "空闲", held: "已被持有", shared: "有 %d 个持有者", unknown: "未知", none: "无",
		minority:    "无人持有：没有哪个值存在于多数服务器上",
		perhapsMore: "（其余未知）", remaining: "%s（若不续期，还剩 %v）",
		question: "\n仍在运行的持有者要到下次续期才会发现，此前会与新持有者同时工作。\n强制释放 %s？[y/N] ",
		results: map[freeResult]string{
			resultFreed:   "已释放 %s。",
			resultKept:    "已保留 %s。",
			resultChanged: "未释放：%s 已不再持有这把锁。请重新运行命令，查看当前持有者。",
		},
	},
}

func newLockReport(server, key string, s lock.State, now time.Time) lockReport {
	r := lockReport{
		Version: locksVersion, Server: server, Key: key,
		Holders: []*holderReport{}, Waiters: append([]string{}, s.Waiters...), WaitersKnown: s.WaitersKnown,
	}
	for _, h := range s.Holders {
		r.Held = r.Held || !h.Minority
		r.Holders = append(r.Holders, &holderReport{
			Value: h.ID, Minority: h.Minority, Detail: h.Detail, holder: h,
			Owner:     ifKnown(h.Owner != "", h.Owner),
			Until:     ifKnown(h.HasRemaining, now.Add(h.Remaining).UTC().Truncate(time.Millisecond)),
			Remaining: ifKnown(h.HasRemaining, h.Remaining),
			Token:     ifKnown(h.HasToken, h.Token),
		})
	}
	return r
}

func ifKnown[T any](known bool, v T) *T {
	if !known {
		return nil
	}
	return &v
}

func (r lockReport) state(w lockWords) string {
	n := 0
	for _, h := range r.Holders {
		if !h.Minority {
			n++
		}
	}
	switch {
	case n > 1:
		return fmt.Sprintf(w.shared, n)
	case n == 1:
		return w.held
	case len(r.Holders) > 0:
		return w.minority
	}
	return w.free
}

func (r lockReport) text(w lockWords) string {
	blocks := []string{labelled(w.key, r.Key) + labelled(w.server, r.Server) + labelled(w.state, r.state(w)) + r.waitersText(w)}
	for _, h := range r.Holders {
		blocks = append(blocks, h.text(w))
	}
	return strings.Join(blocks, "\n")
}

func (r lockReport) waitersText(w lockWords) string {
	switch {
	case len(r.Waiters) == 0 && r.WaitersKnown:
		return labelled(w.waiters, w.none)
	case len(r.Waiters) == 0:
		return labelled(w.waiters, w.unknown)
	case r.WaitersKnown:
		return labelled(w.waiters, r.Waiters...)
	}
	return labelled(w.waiters, r.Waiters...) + labelled("", w.perhapsMore)
}

func (h *holderReport) text(w lockWords) string {
	owner, until, token := w.unknown, w.unknown, w.unknown
	if h.Owner != nil {
		owner = *h.Owner
	}
	if h.Until != nil {
		until = fmt.Sprintf(w.remaining, h.Until.Format(time.DateTime+" MST"), h.Remaining.Round(time.Millisecond))
	}
	if h.Token != nil {
		token = fmt.Sprint(*h.Token)
	}
	text := labelled(w.value, h.Value) + labelled(w.owner, owner) + labelled(w.until, until) + labelled(w.token, token)
	if h.Detail != "" {
		text += labelled(w.detail, h.Detail)
	}
	return text
}

// labelled returns a line for each value, with the label on the first. It quotes
// values that could act as terminal codes.
func labelled(label string, values ...string) string {
	const column = 9
	var b strings.Builder
	for _, v := range values {
		fmt.Fprintf(&b, "%s%*s%s\n", label, column-ansi.StringWidth(label), "", script.Printable(v))
		label = ""
	}
	return b.String()
}

// encode writes JSON. It also escapes the unprintable characters that package json
// lets through, such as C1 controls and changes of the writing direction.
func (r lockReport) encode(out io.Writer) error {
	data, err := json.MarshalIndent(r, "", "  ")
	if err != nil {
		return err
	}
	var b strings.Builder
	for _, c := range string(data) {
		if c == '\n' || strconv.IsPrint(c) {
			b.WriteRune(c)
			continue
		}
		for _, unit := range utf16.AppendRune(nil, c) {
			fmt.Fprintf(&b, `\u%04x`, unit)
		}
	}
	_, err = fmt.Fprintln(out, b.String())
	return err
}
