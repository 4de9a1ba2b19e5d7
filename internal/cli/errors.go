package cli

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/suggest"
	"github.com/lockstep-sim/lockstep/base/textfile"
	"github.com/lockstep-sim/lockstep/sim/script"
)

var (
	// ErrDiffers is wrapped by the errors that mean exit status 1.
	ErrDiffers = errors.New("not as expected")
	// ErrInconclusive means exit status 3.
	ErrInconclusive = i18n.Errorf("the search is inconclusive", "搜索尚无结论")
	// errReported ends a command that has printed its errors itself.
	errReported = errors.New("reported")
)

// NegativeResult is an error with exit status 1 and a message of its own.
type NegativeResult string

func (e NegativeResult) Error() string { return string(e) }
func (NegativeResult) Unwrap() error   { return ErrDiffers }

// Complain prints an error on one line, in the reader's language if it has one.
// A file with several mistakes gets a line for each.
// A driver's last output follows its error, and so does the scenario or the order that a refusal ends with.
func (a *App) Complain(err error) {
	mistakes, _ := errors.AsType[script.Errors](err)
	if len(mistakes) > 1 {
		fmt.Fprintf(a.ErrOut, "lockstep: %s: %d mistakes\n%v\n", script.Printable(mistakes[0].File), len(mistakes), mistakes)
		return
	}
	message, output := added.Message(err, a.Lang)
	if refusal, scenario, found := strings.Cut(message, "\n\n"); found && mistakes != nil {
		message, output = refusal, "\n\n"+escapeControls(scenario)+"\n"
	}
	fmt.Fprintf(a.ErrOut, "lockstep: %s%s\n", OneLine(redactArgs(message, a.Args)), output)
}

// Warn reports a problem that does not change the exit status.
func (a *App) Warn(err error) { a.Complain(fmt.Errorf("warning: %w", err)) }

// Notice prints a remark that is no error on standard error.
func (a *App) Notice(remark any) {
	fmt.Fprintf(a.ErrOut, "lockstep: notice: %s\n", OneLine(fmt.Sprint(remark)))
}

// NoticeEach prints each remark as a notice.
func NoticeEach[T any](a *App, remarks []T) {
	for _, r := range remarks {
		a.Notice(r)
	}
}

// OneLine joins the lines of a message and escapes the characters that could control a terminal.
func OneLine(msg string) string {
	return escapeControls(strings.NewReplacer(":\n\t", ": ", "\n\t", "; ", "\n", "; ").Replace(strings.TrimSpace(msg)))
}

// escapeControls escapes the characters that could control a terminal, except line breaks.
func escapeControls(text string) string {
	return textfile.Escape(text, func(r rune) bool { return strconv.IsPrint(r) || r == '\n' })
}

// flagError rewords the errors of pflag.
func flagError(cmd *cobra.Command, err error) error {
	if e, ok := errors.AsType[*pflag.NotExistError](err); ok {
		return unknownFlag(cmd, e)
	}
	if e, ok := errors.AsType[*pflag.ValueRequiredError](err); ok {
		return i18n.Errorf("--%s needs a value", "--%s 需要一个值", e.GetFlag().Name)
	}
	if e, ok := errors.AsType[*pflag.InvalidValueError](err); ok {
		cause := e.Unwrap()
		switch e.GetFlag().Value.Type() {
		case "bool":
			cause = i18n.Errorf("%q is neither true nor false",
				"%q 既不是 true 也不是 false", e.GetValue())
		case "int", "uint64":
			cause = i18n.Errorf("%q is not a whole number from 0 to 2^64-1",
				"%q 不是 0 到 2^64-1 之间的整数", e.GetValue())
		}
		return fmt.Errorf("--%s: %w", e.GetFlag().Name, cause)
	}
	return err
}

// flagName matches a long flag's name, without what a typo has joined to it.
var flagName = regexp.MustCompile(`^[\w-]*`)

