package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/moment"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// language is the language of the output: the locale's, unless --lang is given.
type language struct {
	lang      i18n.Lang
	langGiven bool
}

// addLang adds --lang to all commands.
func (l *language) addLang(root *cobra.Command) {
	const usage = "show text in `LANG`: en or zh (default: your locale)"
	root.PersistentFlags().Func("lang", usage, func(name string) (err error) {
		l.lang, err = lessons.ParseLang(name)
		l.langGiven = true
		return err
	})
	complete(root, "lang", "en\tEnglish", "zh\t简体中文")
}

// pageLang returns the language of web pages, or "" without the flag, so that the browser chooses.
func (l *language) pageLang() i18n.Lang {
	if l.langGiven {
		return l.lang
	}
	return ""
}

// formatFlag is the form of the output. It implements pflag.Value.
type formatFlag string

// The forms of output.
const (
	formatText formatFlag = "text"
	formatJSON formatFlag = "json"
)

func (f *formatFlag) String() string { return string(*f) }

func (f *formatFlag) Type() string { return "format" }

func (f *formatFlag) Set(s string) error {
	known := []string{string(formatText), string(formatJSON)}
	if !slices.Contains(known, s) {
		return unknown("format", s, known)
	}
	*f = formatFlag(s)
	return nil
}

func addFormat(cmd *cobra.Command) *formatFlag {
	f := formatText
	cmd.Flags().Var(&f, "format", "output `FORMAT`: text or json (default text)")
	cmd.Flags().Lookup("format").DefValue = "" // pflag would add it in English
	complete(cmd, "format", string(formatText), string(formatJSON))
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

// complete offers fixed values for a flag. A description may follow each after a tab.
func complete(cmd *cobra.Command, flag string, values ...cobra.Completion) {
	completeFunc(cmd, flag, cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp))
}

func completeFunc(cmd *cobra.Command, flag string, f cobra.CompletionFunc) {
	if err := cmd.RegisterFlagCompletionFunc(flag, f); err != nil {
		panic(fmt.Sprintf("completion of --%s: %v", flag, err)) // the flag is missing or registered twice
	}
}
