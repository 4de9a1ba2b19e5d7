package compat_test

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"os/exec"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/compat"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/planner"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// TestReplay_releasedFiles replays the files in recorded, which have traces, and in
// places, which put a fault on every command that a lock sent. If a place is no
// longer reached, add a row to sim/script/renamed.go.
func TestReplay_releasedFiles(t *testing.T) {
	replayAll(t, compat.Files(), "*/recorded/*"+scenarios.Ext, replayed{})
	replayAll(t, compat.Files(), "*/places/*"+scenarios.Ext, replayed{})
}

// TestReplay_releasedPuzzles replays the variants of users' files with puzzle lines.
func TestReplay_releasedPuzzles(t *testing.T) {
	replayAll(t, compat.Files(), "*/puzzles/*"+scenarios.Ext, replayed{})
}

// TestVerify_releasedPuzzleHolds checks that no order breaks the variant on a file's "puzzle holds" line.
func TestVerify_releasedPuzzleHolds(t *testing.T) {
	sweep.Wide(t)
	for file, holds := range map[string]string{
		"6dfd2a08/puzzles/coupon.scn":    "guarded",
		"f91c3aa4/puzzles/seat.scn":      "guarded", // it writes outside transactions
		"f91c3aa4/puzzles/row-count.scn": "counted", // it is safe whether MySQL counts changed or matched rows
	} {
		t.Run(file, func(t *testing.T) {
			sc, err := script.Parse(file, compat.Read(t, file))
			must(t, err)
			if got := sc.PuzzleSetting(script.PuzzleHolds); !slices.Equal(got, []string{holds}) {
				t.Fatalf("the variants that must hold are %q, want %s", got, holds)
			}
			scenarios.Verify(t, onDisk(t, file))
		})
	}
}

// TestReplay_releasedOnPostgres replays the files whose SQL needs a real PostgreSQL. Without one, it only parses them.
func TestReplay_releasedOnPostgres(t *testing.T) {
	each(t, "postgres/*"+scenarios.Ext, func(t *testing.T, file string) {
		_, err := script.Parse(file, compat.Read(t, file))
		must(t, err)
		t.Run("server", func(t *testing.T) { scenarios.VerifyOn(t, onDisk(t, file), realserver.Postgres(t).DSN()) })
	})
}

// TestReplay_releasedLessons replays every lesson of every release, from git. Most are the same in several releases.
func TestReplay_releasedLessons(t *testing.T) {
	sweep.Wide(t)
	done := replayed{}
	each(t, "", func(t *testing.T, commit string) {
		if err := exec.Command("git", "cat-file", "-e", commit).Run(); err != nil {
			t.Skipf("needs git and a clone that contains commit %s: %v", commit, err)
		}
		archive, err := exec.Command("git", "-C", "../../..", "archive", "--format=zip", commit, "scenarios").Output()
		must(t, err)
		files, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
		must(t, err)
		replayAll(t, files, "scenarios/*/*"+scenarios.Ext, done)
	})
}

// TestBuild_releasedPlans builds the plans that "lockstep training --plan" printed for editing.
func TestBuild_releasedPlans(t *testing.T) {
	each(t, "plans/*.txt", func(t *testing.T, file string) {
		t.Parallel()
		name := strings.Split(path.Base(file), ".") // MINUTES.LANG.txt, or MINUTES.LANG.NAME.txt
		s, err := planner.Build(t.Context(), onDisk(t, file), i18n.Lang(name[1]))
		must(t, err)
		for _, p := range s.Parts {
			if p.Duel != nil && p.Needs > p.Minutes {
				t.Errorf("%q needs %d minutes, and has %d", p.Title, p.Needs, p.Minutes)
			}
		}
		if last := s.Parts[len(s.Parts)-1]; strconv.Itoa(last.Start+last.Minutes) != name[0] {
			t.Errorf("the workshop takes %d minutes, want %s", last.Start+last.Minutes, name[0])
		}
	})
}

// TestBuild_releasedFileWithMove builds a plan that has the room break a user's puzzle, and vote on its fixes.
func TestBuild_releasedFileWithMove(t *testing.T) {
	sweep.Wide(t)
	s, err := planner.Build(t.Context(), onDisk(t, "6dfd2a08/puzzles/plan.txt"), i18n.English)
	must(t, err)
	if len(s.Parts) != 2 || s.Parts[0].Duel == nil || s.Parts[0].Puzzle == nil || s.Parts[1].Puzzle == nil {
		t.Fatalf("the parts are %+v, want a puzzle with a vote, and one without", s.Parts)
	}
	move := s.Parts[0]
	var right []bool
	for _, option := range move.Duel.Options {
		right = append(right, option.Right)
	}
	if want := []bool{false, true, false}; !slices.Equal(right, want) { // watchdog, guarded, neither
		t.Errorf("the right options are %v, want %v", right, want)
	}
	if notes := move.NotesAt(move.Duel.Vote, false); !strings.Contains(notes, "Count the hands.") {
		t.Errorf("the vote has the notes %q, want those of the plan", notes)
	}
}

