package player

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/timeline/moment"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/panel"
	"github.com/lockstep-sim/lockstep/tui/internal/runview"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

var (
	textCommand = i18n.New("This command opens this moment", "这条命令可以打开此刻")
	textCopied  = i18n.New("It is on the clipboard, if your terminal allows that.", "如果终端允许，它已复制到剪贴板。")
)

// command returns the shell command that opens the cursor's step, or "" if there is none.
func (p *Player) command() string {
	if p.loader.lab == nil {
		return ""
	}
	return p.loader.lab.Command(p.run.setup, moment.Name(p.run.Trace, p.shownStep()))
}

func (p *Player) copyCommand() {
	command := p.command()
	p.app.Copy(command)
	p.open(&dialog{keys: []screen.Key{p.closeKey(txt.HintBack)}, panel: func() *panel.Panel {
		b := p.newPanel(p.tr(textCommand), looks.Yours)
		for _, line := range runview.WrapCommand(command, b.Measure()) {
			b.Say(line, looks.Title)
		}
		b.Gap()
		b.Say(p.tr(textCopied), looks.Dim)
		return b
	}})
}
