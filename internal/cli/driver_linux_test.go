package cli

import (
	"encoding/json"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/compat"
	"github.com/lockstep-sim/lockstep/internal/dev/libtest"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/script/outfile"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/tuitest"
)

// besideDriver changes to a new folder with testdata/driver.py.
func besideDriver(t *testing.T) {
	t.Helper()
	libtest.Need(t, "python3")
	source := read(t, "testdata/driver.py")
	t.Chdir(t.TempDir())
	write(t, "driver.py", source)
	t.Cleanup(func() { wantNoDrivers(t) })
}

// wantNoDrivers checks that drivers have started in this folder, and that all have ended.
func wantNoDrivers(t *testing.T) {
	t.Helper()
	for word := range strings.FieldsSeq(read(t, "pids")) {
		if pid, _ := strconv.Atoi(word); syscall.Kill(pid, 0) != syscall.ESRCH {
			t.Errorf("driver %d is still there", pid)
		}
	}
}

func TestBreak_driverSavesStoryAndRecording(t *testing.T) {
	besideDriver(t)
	const driver = " --key lock:NAME -- python3 driver.py plain-delete"
	wantParts(t, commandLine("break --store redis --only pause --full --save story.scn"+driver), statusDiffers,
		"3 fresh replays agree", "lockstep play story.json\n", "lockstep run story.scn"+driver+"\n")
	wantParts(t, commandLine("run story.scn"+driver), statusOK, "VIOLATION of only-owner-releases", "Expectations")
	wantParts(t, commandLine("play story.json --plain"), statusOK, "VIOLATION of only-owner-releases")
	wantParts(t, commandLine("export story.json"), statusOK, "story.html")
	for _, path := range []string{"story.scn", "story.json"} {
		if err := (outfile.Writer{}).Check(path); err != nil {
			t.Errorf("a second search cannot save: %v", err)
		}
	}
}

func TestBreak_driverInALesson(t *testing.T) {
	besideDriver(t)
	wantParts(t, commandLine("break redis/03 --only pause --save story.scn -- python3 driver.py plain-delete"), statusDiffers, "only-owner-releases")
	if story := read(t, "story.scn"); !strings.Contains(story, "kind=own") || strings.Contains(story, "textbook-get") {
		t.Errorf("the story is not about the driver:\n%s", story)
	}
}

func TestRun_driverInALesson(t *testing.T) {
	besideDriver(t)
	got := commandLine("run redis/02 --lang en --at a-releases -- python3 driver.py plain-delete --brief")
	wantParts(t, got, statusOK, "with the lock of python3 driver.py plain-delete", "Variant own", "403ms", "only-owner-releases", "--brief goes to the driver")
	if strings.Count(got.stdout, "Variant") != 1 || strings.Contains(got.stdout, "[a-granted") || strings.Contains(got.stdout, "452ms") {
		t.Errorf("want one variant without narration, up to the mark:\n%s", got.stdout)
	}
	wantParts(t, commandLine("play redis/01 --plain -- python3 driver.py"), statusOK,
		"A does not send EXPIRE; it sends SET, EVAL", "--if adds one", "Variant as-in-set-nx-px")
	wantParts(t, commandLine("run redis/27 --brief -- python3 driver.py"), statusOK, "left out: ", "Variant as-in-same-id")
	wantParts(t, commandLine("run redis/08 -- python3 driver.py"), statusUsage, `does not announce the feature "nested"`)
}

func TestBreak_driverPasses(t *testing.T) {
	besideDriver(t)
	const paused = "A paused holder cannot see its lease end"
	wantParts(t, commandLine("break --store redis --only pause --runs 40 --save s.scn -- python3 driver.py"), statusOK,
		"judged as a fixed lease", "--renews", paused+" (paused-holder)", paused+".\nStep through it")
	wantParts(t, commandLine("play s.json --plain"), statusOK, "is paused")

	if err := os.Remove("s.scn"); err != nil {
		t.Fatal(err)
	}
	wantParts(t, commandLine("break --store redis --only pause --runs 40 --save s.scn -- python3 driver.py"), statusOK,
		"Nothing saved", "replaces s.json")
}

