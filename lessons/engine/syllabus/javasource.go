package syllabus

import (
	"io/fs"
	"regexp"
	"slices"
	"strings"
	"sync"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/lessons/engine/modellock"
)

// javaRegion is a marked part of a Java file.
type javaRegion struct {
	name, code string
	chinese    string // code, with Chinese comments
	marked     []int  // the highlighted lines, from 0
	file       string // the whole source
}

// JavaSnippet returns a marked region of the Java files, such as "try-finally",
// without common indentation and without a final newline.
func JavaSnippet(name string) (code string, ok bool) {
	if r := slicex.FindPointer(javaRegions(), func(r *javaRegion) bool { return r.name == name }); r != nil {
		return r.code, true
	}
	return "", false
}

// javaRegions returns the regions of all files, in the order of the source, and then those of the model lock.
var javaRegions = sync.OnceValue(func() []javaRegion {
	var out []javaRegion
	files, _ := fs.Glob(lessons.Java, "java/src/main/java/lockstep/*.java") // the pattern is valid
	for _, name := range files {
		src := javaFile(name)
		out = append(out, bilingualRegions(src, translateComments(src, Chinese))...)
	}
	const model = "MyLock.java"
	return append(out, bilingualRegions(modellock.Source(model, English), modellock.Source(model, Chinese))...)
})

// bilingualRegions returns the regions of a file that is given with English and with Chinese comments.
func bilingualRegions(english, chinese string) []javaRegion {
	out := cutRegions(english)
	for i, r := range cutRegions(chinese) {
		out[i].chinese = r.code
	}
	return out
}

// javaFile returns an embedded file, or "" if there is none.
func javaFile(name string) string {
	src, _ := lessons.Java.ReadFile(name)
	return strings.ReplaceAll(string(src), "\r\n", "\n")
}

// cutRegions returns what stands between `// @start region="NAME"` and `// @end`, the markers
// of Javadoc's snippets. It removes the first marker's indentation from every line. Regions can nest,
// and `// @highlight :` marks the next line.
func cutRegions(src string) []javaRegion {
	type openRegion struct {
		name, indent string
		lines        []string
		marked       []int
	}
	var out []javaRegion
	var open []*openRegion
	for line := range strings.SplitSeq(src, "\n") {
		indent, name, starts := strings.Cut(line, "// @start region=")
		switch text := strings.TrimSpace(line); {
		case starts:
			open = append(open, &openRegion{name: strings.Trim(name, `"`), indent: indent})
		case text == "// @end" && len(open) > 0:
			r := open[len(open)-1]
			open = open[:len(open)-1]
			out = append(out, javaRegion{name: r.name, code: strings.Join(r.lines, "\n"), marked: r.marked, file: src})
		case text == "// @highlight :":
			for _, r := range open {
				r.marked = append(r.marked, len(r.lines))
			}
		default:
			for _, r := range open {
				r.lines = append(r.lines, strings.TrimPrefix(line, r.indent))
			}
		}
	}
	return out
}

// javaLibraries lists each library's name, its version's property in pom.xml, and its packages.
var javaLibraries = []struct {
	name, property string
	packages       []string
}{
	{"Redisson", "redisson", []string{"org.redisson"}},
	{"Curator", "curator", []string{"org.apache.curator"}},
	{"jetcd", "jetcd", []string{"io.etcd.jetcd"}},
	{"Spring", "spring", []string{"org.springframework.jdbc", "org.springframework.transaction"}},
	{"Spring Data Redis", "spring-data-redis", []string{"org.springframework.data.redis"}},
}

// librariesOf names the libraries that a Java file imports, with their versions.
func librariesOf(src string) string {
	var out []string
	for _, l := range javaLibraries {
		if slices.ContainsFunc(l.packages, func(p string) bool { return strings.Contains(src, "import "+p+".") }) {
			out = append(out, l.name+" "+javaVersions()[l.property])
		}
	}
	return strings.Join(out, ", ")
}

// javaVersions returns the properties NAME.version of pom.xml by NAME.
var javaVersions = sync.OnceValue(func() map[string]string {
	out := map[string]string{}
	for _, m := range regexp.MustCompile(`<([\w-]+)\.version>([^<]+)`).FindAllStringSubmatch(javaFile("java/pom.xml"), -1) {
		out[m[1]] = m[2]
	}
	return out
})