// TestInterview_releasedCode builds plans that name every file below impl/plain/internal and impl/likes that fits on
// a slide. If such a file moves, add it to sim/locksource/replaced.go.
func TestInterview_releasedCode(t *testing.T) {
	distinctive := map[string]string{ // text that a file with the same declaration lacks
		"impl/likes/locked.go":                        "lock.Do(",
		"impl/likes/antipattern/antipattern.go":       "InTx(",
		"impl/plain/internal/redis2.diff":             `"DEL", l.Key`,
		"impl/plain/internal/redis2/lock.go":          `"DEL", l.Key`,
		"impl/plain/internal/get-then-delete/lock.go": "Get(ctx, l.Key)",
		"impl/plain/internal/stock-on-pool/stock.go":  "db *sql.DB",
	}
	for _, file := range []string{"6dfd2a08/code/1.txt", "6dfd2a08/code/2.txt", "6dfd2a08/code/3.txt"} {
		text := compat.Read(t, file)
		plan, err := planner.ParseInterview(file, text)
		must(t, err)
		interview, err := plan.Interview(t.Context(), i18n.English, 1)
		must(t, err)
		named := codeLine.FindAllStringSubmatch(string(text), -1)
		if len(interview.Topics) != len(named) {
			t.Fatalf("%s has %d topics, want %d", file, len(interview.Topics), len(named))
		}
		for i, topic := range interview.Topics {
			var shown strings.Builder
			for _, line := range topic.Code {
				shown.WriteString(line.Text + "\n")
			}
			source, function := named[i][1], named[i][2]
			want := " " + function + "("
			switch {
			case path.Ext(source) == ".diff":
				want = "\n@@"
			case function == "":
				want = "\npackage "
			}
			if got := shown.String(); !strings.Contains(got, want) || !strings.Contains(got, distinctive[source]) {
				t.Errorf("%s lacks %q or %q:\n%s", source, want, distinctive[source], got)
			}
			delete(distinctive, source)
		}
	}
	if len(distinctive) > 0 {
		t.Errorf("no plan names %v", distinctive)
	}
}

// codeLine matches a plan's line "code FILE [[TYPE.]FUNCTION]", and captures the file and the function.
var codeLine = regexp.MustCompile(`(?m) code (\S+)(?: (?:\w+\.)?(\w+))?$`)

// TestInterview_releasedPlans builds the plans that "lockstep interview --plan" printed for editing.
func TestInterview_releasedPlans(t *testing.T) {
	topics := map[string]string{ // patterns, since a plan may leave a topic to chance; the legend has no source
		"9fba1f8b junior": ", q-mutex, task release, task failover, q-payment",
		"9fba1f8b senior": ", task pause, task token, task queue, case leader",
		"6c0c5eb8 junior": ", q-mutex, puzzle redis/02[^,]*, task failover, q-payment",
		"6c0c5eb8 senior": ", task [^,]+, task [^,]+, puzzle [^,]+, case [^,]+",
		"780b23f4 senior": ", task [^,]+, task [^,]+, puzzle [^,]+, case [^,]+",
		"780b23f4 java":   "puzzle why/03[^,]*, code redis/05[^,]*, case reports",
	}
	each(t, "interviews/*.txt", func(t *testing.T, file string) {
		t.Parallel()
		name := strings.Split(path.Base(file), ".") // LEVEL.LANG.txt
		plan, err := planner.ParseInterview(file, compat.Read(t, file))
		must(t, err)
		interview, err := plan.Interview(t.Context(), i18n.Lang(name[1]), 1)
		must(t, err)
		var got []string
		for _, topic := range interview.Topics {
			got = append(got, topic.Source)
		}
		commit, _, _ := strings.Cut(file, "/")
		want := topics[commit+" "+name[0]]
		if !regexp.MustCompile("^" + want + "$").MatchString(strings.Join(got, ", ")) {
			t.Errorf("the topics are %q, want %q", got, want)
		}
	})
}