func TestDriver_tokens(t *testing.T) {
	besideDriver(t)
	const with, without = " -- python3 driver.py separate-incr", " -- python3 driver.py"
	wantParts(t, commandLine("run fencing/01 --variant fenced-resource"+with), statusOK, "rejected: stale token")
	wantParts(t, commandLine("break --store redis --only pause"+with), statusDiffers,
		"no-stale-write/pause/hold", "A's SET", "B's SET", "B's INCR", "A's INCR", "B's WRITE")
	wantParts(t, commandLine("run fencing/01"+without), statusOK, "gives none")
	wantParts(t, commandLine("run fencing/01 --variant fenced-resource"+without), statusUsage, "gives none")
	wantParts(t, commandLine("break fencing/01 --variant fenced-resource"+without), statusUsage, "gives none")
}

func TestRun_driverWithChanges(t *testing.T) {
	besideDriver(t)
	got := lockstep("run", "redis/02", "--set", "work=100ms", "--if", "pause A before EVAL for 1s", "--format", "json", "--", "python3", "driver.py")
	var doc struct {
		Variants []struct {
			Expects []any
			Steps   []struct{ Kind, Text string }
		}
	}
	if err := json.Unmarshal([]byte(got.stdout), &doc); err != nil || len(doc.Variants) != 1 || len(doc.Variants[0].Expects) != 0 {
		t.Fatalf("%v: %+v", err, got)
	}
	wantParts(t, got, statusOK, `"text":"work 100ms"`, `"kind":"fault"`)
}

func TestRun_driverJudgesOwnExpectations(t *testing.T) {
	besideDriver(t)
	const rest = "client A: try; release\nexpect A.try = not-acquired\n"
	write(t, "own.scn", "store redis\nparam kind=own\n"+rest)
	write(t, "other.scn", "store redis\n"+rest)
	wantParts(t, commandLine("run own.scn -- python3 driver.py"), statusDiffers, "not as expected")
	wantParts(t, commandLine("run other.scn -- python3 driver.py"), statusOK, "with param kind=own they count")
}

func TestRun_driverMustKeepAFilesInvariants(t *testing.T) {
	besideDriver(t)
	write(t, "safe.scn", "variant v expect no-violation\nparam ttl=1s\nclient A: try; work 3s; release\nclient B: at 2s try; release\n")
	wantParts(t, commandLine("run safe.scn --brief -- python3 driver.py"), statusDiffers, "got violation mutual-exclusion")
}

func TestRun_driverWhoseKeysShowNoOwner(t *testing.T) {
	besideDriver(t)
	wantParts(t, commandLine("run redis/02 --brief -- python3 driver.py two-keys"), statusOK,
		"wrong releases and stuck locks are not checked")
}

func TestPlay_driver(t *testing.T) {
	besideDriver(t)
	t.Setenv("BROWSER", "./missing")
	inSession(t, func(d *catalog.Content) {
		wantNoDrivers(t)
		seen, err := tuitest.Frame(t.Context(), d, tui.Options{Lesson: library.RecordedID, NoColor: true}, 120, 40, 1)
		if err != nil || !strings.Contains(seen, "python3 driver.py") || strings.Contains(seen, "what if") {
			t.Errorf("%v:\n%s", err, seen)
		}
		want := "lockstep play redis/02 --variant own --at 2ms --set work=1s -- python3 driver.py"
		if got := d.Lab.Command(catalog.Setup{Lesson: library.RecordedID}, "2ms"); got != want {
			t.Errorf("y copies %s", got)
		}
		if _, err := d.Browse(t.Context(), library.RecordedID, i18n.English); err != nil {
			t.Errorf("the browser has no page: %v", err)
		}
	}, "play", "redis/02", "--set", "work=1s", "--", "python3", "driver.py")
}

