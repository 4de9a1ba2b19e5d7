package cli

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
)

// takesURL is the annotation of commands that connect to a server.
const takesURL = "takes a URL"

// refuseCredentials stops a command that has no use for credentials before it can
// print them, or make a file name of them.
func refuseCredentials(root *cobra.Command, args []string) error {
	cmd, _, _ := root.Find(args) // an unknown command is reported later
	if cmd.Annotations[takesURL] != "" || len(args) > 0 && strings.HasPrefix(args[0], cobra.ShellCompRequestCmd) {
		return nil
	}
	if slices.ContainsFunc(values(args), func(v string) bool { return lock.Redact(v) != v && !exists(v) }) {
		return notAFile(cmd)
	}
	return nil
}

// refuseAddresses reports a URL in the place of a file.
func refuseAddresses(cmd *cobra.Command, args []string) error {
	if slices.ContainsFunc(args, func(arg string) bool { return strings.Contains(arg, "://") && !exists(arg) }) {
		return notAFile(cmd)
	}
	return nil
}

func notAFile(cmd *cobra.Command) error {
	return fmt.Errorf("%s takes names and files, not URLs; to look at a server, use lockstep locks", cmd.Name())
}

func exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// redactArgs hides the credentials of every argument that a message quotes.
func redactArgs(message string, args []string) string {
	for _, value := range values(args) {
		if safe := lock.Redact(value); safe != value && !exists(value) {
			message = strings.NewReplacer(strconv.Quote(value), strconv.Quote(safe), value, safe).Replace(message)
		}
	}
	return message
}

// values returns the arguments, with --flag=value reduced to its value.
func values(args []string) []string {
	return slicex.Map(args, func(arg string) string {
		if name, value, ok := strings.Cut(arg, "="); ok && strings.HasPrefix(name, "-") && !strings.Contains(name, ":") {
			return value
		}
		return arg
	})
}