func unknownFlag(cmd *cobra.Command, e *pflag.NotExistError) error {
	mayHavePassword := cmd.Annotations[TakesURL] != "" // as in -pSECRET or --password:SECRET
	if letters := e.GetSpecifiedShortnames(); letters != "" {
		if mayHavePassword {
			letters = string([]rune(letters)[:1])
		}
		return i18n.Errorf("unknown flag %s: see %s --help",
			"没有 %s 这个选项：请查看 %s --help", script.Printable("-"+letters), cmd.CommandPath())
	}
	long := e.GetSpecifiedName()
	if mayHavePassword {
		long = flagName.FindString(long)
	}
	name := script.Printable("--" + long)
	if name == "--plain" { // of a command without a live view
		return i18n.Errorf("unknown flag %s: %s writes plain text anyway; lockstep play --plain tells a whole lesson",
			"没有 %s 这个选项：%s 本来就输出纯文本；要阅读整课，请用 lockstep play --plain", name, cmd.CommandPath())
	}
	if name == "--json" && cmd.Flags().Lookup("format") != nil {
		return i18n.Errorf("unknown flag %s: write --format json",
			"没有 %s 这个选项：请写成 --format json", name)
	}
	if owners := commandsWith(cmd.Root(), long); len(owners) > 0 {
		return i18n.Errorf("unknown flag %s: it belongs to %s",
			"没有 %s 这个选项：它属于 %s", name, strings.Join(owners, ", "))
	}
	var known []string
	cmd.Flags().VisitAll(func(f *pflag.Flag) { known = append(known, "--"+f.Name) })
	if near, ok := suggest.Nearest(name, known); ok {
		return i18n.Errorf("unknown flag %s: did you mean %s?", "没有 %s 这个选项：是不是想写 %s？", name, near)
	}
	return i18n.Errorf("unknown flag %s: see %s --help",
		"没有 %s 这个选项：请查看 %s --help", name, cmd.CommandPath())
}

// commandsWith lists the commands that have a flag.
func commandsWith(root *cobra.Command, flag string) []string {
	var paths []string
	for _, c := range root.Commands() {
		if c.Flags().Lookup(flag) != nil {
			paths = append(paths, c.CommandPath())
		}
	}
	slices.Sort(paths)
	return paths
}

// UnknownCommand reports a name that is none of the subcommands of cmd, and suggests the nearest.
func UnknownCommand(cmd *cobra.Command, name string) error {
	var known []string
	for _, c := range cmd.Commands() {
		if c.IsAvailableCommand() {
			known = append(known, c.Name())
		}
	}
	slices.Sort(known)
	return unknown("command", name, known)
}

// unknown suggests the nearest of the known names, or else lists them.
func unknown(what, name string, known []string) error {
	hint := cmp.Or(suggest.DidYouMean(name, known), ": there are "+strings.Join(known, ", "))
	return fmt.Errorf("unknown %s %q%s", what, name, hint)
}

func noArgs(cmd *cobra.Command, args []string) error {
	if len(args) > 0 {
		return fmt.Errorf("%s takes no argument: %q", cmd.Name(), args[0])
	}
	return nil
}

// atMostOne refuses a second argument, such as a second "scenario".
func atMostOne(cmd *cobra.Command, args []string, what string) error {
	if len(args) > 1 {
		return fmt.Errorf("%s takes one %s: %q is too much", cmd.Name(), what, args[1])
	}
	return nil
}

func optionalScenario(cmd *cobra.Command, args []string) error {
	return cmp.Or(RefuseAddresses(cmd, args), atMostOne(cmd, args, "scenario"))
}

// OneScenario accepts exactly one argument, which must not be a URL.
func OneScenario(cmd *cobra.Command, args []string) error {
	if len(args) == 0 {
		return fmt.Errorf("%s needs the ID of a scenario, such as redis/02, or a file", cmd.Name())
	}
	return optionalScenario(cmd, args)
}