func TestBreak_driverDies(t *testing.T) {
	besideDriver(t)
	got := commandLine("break --store redis -- python3 driver.py dies")
	wantParts(t, got, statusUsage, "lockstep: the driver has exited with status 1\nThe last lines:\n", "\n  lockstep: acquire ", `out of \x1b[2Jluck`)
}

func TestDriver_signalEndsEverything(t *testing.T) {
	besideDriver(t)
	if err := syscall.Mkfifo("hanging", 0o600); err != nil {
		t.Fatal(err)
	}
	for args, sig := range map[string]syscall.Signal{"break --store redis": syscall.SIGINT, "run redis/02": syscall.SIGTERM} {
		cmd := child(t, strings.Fields(args+" -- python3 driver.py hangs")...)
		var stderr strings.Builder
		cmd.Stderr = &stderr
		hanging, err := os.OpenFile("hanging", os.O_RDWR, 0)
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		ended := make(chan error)
		go func() { // the read below must end even if the driver never starts
			_ = cmd.Wait() // the status says it
			ended <- hanging.Close()
		}()
		if _, err := io.ReadFull(hanging, make([]byte, len("at work\n"))); err == nil {
			_ = cmd.Process.Signal(sig) // likewise
		}
		<-ended
		if got := cmd.ProcessState.ExitCode(); got != statusInterrupted || !strings.HasSuffix(stderr.String(), "signal received\n") {
			t.Errorf("%s: status %d, %q", args, got, &stderr)
		}
		wantNoDrivers(t)
	}
}

// documented changes to a new folder, and saves there the code under a heading of docs/drivers.md.
func documented(t *testing.T, heading, file string) {
	t.Helper()
	code := manualSection(t, "drivers.md", heading).code()
	t.Chdir(t.TempDir())
	write(t, file, code)
}

func TestDriversPage_python(t *testing.T) {
	python := libtest.Command(t, "redis-py")[0]
	t.Setenv("PATH", filepath.Dir(python)+":"+os.Getenv("PATH"))
	correct, broken := manualSection(t, "drivers.md", "In Python"), manualSection(t, "drivers.md", "Break it")
	t.Chdir(t.TempDir())
	write(t, "driver.py", correct.code())
	correct.checkReport(correct.search(statusOK))

	write(t, "driver.py", broken.patch(correct.code()))
	broken.checkReport(broken.search(statusDiffers))

	story := strings.Replace(read(t, "story.scn"), "expect violation only-owner-releases", "expect no-violation", 1)
	write(t, "story.scn", story)
	const regressionTest = "run story.scn -- python3 driver.py"
	wantParts(t, commandLine(regressionTest), statusDiffers, "got violation only-owner-releases")
	write(t, "driver.py", correct.code())
	wantParts(t, commandLine(regressionTest), statusOK, "Expectations")
}

func TestDriversPage_asyncio(t *testing.T) {
	python := libtest.Command(t, "redis-py")[0]
	lock := read(t, "testdata/mylock.py")
	documented(t, "With asyncio", "driver.py")
	write(t, "mylock.py", lock)
	write(t, "long.scn", `param kind=own ttl=6s
		variant v expect no-violation
		client A: acquire; work 15s; release
		client B: at 1s acquire; work 3s; release
		expect owner at 14s = A
		expect owner at 17s = B`)
	wantParts(t, lockstep("run", "long.scn", "--", python, "driver.py"), statusOK, "PEXPIRE", "Expectations")
}

// A is cut off until its session has expired. Without "lost", it would still believe when B gets the lock.
func TestDriversPage_zooKeeper(t *testing.T) {
	python := libtest.Command(t, "kazoo")[0]
	documented(t, "On ZooKeeper", "driver.py")
	write(t, "cut.scn", `store zookeeper
		param kind=own ttl=6s
		variant v expect no-violation
		client A: acquire; work 15s; release
		client B: at 1s acquire; work 3s; release
		client C: at 500ms try; release
		fault partition A zookeeper from 2s to 14s
		expect C.try = not-acquired
		expect owner at 10s = B`)
	wantParts(t, lockstep("run", "cut.scn", "--", python, "driver.py"), statusOK, "Expectations")

	write(t, "silent.py", strings.Replace(read(t, "driver.py"), `say("lost")`, "pass", 1))
	wantParts(t, lockstep("run", "cut.scn", "--", python, "silent.py"), statusDiffers, "got violation mutual-exclusion")
}

