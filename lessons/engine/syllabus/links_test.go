package syllabus

import (
	"io/fs"
	"regexp"
	"testing"
)

func TestLinks_currentManuals(t *testing.T) {
	// The version that must follow each manual's address.
	current := map[string]string{
		"dev.mysql.com/doc/refman/": "8.4",
		"etcd.io/docs/":             "v3.7",
		"postgresql.org/docs/":      "current",
		"redis.io/docs/":            "latest",
		"zookeeper.apache.org/doc/": "current",
	}
	link := regexp.MustCompile(`https?://(?:www\.)?([\w.]+/docs?/(?:refman/)?)([\w.]+)`)
	err := fs.WalkDir(texts, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := fs.ReadFile(texts, name)
		if err != nil {
			return err
		}
		for _, m := range link.FindAllStringSubmatch(string(text), -1) {
			manual, version := m[1], m[2]
			if want, ok := current[manual]; ok && version != want {
				t.Errorf("%s links to %s%s, want version %s", name, manual, version, want)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
