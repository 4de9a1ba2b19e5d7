package internal_test

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var checkout = os.DirFS("..")

func readText(t *testing.T, name string) string {
	t.Helper()
	data, err := fs.ReadFile(checkout, name)
	if err != nil {
		t.Fatal(err)
	}
	return string(data)
}

func glob(t *testing.T, pattern string) []string {
	t.Helper()
	names, err := fs.Glob(checkout, pattern)
	if err != nil || len(names) == 0 {
		t.Fatalf("nothing matches %s: %v", pattern, err)
	}
	return names
}

// bare removes trailing comments from code, and reduces all white space to single spaces.
func bare(code string) string {
	code = regexp.MustCompile(` // .*`).ReplaceAllString(code, "")
	return strings.Join(strings.Fields(code), " ")
}

func TestDocs_snippetIsAnExample(t *testing.T) {
	const example = "impl/redislock/example_do_test.go"
	snippet := regexp.MustCompile("```go\n(server := [^`]+)```")
	for _, page := range []string{"README.md", "README.zh.md"} {
		found := snippet.FindStringSubmatch(readText(t, page))
		if found == nil || !strings.Contains(bare(readText(t, example)), bare(found[1])) {
			t.Errorf("the snippet of %s is not in %s: %q", page, example, found)
		}
	}
}

// An excerpt starts with a comment that names its file. Its lines occur there in the same order.
func TestDocs_excerpts(t *testing.T) {
	block := regexp.MustCompile("```\\w*\n(?://|#) (\\S+)\n([^`]+)```")
	excerpts := block.FindAllStringSubmatch(readText(t, "docs/architecture.md"), -1)
	if len(excerpts) == 0 {
		t.Fatal("docs/architecture.md has no excerpts")
	}
	for _, excerpt := range excerpts {
		file, lines := excerpt[1], strings.ReplaceAll(excerpt[2], "…", "")
		source := bare(quoted(t, file))
		for line := range strings.Lines(lines) {
			_, rest, found := strings.Cut(source, bare(line))
			if !found {
				t.Errorf("docs/architecture.md quotes a line that %s lacks: %s", file, line)
				break
			}
			source = rest
		}
	}
}

// quoted returns the file of an excerpt. A variant of a plain lock is not on disk, so its diff has to contain the lines.
func quoted(t *testing.T, file string) string {
	t.Helper()
	if diff, err := fs.ReadFile(checkout, path.Dir(file)+".diff"); err == nil {
		return regexp.MustCompile(`(?m)^-.*|^\+`).ReplaceAllString(string(diff), "")
	}
	return readText(t, file)
}

func TestDocs_indexHasEveryPage(t *testing.T) {
	const index = "docs/README.md"
	for _, page := range append(glob(t, "docs/*.md"), glob(t, "docs/reference/*.md")...) {
		if page != index && !strings.Contains(readText(t, index), "]("+strings.TrimPrefix(page, "docs/")+")") {
			t.Errorf("%s does not link to %s", index, page)
		}
	}
}

func TestDocs_everyFolderHasAReadme(t *testing.T) {
	for _, folder := range []string{"base", "docs", "examples", "impl", "impl/plain", "internal", "lessons", "scenarios", "scripts", "sim", "tui"} {
		readText(t, folder+"/README.md")
	}
	for _, script := range glob(t, "scripts/*") {
		if name := path.Base(script); name != "README.md" && !strings.Contains(readText(t, "scripts/README.md"), "| ["+name+"](") {
			t.Errorf("scripts/README.md has no line for %s", name)
		}
	}
}

// A reader who follows several pages must not overwrite the file of an earlier one.
func TestDocs_filesToSaveHaveTheirOwnNames(t *testing.T) {
	saved := regexp.MustCompile("(?:Save [^.]* as `|> )([\\w-]+\\.scn)")
	pageOf := map[string]string{}
	for _, page := range slices.Concat([]string{"README.md"}, glob(t, "docs/*.md"), glob(t, "docs/reference/*.md")) {
		for _, found := range saved.FindAllStringSubmatch(readText(t, page), -1) {
			name := found[1]
			if other := pageOf[name]; other != "" && other != page {
				t.Errorf("%s and %s both save a file as %s", other, page, name)
			}
			pageOf[name] = page
		}
	}
}

func TestDocs_links(t *testing.T) {
	code := regexp.MustCompile("(?s)```.*?```")
	link := regexp.MustCompile(`\]\(([\w./-]*)(?:#([^)\s]+))?\)`)
	bugs := glob(t, "internal/dev/libtest/testdata/bugs/*/*.md")
	for _, page := range slices.Concat(glob(t, "*.md"), glob(t, "*/*.md"), glob(t, "*/*/*.md"), bugs) {
		prose := code.ReplaceAllString(readText(t, page), "")
		for _, found := range link.FindAllStringSubmatch(prose, -1) {
			target, anchor := page, found[2]
			if found[1] != "" {
				target = path.Join(path.Dir(page), found[1])
			}
			if _, err := fs.Stat(checkout, target); err != nil {
				t.Errorf("%s: %v", page, err)
			} else if anchor != "" && !hasAnchor(readText(t, target), anchor) {
				t.Errorf("%s: %s has no heading #%s", page, target, anchor)
			}
		}
	}
}

// Released programs print these paths, some with the title of a section.
func TestDocs_pathsThatReleasesPrint(t *testing.T) {
	for page, title := range map[string]string{
		"docs/drivers.md":              "",
		"docs/performance.md":          "",
		"docs/pictures/preview.png":    "",
		"docs/pictures/preview.zh.png": "",
		"docs/production.md":           "Merging two lock tables",
		"docs/scenario-language.md":    "",
	} {
		if !strings.Contains(readText(t, page), title) {
			t.Errorf("%s lacks %q", page, title)
		}
	}
}

var notInAnchor = regexp.MustCompile(`[^\pL\pN _-]`)

// hasAnchor reports whether GitHub gives one of the page's headings this anchor.
func hasAnchor(page, anchor string) bool {
	for line := range strings.Lines(page) {
		if !strings.HasPrefix(line, "#") {
			continue
		}
		title := strings.ToLower(strings.TrimLeft(line, "# "))
		if strings.ReplaceAll(notInAnchor.ReplaceAllString(title, ""), " ", "-") == anchor {
			return true
		}
	}
	return false
}
