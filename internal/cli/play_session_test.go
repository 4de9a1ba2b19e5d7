package cli

import (
	"bytes"
	"context"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui"
)

// inSession executes a command line, with use in place of the terminal interface. It returns
// what is printed afterwards.
func inSession(t *testing.T, use func(*catalog.Content), args ...string) string {
	t.Helper()
	var out bytes.Buffer
	a := &App{
		In: strings.NewReader(""), Out: &PipeWriter{W: &out}, ErrOut: &out, Language: Language{Lang: i18n.English},
		Terminal: func() bool { return true },
		show: func(_ context.Context, lib *catalog.Content, _ tui.Options) error {
			use(lib)
			return nil
		},
	}
	if status := a.execute(args); status != statusOK {
		t.Fatalf("status %d: %s", status, &out)
	}
	return out.String()
}

func TestSession_hasEveryPart(t *testing.T) {
	inSession(t, func(c *catalog.Content) {
		for field, part := range reflect.ValueOf(*c).Fields() {
			if part.Kind() != reflect.Bool && part.IsNil() {
				t.Errorf("the session lacks its %s", field.Name)
			}
		}
		if c.NoExercises {
			t.Error("the session offers no exercises")
		}
		if path := c.Path(); len(path) == 0 || c.Phases(path[0]) == nil {
			t.Errorf("the course %v has no duels", path)
		}
	})
}

func TestBrowse_servesUntilTheSessionEnds(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("BROWSER", "./missing")
	write(t, "mine.scn", mine)
	client := &http.Client{Transport: &http.Transport{DisableKeepAlives: true}}
	var session *catalog.Content
	var front catalog.Served
	inSession(t, func(d *catalog.Content) {
		session = d
		for id, want := range map[string]string{"": "redis/02", "redis/02-del-mis-delete": "<title>DEL", "mine.scn": "<title>One lock"} {
			ctx, cancel := context.WithCancel(t.Context())
			got, err := session.Browse(ctx, id, i18n.English)
			cancel()
			if err != nil || got.Started || !strings.HasPrefix(got.Address, "http://127.0.0.1:") {
				t.Fatalf("%q: %+v, %v", id, got, err)
			}
			answer, err := client.Get(got.Address)
			if err != nil {
				t.Fatal(err)
			}
			body, _ := io.ReadAll(answer.Body)
			answer.Body.Close()
			if !strings.Contains(string(body), want) {
				t.Errorf("%s lacks %q", got.Address, want)
			}
		}
		front, _ = session.Browse(t.Context(), "", i18n.English)
		if got, _ := session.Browse(t.Context(), "", i18n.Chinese); got.Address != front.Address+"#lang=zh" {
			t.Errorf("in the other language: %s", got.Address)
		}
	}, "mine.scn")
	if answer, err := client.Get(front.Address); err == nil {
		answer.Body.Close()
		t.Error("the port is still open")
	}
	if _, err := session.Browse(t.Context(), "", i18n.English); err == nil {
		t.Error("a late request starts a browser")
	}
}

func TestStartOwn_keepsAStartedFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	inGo, inJava := catalog.OwnLanguages[0], catalog.OwnLanguages[1]
	printed := inSession(t, func(d *catalog.Content) {
		for range 2 {
			commands, err := d.Practice.StartOwn(t.Context(), inGo, i18n.English)
			if err != nil || !strings.Contains(commands[0], "practice-own") {
				t.Fatalf("StartOwn = %q, %v", commands, err)
			}
		}
		_, err := d.Practice.StartOwn(t.Context(), inJava, i18n.English)
		if err == nil || !strings.Contains(err.Error(), "start own --in java FOLDER") {
			t.Errorf("in another language: %v", err)
		}
	})
	if !strings.Contains(printed, "Write your lock in lock.go") {
		t.Errorf("after the session: %q", printed)
	}
}

func TestStartExercise_neverOverwrites(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.Mkdir("practice-01", 0o777); err != nil {
		t.Fatal(err)
	}
	write(t, "practice-01/lock.go", "mine")
	printed := inSession(t, func(d *catalog.Content) {
		if _, err := d.Practice.StartExercise(t.Context(), 1, i18n.English); err == nil || !strings.Contains(err.Error(), "start 1 FOLDER") {
			t.Errorf("into a folder that is in use: %v", err)
		}
		if _, err := d.Practice.StartExercise(t.Context(), 2, i18n.English); err != nil {
			t.Fatal(err)
		}
		if d.Practice.Started(1) || !d.Practice.Started(2) || read(t, "practice-01/lock.go") != "mine" {
			t.Error("want exercise 2 alone to be written")
		}
		all := d.Practice.Exercises(i18n.English)
		if !filepath.IsAbs(all[1].Folder) || !strings.Contains(read(t, filepath.Join(all[1].Folder, "README.md")), all[1].Title) {
			t.Errorf("the exercise is not in %s", all[1].Folder)
		}
		for _, e := range all {
			if e.Lesson == "" {
				t.Errorf("exercise %d has no lesson", e.Number)
			}
		}
	})
	if !strings.Contains(printed, "cd practice-02\n  lockstep practice check") {
		t.Errorf("after the session: %q", printed)
	}
}
