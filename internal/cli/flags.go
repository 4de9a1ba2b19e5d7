package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/moment"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// Language is the language of the output: the locale's, unless --lang is given.
type Language struct {
	Lang      i18n.Lang
	LangGiven bool
}

// addLang adds --lang to all commands.
func (l *Language) addLang(root *cobra.Command) {
	const usage = "show text in `LANG`: en or zh (default: your locale)"
	root.PersistentFlags().Func("lang", usage, func(name string) (err error) {
		l.Lang, err = syllabus.ParseLang(name)
		l.LangGiven = true
		return err
	})
	Complete(root, "lang", "en\tEnglish", "zh\t简体中文")
}

// PageLang returns the language of web pages, or "" without the flag, so that the browser chooses.
func (l *Language) PageLang() i18n.Lang {
	if l.LangGiven {
		return l.Lang
	}
	return ""
}

// FormatFlag is the form of the output. It implements pflag.Value.
type FormatFlag string

// The forms of output.
const (
	formatText FormatFlag = "text"
	FormatJSON FormatFlag = "json"
)

func (f *FormatFlag) String() string { return string(*f) }

func (f *FormatFlag) Type() string { return "format" }

func (f *FormatFlag) Set(s string) error {
	known := []string{string(formatText), string(FormatJSON)}
	if !slices.Contains(known, s) {
		return unknown("format", s, known)
	}
	*f = FormatFlag(s)
	return nil
}

// AddFormat gives a command the flag --format.
func AddFormat(cmd *cobra.Command) *FormatFlag {
	f := formatText
	cmd.Flags().Var(&f, "format", "output `FORMAT`: text or json (default text)")
	cmd.Flags().Lookup("format").DefValue = "" // pflag would add it in English
	Complete(cmd, "format", string(formatText), string(FormatJSON))
	return &f
}

// settings are parameters to change, by name.
type settings map[string]string

// add reads one value of --set.
func (s settings) add(arg string) error {
	name, value, ok := strings.Cut(arg, "=")
	switch {
	case !ok || name == "":
		return fmt.Errorf("%q is not of the form name=value", arg)
	case script.Printable(arg) != arg:
		return fmt.Errorf("%q has a character that no parameter has", arg)
	}
	if _, twice := s[name]; twice {
		return fmt.Errorf("%s is set twice", name)
	}
	s[name] = moment.Compact(value)
	return nil
}

// Complete offers fixed values for a flag. A description may follow each after a tab.
func Complete(cmd *cobra.Command, flag string, values ...cobra.Completion) {
	CompleteFunc(cmd, flag, cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp))
}

// CompleteFunc registers the completion of a flag. It panics if the flag is missing or has one.
func CompleteFunc(cmd *cobra.Command, flag string, f cobra.CompletionFunc) {
	if err := cmd.RegisterFlagCompletionFunc(flag, f); err != nil {
		panic(fmt.Sprintf("completion of --%s: %v", flag, err)) // the flag is missing or registered twice
	}
}
