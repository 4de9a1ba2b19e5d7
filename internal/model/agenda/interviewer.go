package agenda

import (
	"context"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
)

// Level is a built-in interview.
type Level struct {
	Plan    string    // as the command takes it
	Title   i18n.Text // plain text
	Minutes int
}

// Levels lists the built-in interviews.
var Levels = []Level{{"junior", i18n.New("Junior", "初级"), 20}, {"senior", i18n.New("Senior", "高级"), 30}}

// Interviewer is a library that can write the pages of an interview.
type Interviewer interface {
	// WriteInterview draws new numbers for one of the [Levels], and writes its pages into a new folder
	// in the current one. It returns lines of plain text that say where they are, and what each is for.
	WriteInterview(ctx context.Context, plan string, lang i18n.Lang) (report string, err error)
}
