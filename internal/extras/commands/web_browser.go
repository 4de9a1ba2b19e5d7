package commands

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
)

// openBrowser starts a browser without waiting for it, and calls failed, perhaps later, if
// that does not work.
func openBrowser(address string, failed func()) {
	cmd := startBrowser(address)
	if cmd == nil {
		failed()
		return
	}
	go func() {
		if cmd.Wait() != nil {
			failed()
		}
	}()
}

// startBrowser returns the first browser that starts, or nil. The browser outlives lockstep,
// since it may have other tabs by then.
func startBrowser(address string) *exec.Cmd {
	for _, words := range browserCommands(address) {
		cmd := exec.Command(words[0], words[1:]...)
		detach(cmd)
		if cmd.Start() == nil {
			return cmd
		}
	}
	return nil
}

// browserCommands returns the commands to try. BROWSER is a list like PATH; an entry is a
// program, or a command in which %s may stand for the address.
func browserCommands(address string) (commands [][]string) {
	for _, entry := range filepath.SplitList(os.Getenv("BROWSER")) {
		words := strings.Fields(entry)
		if i := slices.Index(words, "%s"); i > 0 {
			words[i] = address
			commands = append(commands, words)
		} else if len(words) > 0 {
			commands = append(commands, []string{entry, address}, append(words, address))
		}
	}
	switch {
	case commands != nil:
		return commands
	case runtime.GOOS == "darwin":
		return [][]string{{"open", address}}
	case runtime.GOOS == "windows":
		return [][]string{{"rundll32", "url.dll,FileProtocolHandler", address}}
	case os.Getenv("WSL_DISTRO_NAME") != "":
		return [][]string{{"wslview", address}, {"rundll32.exe", "url.dll,FileProtocolHandler", address}}
	case os.Getenv("DISPLAY")+os.Getenv("WAYLAND_DISPLAY") != "":
		return [][]string{{"xdg-open", address}}
	}
	return nil // xdg-open would start a text browser
}
