package player

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// fakeLab adds questions, changes, a search and a file to the sample lessons. A fault is
// named after its effect: "short" has none, "long" breaks a rule, "wrong" is an error,
// "slow" never ends and "cut" gives another run. Package tui tests the real library.
type fakeLab struct {
	screentest.Fixtures
	saves    chan error // what each save of the file brings; nil if there is no file
	calls    int        // of Next
	misfit   error      // fails every Try
	broken   string     // a variant that does not run
	title    string     // replaces the title of every lesson, unless it is empty
	variants int        // how many variants each lesson keeps; 0 means all
	tour     []string   // replaces the route of every lesson, unless it is nil
}

func (l *fakeLab) Chapters(lang i18n.Lang) []catalog.Chapter {
	chapters := slices.Clone(l.Fixtures.Chapters(lang))
	for i := range chapters {
		lessons := slices.Clone(chapters[i].Lessons)
		for j := range lessons {
			if l.tour != nil {
				lessons[j].Tour = l.tour
			}
			lessons[j].Title = cmp.Or(l.title, lessons[j].Title)
			lessons[j].Variants = lessons[j].Variants[:cmp.Or(l.variants, len(lessons[j].Variants))]
		}
		chapters[i].Lessons = lessons
	}
	return chapters
}

// withLab returns the content of a fake that is both the library and the lab.
func withLab(fake interface {
	catalog.Library
	catalog.Lab
}) *catalog.Content {
	return &catalog.Content{Library: fake, Lab: fake}
}

func english(text string) catalog.Translations { return catalog.Translations{i18n.English: text} }

func adding(c catalog.Change, fault string) catalog.Change {
	return catalog.Change{If: append(slices.Clone(c.If), fault)}
}

func (l *fakeLab) Open(ctx context.Context, id, variant string) (*catalog.Recording, error) {
	if variant == l.broken {
		return nil, errors.New("too many steps")
	}
	rec, err := l.Fixtures.Open(ctx, id, variant)
	if err != nil {
		return nil, err
	}
	text := rec.Texts[i18n.English]
	for _, step := range []int{8, 22, 23} {
		text.Predictions = append(text.Predictions, catalog.Prediction{
			Event: step, Text: fmt.Sprintf("Who owns it after step %d?", step), Answer: 2,
			Choices: []catalog.Choice{{Text: "A"}, {Text: "B", Variants: []string{"compare-and-delete"}}, {Text: "nobody"}},
		})
	}
	return &catalog.Recording{Trace: rec.Trace, Texts: map[i18n.Lang]catalog.Explanations{i18n.English: text}}, nil
}

func (*fakeLab) Offers(_ context.Context, s catalog.Setup, _ int) (offers []catalog.Offer, _ error) {
	for _, faults := range [][]string{{"long", "short"}, {"wrong"}, {"slow"}, {"cut"}} {
		offer := catalog.Offer{Subject: english("A")}
		for _, f := range faults {
			offer.Options = append(offer.Options, catalog.OfferOption{Text: english("pauses " + f), Length: f, Change: adding(s.Change, f)})
		}
		offers = append(offers, offer)
	}
	return offers, nil
}

func (l *fakeLab) Try(ctx context.Context, s catalog.Setup) (*catalog.Trial, error) {
	if l.misfit != nil {
		return nil, l.misfit
	}
	run := tracetest.MisDelete(s.Variant)
	switch s.Change.If[len(s.Change.If)-1] {
	case "wrong":
		return nil, errors.New("no such fault")
	case "slow":
		<-ctx.Done()
		return nil, ctx.Err()
	case "cut":
		run = trace.New(run.Header(), []trace.Event{*run.Event(1), *run.Event(2), *run.Event(3)}, nil)
	}
	name, breaks := strings.Join(s.Change.If, "+"), slices.Contains(s.Change.If, "long")
	return &catalog.Trial{
		Recording: &catalog.Recording{Trace: run}, Name: catalog.Translations{i18n.English: name, i18n.Chinese: "改" + name},
		Matters: breaks, Breaks: breaks, Effect: english("The effect."), Step: 15,
	}, nil
}

func (*fakeLab) Threshold(context.Context, catalog.Setup) (*catalog.Threshold, error) {
	return &catalog.Threshold{Text: english("The threshold."), Length: "long", Change: catalog.Change{If: []string{"long"}}}, nil
}

