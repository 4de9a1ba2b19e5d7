package cli

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/internal/analysis/search"
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

const (
	redrawEvery = 100 * time.Millisecond
	// longOverrun is the time past --budget after which a log gets a notice. A terminal shows any overrun.
	longOverrun = 5 * time.Second
)

// searchStatus is the latest progress that a search has reported.
type searchStatus struct {
	runs, core int
	found      bool
}

func (s searchStatus) text() i18n.Text {
	text := i18n.Sprintf("Searching: %d stories", "正在搜索：已试 %d 个场景", s.runs)
	if s.runs < s.core {
		text = i18n.Sprintf("Searching: %d of %d standard stories", "正在搜索：已试 %d 个标准场景，共 %d 个", s.runs, s.core)
	}
	if s.found {
		text = i18n.Sprintf("%v; a defect is found, Ctrl-C shows it", "%v；已发现缺陷，按 Ctrl-C 立即查看", text)
	}
	return text
}

// overrunText names the work that a budget does not cut short.
func (s searchStatus) overrunText(overrun time.Duration) i18n.Text {
	work := i18n.New("confirming the results", "确认结果")
	if s.runs == 0 {
		work = i18n.New("trying the lock without faults", "做无故障的试运行")
	}
	return i18n.Sprintf("%v over the budget: still %v", "已超时 %v：仍在%v", overrun.Truncate(time.Second), work)
}

// searchWithProgress runs a search, and shows its progress on standard error.
func (a *app) searchWithProgress(ctx context.Context, subject search.Subject, flags *breakFlags) (*search.Report, error) {
	opts := flags.options()
	if opts.Budget > 0 { // a driver's start counts too
		opts.Budget = max(opts.Budget-time.Since(flags.began), time.Nanosecond)
	}
	var status atomic.Pointer[searchStatus]
	status.Store(&searchStatus{})
	opts.Progress = func(t search.Tried, core int, found bool) { status.Store(&searchStatus{t.Runs(), core, found}) }

	var drawing sync.WaitGroup
	defer drawing.Wait()
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	drawing.Go(func() { a.showProgress(ctx, flags, status.Load) })
	return search.Search(ctx, subject, opts)
}

// showProgress redraws the status until ctx ends. It has its own timer, because a search reports
// nothing while it confirms a finding.
func (a *app) showProgress(ctx context.Context, flags *breakFlags, status func() *searchStatus) {
	defer a.progress("")
	for {
		var overrun time.Duration
		if flags.opts.Budget > 0 {
			overrun = time.Since(flags.began) - flags.opts.Budget
		}
		text := status().text()
		if overrun >= time.Second {
			text = status().overrunText(overrun)
		}
		if overrun >= longOverrun && !canRedraw(a.errOut) {
			a.notice(text.In(flags.lang))
			return
		}
		a.progress(text.In(flags.lang))
		select {
		case <-ctx.Done():
			return
		case <-time.After(redrawEvery):
		}
	}
}