// withMargin corrects, by release, the times in zookeeper/05 that came from too small a safety margin of its lock.
// The changelog names them. The variant without a watchdog keeps its times.
var withMargin = map[string]*strings.Replacer{
	"503d0aef": strings.NewReplacer(
		"A.work.at = 12004ms", "A.work.at = 8004ms",
		"at 14010ms = B", "at 16010ms = B",
		"= A, B when variant=cut-off-immortal,",
		"= A, B when variant=cut-off-immortal\nexpect believers at 16010ms = A, B when variant=",
		"B.acquire.at = 14003ms",
		"B.acquire.at = 14003ms when variant=cut-off-immortal\n"+
			"expect B.acquire.at = 16003ms when variant=crash,cut-off,paused,paused-fenced",
	),
	"304b3678": strings.NewReplacer("A.work.at = 8004ms", "A.work.at = 6s"),
}

// pinned lists the files that name a removed kind and pin down a detail of its lock, such as a token or
// the result of a release. They run, but fail with a message that names the replacement.
var pinned = []string{
	"01572ea9/recorded/zookeeper-05-session-expiry.scn",
	"01572ea9/scenarios/zookeeper/04-middle-leaves.scn",
	"01572ea9/scenarios/zookeeper/05-session-expiry.scn",
	"01572ea9/scenarios/zookeeper/09-minority.scn",
	"4ddd3021/scenarios/zookeeper/04-middle-leaves.scn",
	"4ddd3021/scenarios/zookeeper/05-session-expiry.scn",
	"4ddd3021/scenarios/zookeeper/09-minority.scn",
	"74c40cf2/recorded/break-textbook.scn",
	"74c40cf2/recorded/consul-01-session-and-acquire.scn",
	"74c40cf2/scenarios/consul/01-session-and-acquire.scn",
	"74c40cf2/scenarios/zookeeper/04-middle-leaves.scn",
	"74c40cf2/scenarios/zookeeper/05-session-expiry.scn",
	"74c40cf2/scenarios/zookeeper/09-minority.scn",
}

// replayed is a set of the files that have been replayed.
type replayed map[releasedFile]bool

type releasedFile struct {
	name, text string
	pinned     bool
}

// replayAll replays the files that match pattern as they are, and again without their
// recorded traces, as "lockstep show" printed them. It adds each file to done, and leaves out those already in it.
func replayAll(t *testing.T, files fs.FS, pattern string, done replayed) {
	names, _ := fs.Glob(files, pattern)
	if len(names) == 0 {
		t.Fatalf("no file matches %s", pattern)
	}
	for _, name := range sweep.Sample(names) {
		t.Run(name, func(t *testing.T) {
			if strings.Contains(name, "herd") { // a thousand clients
				sweep.Wide(t)
			}
			text, err := fs.ReadFile(files, name)
			must(t, err)
			for release, correction := range withMargin {
				if strings.Contains(t.Name(), release) && strings.HasSuffix(name, "05-session-expiry.scn") {
					text = []byte(correction.Replace(string(text)))
				}
			}
			isPinned := slices.ContainsFunc(pinned, func(file string) bool { return strings.HasSuffix(t.Name(), file) })
			file := releasedFile{name, string(text), isPinned}
			if done[file] {
				return
			}
			done[file] = true
			t.Parallel()
			if isPinned {
				wantReplaced(t, name, text)
				return
			}
			replay(t, name, text)
			if head, _, recorded := bytes.Cut(text, []byte("\ntrace ")); recorded {
				replay(t, name+" without traces", head)
			}
		})
	}
}

func replay(t *testing.T, name string, text []byte) {
	sc, err := script.Parse(name, text)
	must(t, err)
	report, err := scenarios.Replay(t.Context(), sc)
	must(t, err)
	for _, f := range report.Failures {
		t.Errorf("%s: %v", name, f)
	}
	if slices.ContainsFunc(sc.Variants, func(v script.Variant) bool { return v.RemovedKind != "" }) && report.OK() {
		checkUpdate(t, report)
	}
}

// checkUpdate checks that "verify --update" writes a file that passes, and names no removed kind.
func checkUpdate(t *testing.T, report *scenarios.Report) {
	text, err := report.Updated()
	must(t, err)
	sc, err := script.Parse("updated", text)
	must(t, err)
	for _, v := range sc.Variants {
		if v.RemovedKind != "" {
			t.Fatalf("after the update, variant %s still names %s", v.Name.Text, v.RemovedKind)
		}
	}
	replay(t, "updated", text)
}

func wantReplaced(t *testing.T, name string, text []byte) {
	sc, err := script.Parse(name, text)
	must(t, err)
	report, err := scenarios.Replay(t.Context(), sc)
	must(t, err)
	if got := strings.Join(report.Explain(name), "\n"); !strings.Contains(got, "has been replaced by") {
		t.Errorf("the failure is %q, want one that names the replacement", got)
	}
}