func TestDriversPage_node(t *testing.T) {
	modules := filepath.Join(filepath.Dir(libtest.Command(t, "node-redlock")[1]), "node_modules")
	documented(t, "In Node", "driver.mjs")
	if err := os.Symlink(modules, "node_modules"); err != nil {
		t.Fatal(err)
	}
	wantParts(t, commandLine("run redis/02 -- node driver.mjs"), statusOK, "VIOLATION of only-owner-releases")

	write(t, "outage.scn", `param kind=own
		client A: at 1s acquire; release
		fault kill redis at 500ms
		fault restart redis at 2s from empty
		expect A.acquire = ok`)
	wantParts(t, commandLine("run outage.scn -- node driver.mjs"), statusOK, "ECONNREFUSED 127.0.0.1:PORT")
}

func TestDriversPage_java(t *testing.T) {
	libtest.Need(t, "java", "javac")
	lock := read(t, "testdata/MyLock.java")
	documented(t, "In Java", "Driver.java")
	write(t, "MyLock.java", lock)
	if out, err := exec.CommandContext(t.Context(), "javac", "Driver.java", "MyLock.java").CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	wantParts(t, commandLine("run redis/02 -- java -cp .:lib/* Driver"), statusOK, "VIOLATION of only-owner-releases")
}

func TestRun_driverWithAFaultAtItsOwnCommand(t *testing.T) {
	besideDriver(t)
	write(t, "a.scn", "variant v\nclient A: acquire; release\nfault crash A after HINCRBY\n")
	wantParts(t, commandLine("run a.scn --key lock:NAME -- python3 driver.py counts"), statusOK, "HINCRBY attempts", "crash")
}

// TestRun_releasedDriver replays the stories that releases saved, on the drivers that they were found with.
// The driver of 74c40cf2 announces the feature "try". 503d0aef saved the same story for it.
// The driver of 304b3678 announces "token". df87767d saved the same story for it.
func TestRun_releasedDriver(t *testing.T) {
	libtest.Need(t, "python3")
	for commit, want := range map[string]struct{ mistake, violation string }{
		"01572ea9": {"plain-delete", "only-owner-releases"},
		"4ddd3021": {"plain-delete", "only-owner-releases"},
		"74c40cf2": {"plain-delete", "only-owner-releases"},
		"304b3678": {"separate-incr", "no-stale-write"},
	} {
		t.Run(commit, func(t *testing.T) {
			t.Chdir(compat.Copy(t, commit+"/driver"))
			got := commandLine("run story.scn --key lock:NAME -- python3 driver.py " + want.mistake)
			wantParts(t, got, statusOK, "VIOLATION of "+want.violation, "Expectations")
			wantNoDrivers(t)
		})
	}
}

// The driver's first release of another client's lock deletes it, so no replay shows the defect again.
func TestBreak_defectDoesNotRepeat(t *testing.T) {
	source := read(t, "testdata/wrong_once.py")
	libtest.Need(t, "python3")
	t.Chdir(t.TempDir())
	write(t, "driver.py", source)
	got := commandLine("break --store redis --only pause --runs 30 --save s.scn -- python3 driver.py")
	wantParts(t, got, statusInconclusive, "did not repeat", "only-owner-releases/", "DEL job → 1", "lockstep play s.json")
	wantParts(t, commandLine("play s.json --plain"), statusOK, "VIOLATION")
	wantParts(t, commandLine("run s.scn -- python3 driver.py"), statusOK, "SET job")
}
