package cli

import (
	"os"
	"strings"
	"testing"
)

// None of these mistakes gets as far as starting a program.
func TestDriver_wrongUsage(t *testing.T) {
	program, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	t.Chdir(t.TempDir())
	write(t, "package.json", `{"name": "mine"}`)
	write(t, "own.scn", "store redis\nparam kind=own\nvariant v expect no-violation\nclient A: try\nexpect A.try = ok\n")
	for args, want := range map[string]string{
		"break --store redis":                         "--store describes a driver: add its command",
		"break redis --renews":                        "--renews describes a driver",
		"run redis/02 --key k":                        "--key describes a driver",
		"break --store redis --":                      "-- needs the command",
		"break --store etcd -- x":                     `--store: a driver runs on redis or zookeeper, not on "etcd"`,
		"break -- PROGRAM driver.py":                  "a driver needs --store redis",
		"run -- PROGRAM driver.py":                    "a driver needs the ID",
		"break --store redis PROGRAM driver.py":       "as a driver, put -- before it",
		"break --store redis PROGRAM -cp lib Driver":  "as a driver, put -- before it",
		"run redis/02 PROGRAM":                        "as a driver, put -- before it",
		"run redis/02 -- --brief x":                   `"--brief" is no program`,
		"run redis/02 -- python3_driver.py":           "without quotes",
		"run redis/02 redis/03 -- x":                  `"redis/03" is too much`,
		"break redis -- x":                            "redis is a built-in lock: for a driver, write --store",
		"break --store redis --variant v -- x":        "--variant needs a lesson or a file",
		"break zookeeper/03 --store redis -- x":       "its lock lives in zookeeper, not in redis",
		"break --store redis --save package.scn -- x": "--save: package.json: ",
		"run redis/12 -- x":                           "5 independent servers",
		"run redis/02 --variant dle -- x":             `did you mean "del"?`,
		"run redis/02 --set renew=on -- x":            "--set renew=on: this configures a built-in lock",
		"run redis/02 --set wrok=1s -- x":             `did you mean "work"?`,
		"run redis/02 --if crash_Z_at_1s -- x":        `"Z"`,
		"run redis/02 --at nowhere -- x":              "--at: ",
		"play story.json --plain -- x":                "a recorded run cannot run again",
		"play redis/02 -- x":                          "the player needs a terminal: --plain",
		"run own.scn":                                 "lockstep run FILE -- COMMAND",
		"play own.scn":                                "lockstep run FILE -- COMMAND",
		"verify own.scn":                              "lockstep run FILE -- COMMAND",
	} {
		words := strings.Fields(args)
		for i, word := range words {
			words[i] = strings.NewReplacer("_", " ", "PROGRAM", program).Replace(word)
		}
		if got := lockstep(words...); got.status != statusUsage || !strings.Contains(got.stderr, want) || strings.Count(got.stderr, "\n") != 1 {
			t.Errorf("%s: status %d, %q; want %q", args, got.status, got.stderr, want)
		}
	}
	if got := read(t, "package.json"); got != `{"name": "mine"}` {
		t.Errorf("package.json has become %s", got)
	}
}

func TestDriver_loneDashOnlyEndsTheFlags(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "-odd.scn", mine)
	wantParts(t, commandLine("run -- -odd.scn"), statusOK, "-odd.scn")
	wantParts(t, commandLine("run redis/02 --brief --"), statusOK, "redis/02")
	wantParts(t, commandLine("play --plain -- -odd.scn"), statusOK, "-odd.scn")
	wantParts(t, commandLine("break --runs 1 -- redis/plain-delete"), statusInconclusive, "redis/plain-delete")
}
