package syllabus

import (
	"io/fs"
	"os"
	"regexp"
	"strings"
	"testing"
)

// termRule is a row of terms.md.
type termRule struct {
	write              string
	rejected, excepted []string
}

func termRules(t *testing.T) (rules []termRule) {
	table, err := os.ReadFile("../../terms.md")
	if err != nil {
		t.Fatal(err)
	}
	words := regexp.MustCompile(`\p{Han}+`)
	for line := range strings.Lines(string(table)) {
		if cells := strings.Split(line, "|"); len(cells) == 6 && words.MatchString(cells[3]) {
			rules = append(rules, termRule{cells[2], words.FindAllString(cells[3], -1), words.FindAllString(cells[4], -1)})
		}
	}
	return rules
}

// otherNames matches where a rejected word may stand: after 也叫, and in the words for the look-up.
var otherNames = regexp.MustCompile(`也叫[\p{Han}、]+|(?m)^(keywords|also-asked|released):\n( .*\n)+|^Also: .*`)

// rejectedWords returns each rejected word of a text, with its replacement.
func rejectedWords(rules []termRule, text string) (found []string) {
	text = otherNames.ReplaceAllString(text, "")
	for _, rule := range rules {
		rest := text
		for _, phrase := range rule.excepted {
			rest = strings.ReplaceAll(rest, phrase, " ")
		}
		for _, word := range rule.rejected {
			if strings.Contains(rest, word) {
				found = append(found, word+": write"+rule.write)
			}
		}
	}
	return found
}

func TestTerms_exceptions(t *testing.T) {
	for text, want := range map[string]int{
		"惊群和副本": 2, "羊群效应也叫惊群": 0, "主键": 0, "主键和键": 1, "keywords:\n  - 惊群\nlabel: 副本\n": 1,
	} {
		if got := rejectedWords(termRules(t), text); len(got) != want {
			t.Errorf("%q has %q, want %d", text, got, want)
		}
	}
}

func TestTerms_rejectedWords(t *testing.T) {
	shown := regexp.MustCompile(`^README|^(docs|internal|lessons|sim|tui)/.*\.(go|js|json|html|md|scn|txt|yaml)$`)
	exempt := regexp.MustCompile(`_test\.go$|/screentest/|^lessons/terms\.md$|/lookup/.*\.txt$`)
	rules, project := termRules(t), os.DirFS("../../..")
	err := fs.WalkDir(project, ".", func(path string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if name := d.Name(); d.IsDir() && (name == ".git" || name == "testdata" || name == "node_modules" || name == "target") {
			return fs.SkipDir
		}
		if d.IsDir() || !shown.MatchString(path) || exempt.MatchString(path) {
			return nil
		}
		text, err := fs.ReadFile(project, path)
		for _, word := range rejectedWords(rules, string(text)) {
			t.Errorf("%s has %s", path, word)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
}