func (l *fakeLab) Search(catalog.Setup) catalog.Search {
	l.calls = 0
	return l
}

// Next runs until it is stopped, and finds something when it is continued.
func (l *fakeLab) Next(ctx context.Context, report func(catalog.SearchProgress)) (*catalog.SearchResult, error) {
	l.calls++
	if l.calls > 1 {
		return &catalog.SearchResult{Title: english("Broken"), Found: true, Change: catalog.Change{If: []string{"long"}}, Step: 15}, nil
	}
	report(catalog.SearchProgress{Faults: 1, Tried: 290, Of: 412})
	<-ctx.Done()
	return &catalog.SearchResult{Title: english("Stopped"), More: true}, nil
}

func (*fakeLab) Save(context.Context, catalog.Setup, string, string) (string, error) {
	return "", errors.New("read-only file system")
}

func (*fakeLab) Download(context.Context, catalog.Setup) (string, []byte, error) {
	return "", nil, errors.New("only the page asks for the file")
}

func (*fakeLab) Command(s catalog.Setup, at string) string {
	return fmt.Sprint("play ", s.Variant, " ", at, " ", s.Change.If)
}

func (l *fakeLab) Watches(string) bool { return l.saves != nil }

func (l *fakeLab) Reload(context.Context) (string, error) {
	select {
	case err := <-l.saves:
		if err != nil {
			return "", err
		}
		return tracetest.MisDeleteID, nil
	default:
		return "", nil
	}
}

// session runs a player as Bubble Tea does, with concurrent commands, but in virtual time.
type session struct {
	*screen.App
	t        *testing.T
	messages chan tea.Msg
}

// inSession opens the sample lesson with questions on. It fails if a goroutine is left.
func inSession(t *testing.T, lab *fakeLab, test func(s *session)) {
	synctest.Test(t, func(t *testing.T) {
		s := &session{overList(t, withLab(lab), 80, 24), t, make(chan tea.Msg, 100)}
		s.open(catalog.Link{})
		test(s)
	})
}

func (s *session) open(link catalog.Link) {
	link.Lesson = tracetest.MisDeleteID
	s.Open(link)
	s.settle(s.Init())
}

// settle starts a command and handles messages until all goroutines wait.
func (s *session) settle(cmd tea.Cmd) {
	if cmd != nil {
		go func() { s.messages <- cmd() }()
	}
	for synctest.Wait(); len(s.messages) > 0; {
		switch msg := (<-s.messages).(type) {
		case nil:
		case tea.BatchMsg:
			for _, cmd := range msg {
				s.settle(cmd)
			}
		default:
			_, cmd := s.Update(msg)
			s.settle(cmd)
		}
	}
}

// wait lets virtual time pass.
func (s *session) wait(d time.Duration) {
	const tick = 100 * time.Millisecond
	for range d / tick {
		time.Sleep(tick)
		s.settle(nil)
	}
}

// press types keys and then expects texts on the screen. A text after "!" must be absent.
func (s *session) press(keys string, texts ...string) {
	s.t.Helper()
	for key := range strings.FieldsSeq(keys) {
		if key == "space" {
			key = "space"
		}
		_, cmd := s.Update(screentest.KeyMsg(key))
		s.settle(cmd)
	}
	for _, text := range texts {
		if bare, absent := strings.CutPrefix(text, "!"); strings.Contains(screentest.Seen(s), bare) == absent {
			s.t.Errorf("after %q, want %q:\n%s", keys, text, screentest.Seen(s))
		}
	}
}

func (s *session) wantAt(variant string, step int) {
	s.t.Helper()
	if p := playerOf(s.App); p.cursor.Variant() != variant || p.cursor.Step() != step {
		s.t.Errorf("at step %d of %s, want step %d of %s", p.cursor.Step(), p.cursor.Variant(), step, variant)
	}
}

func (s *session) wantOwn(want ...string) {
	s.t.Helper()
	var got []string
	for _, own := range s.Progress.Lesson(tracetest.MisDeleteID).Own {
		got = append(got, own.Name)
	}
	if !slices.Equal(got, want) {
		s.t.Errorf("own variants %q, want %q", got, want)
	}
}

// The variants of the sample lesson.
const (
	wrong = "del-unlock"
	right = "compare-and-delete"
)
