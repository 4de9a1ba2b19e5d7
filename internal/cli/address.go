package cli

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// TakesURL is the annotation of commands that connect to a server.
const TakesURL = "takes a URL"

// refuseCredentials stops a command that has no use for credentials before it can
// print them, or make a file name of them.
func refuseCredentials(root *cobra.Command, args []string) error {
	cmd, _, _ := root.Find(args) // an unknown command is reported later
	if cmd.Annotations[TakesURL] != "" || len(args) > 0 && strings.HasPrefix(args[0], cobra.ShellCompRequestCmd) {
		return nil
	}
	if slices.ContainsFunc(values(HideDatabase(args)), func(v string) bool { return hasCredentials(v) && !Exists(v) }) {
		return notAFile(cmd)
	}
	return nil
}

// lock.Redact hides all text but an address, so these expressions choose the arguments to give it.
// Keys, searches, settings and commands must stay readable.
var (
	// credentialSigns matches a login, also one that has lost its @, and a parameter that is named like a secret.
	credentialSigns = regexp.MustCompile(`(?is)` +
		`//.*(@|%40)|%2F%2F.*%40|//[^/\s\[]*:\d*\pL` + // in a URL
		`|^[^=\s]*:.*@|^[^=]*:\S*@|:\S*@.*[/(]|^[^=]*@[\w.-]+:\d{4}` + // without a scheme; not image=app:1@sha256
		`|(password|passwd|pwd)\s*=|(://|\?|:.*[;,]|host=).*(pass|secret|token|ssl[-_]?key|user|username)\s*=`)
	// addressSigns matches a URL or a connection string, whose secret may have any name.
	addressSigns = regexp.MustCompile(`(?i)//|%2F|:\S*@|(tcp|unix)\(|[?&;]\s*\S+=|:\d{4,5},|\b(host|dbname)\s*=`)
	// drive matches the beginning of C:\dir@2, which is no login.
	drive = regexp.MustCompile(`(^|[\s="'])[A-Za-z]:(\\|/\b)`)
)

// hasCredentials reports whether an argument must be refused: it has the signs of a credential,
// or it is a backend's URL of which lock.Redact hides a part.
func hasCredentials(arg string) bool {
	safe := lock.Redact(arg)
	isBackend := strings.Contains(arg, "://") && strings.Contains(safe, "://")
	return safe != arg && (isBackend || credentialSigns.MatchString(withoutDrives(arg)))
}

func withoutDrives(arg string) string { return drive.ReplaceAllString(arg, "$1/") }

// RefuseAddresses reports a URL in the place of a file.
func RefuseAddresses(cmd *cobra.Command, args []string) error {
	if slices.ContainsFunc(args, func(arg string) bool { return strings.Contains(arg, "://") && !Exists(arg) }) {
		return notAFile(cmd)
	}
	return nil
}

func notAFile(cmd *cobra.Command) error {
	return fmt.Errorf("%s takes names and files, not URLs; to look at a server, use lockstep locks", cmd.Name())
}

// Exists reports whether something has that path, even a broken link.
func Exists(path string) bool {
	_, err := os.Lstat(path)
	return err == nil
}

// redactArgs hides the credentials of every argument that a message quotes.
func redactArgs(message string, args []string) string {
	for _, value := range values(args) {
		if (hasCredentials(value) || addressSigns.MatchString(withoutDrives(value))) && !Exists(value) {
			safe := lock.Redact(value)
			message = strings.NewReplacer(strconv.Quote(value), strconv.Quote(safe), value, safe).Replace(message)
		}
	}
	return message
}

// values returns the arguments, with --flag=value reduced to its value.
func values(args []string) []string {
	var out []string
	for _, arg := range args {
		if name, value, ok := strings.Cut(arg, "="); ok && strings.HasPrefix(name, "-") && !strings.Contains(name, ":") {
			arg = value
		}
		out = append(out, arg)
	}
	return out
}
