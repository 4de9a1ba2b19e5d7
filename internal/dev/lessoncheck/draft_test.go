package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/golden"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/manifest"
)

// copyLessons returns a root with a copy of the folder lessons, from which package manifest then reads.
func copyLessons(t *testing.T) (root string) {
	root = t.TempDir()
	names, _ := filepath.Glob(repository + "/lessons/*/[0-9]*/*")
	for _, name := range append(names, repository+"/lessons/order.yaml") {
		golden.Write(t, root+strings.TrimPrefix(name, repository), read(t, name))
	}
	manifest.SetFiles(os.DirFS(root + "/lessons"))
	return root
}

func read(t *testing.T, file string) string {
	t.Helper()
	src, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(src)
}

// edit replaces the first match of a pattern in a file below root, until the test ends.
func edit(t *testing.T, root, name, pattern, replacement string) {
	t.Helper()
	file := filepath.Join(root, name)
	before := read(t, file)
	at := regexp.MustCompile(pattern).FindStringIndex(before)
	if at == nil {
		t.Fatalf("%s has no %s", name, pattern)
	}
	write := func(content string) {
		golden.Write(t, file, content)
		manifest.SetFiles(os.DirFS(root + "/lessons"))
	}
	write(before[:at[0]] + replacement + before[at[1]:])
	t.Cleanup(func() { write(before) })
}

// TestCheck_exampleOfTheManual pastes the files of docs/extending.md, and then plants mistakes in them.
func TestCheck_exampleOfTheManual(t *testing.T) {
	sweep.Wide(t)
	const id, folder, scenario = "redis/00-pasted", "lessons/redis/00-pasted/", "scenarios/redis/00-pasted.scn"
	root := copyLessons(t)
	example := regexp.MustCompile("(?ms)^`(\\w+/" + id + "[^`]+)`.*?^```\\w*\n(.*?)^```")
	manual := strings.ReplaceAll(read(t, repository+"/docs/extending.md"), "redis/99-example", id) // a reader may have that one
	for _, file := range example.FindAllStringSubmatch(manual, -1) {
		golden.Write(t, filepath.Join(root, file[1]), file[2])
	}
	c := checker{root: root, id: id, write: true}
	wrong, draft := c.check(t.Context())
	if wrong != nil {
		t.Fatal(strings.Join(wrong, "\n"))
	}
	if !strings.Contains(read(t, filepath.Join(root, scenario)), "\ntrace script\n") {
		t.Error("no trace was recorded")
	}

	const screens, lesson, text = folder + "screens.yaml", folder + "lesson.yaml", folder + "en.md"
	var got strings.Builder
	got.WriteString("> the draft\n" + strings.Join(draft, "\n") + "\n\n")
	for _, planted := range [][][3]string{
		{ // one call reports them all
			{scenario, "= B when", "= A when"}, {text, "## why", "## wy"}, {text, "mark granted", "mark grant"},
			{lesson, "holders", "holder"}, {lesson, "script: {", "scrip: {"}, {screens, `\[release\]`, "[free]"},
			{screens, "= none", "= CULPRIT"},
		},
		{{scenario, "work 400ms", "wrok 400ms"}, {text, "- Release", "Release"}},
		{{scenario, "301ms", "1ms"}, {scenario, "mark done .*", ""}, {text, "- none", "- A"}},
		{{screens, "title", "titel"}, {screens, "label: plain DEL", "label: [plain DEL]"}, {lesson, "  del:", "\tdel:"}},
		{{screens, "code release", "code free, run nowhere, dance"}, {screens, "at: broken", "at:"}},
		{{screens, `GET \\S\+`, "GET ("}},
		{{screens, "at: broken", "at: redis"}},
		{{screens, "= none", "= none; ownr = A"}},
		{{screens, `\{\$ttl\}`, "{ttl at noon}"}},
		{{screens, "      right: true\n", ""}, {screens, "label: GET, then DEL", "label: GET\n      right: true"}},
		{{screens, ".*'GET.*\n", ""}},
		{{folder + "puzzle.scn", "variant get", "variant got"}},
		{{folder + "puzzle.scn", "freeze", "dance"}},
	} {
		t.Run(planted[0][2], func(t *testing.T) {
			for _, change := range planted {
				edit(t, root, change[0], change[1], change[2])
				got.WriteString("> " + filepath.Base(change[0]) + ": " + strings.ReplaceAll(change[1]+" → "+change[2], "\n", "") + "\n")
			}
			wrong, _ := c.check(t.Context())
			got.WriteString(strings.Join(wrong, "\n") + "\n\n")
		})
	}
	golden.Check(t, "testdata/mistakes.golden", got.String())
}
