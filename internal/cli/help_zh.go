package cli

import (
	"cmp"
	_ "embed"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lockstep-sim/lockstep/base/yamlfile"
)

//go:embed help_zh.yaml
var chineseHelpFile []byte

// ChineseClasses is the annotation whose value replaces {classes} in a command's Chinese help.
const ChineseClasses = "classes in Chinese"

// chineseHelp is the content of help_zh.yaml.
type chineseHelp struct {
	Template map[string]string // by the English phrase in cobra's template
	Groups   map[string]string // by ID
	Flags    map[string]string // by name
	Commands map[string]struct {
		Short, Long, Example string
		Flags                map[string]string // those that mean something else in this command
	}
}

// translateHelp replaces the texts that a command's help shows. A command without a long Chinese text stays English.
func translateHelp(cmd *cobra.Command) error {
	var zh chineseHelp
	if _, err := yamlfile.Decode("help_zh.yaml", chineseHelpFile, &zh); err != nil {
		return err
	}
	own := zh.Commands[cmd.Name()]
	if own.Long == "" {
		return nil
	}
	cmd.Long = strings.ReplaceAll(own.Long, "{classes}", cmd.Annotations[ChineseClasses])
	cmd.Example = cmp.Or(own.Example, cmd.Example)
	fitHelp(cmd)
	for _, sub := range cmd.Commands() {
		sub.Short = forThisProgram(cmp.Or(zh.Commands[sub.Name()].Short, sub.Short))
	}
	for _, group := range cmd.Groups() {
		group.Title = cmp.Or(zh.Groups[group.ID], group.Title)
	}
	cmd.Flags().VisitAll(func(f *pflag.Flag) { f.Usage = cmp.Or(own.Flags[f.Name], zh.Flags[f.Name], f.Usage) })

	var phrases []string
	for english, chinese := range zh.Template {
		phrases = append(phrases, english, chinese)
	}
	cmd.SetUsageTemplate(strings.NewReplacer(phrases...).Replace(cmd.UsageTemplate()))
	return nil
}
