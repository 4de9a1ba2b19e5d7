// Package yamlfile decodes the project's YAML files strictly, and finds a value's line for the
// caller's own checks.
package yamlfile

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Source is a file that has been decoded.
type Source struct {
	file  string
	src   []byte
	below int // see [Source.Below]
}

// Below returns a source whose errors lie some lines below their values, as in a block of text.
func (s Source) Below(lines int) Source {
	s.below = lines
	return s
}

// Errorf returns an error that begins with the file and the line of the value at path. If the
// file lacks that value, the line is that of the nearest enclosing one. A path leads through keys
// and list indexes, with dots between them: "variants.del.label" or "rows.0".
func (s Source) Errorf(path, format string, args ...any) error {
	return s.errorAt(s.line(path)+s.below, fmt.Sprintf(format, args...))
}

func (s Source) errorAt(line int, message string) error {
	return fmt.Errorf("%s:%d: %s", s.file, line, message)
}

// root returns the file's top value, or an empty one.
func (s Source) root() *yaml.Node {
	var document yaml.Node
	if yaml.Unmarshal(s.src, &document) != nil || len(document.Content) == 0 {
		return &yaml.Node{Line: 1}
	}
	return document.Content[0]
}

func (s Source) line(path string) int {
	n := s.root()
	line := n.Line
	for name := range strings.SplitSeq(path, ".") {
		value, at := child(n, name)
		if value == nil {
			break
		}
		n, line = value, at
	}
	return line
}

// child returns the value that has a key or an index in n, or nil, and the line where its entry begins.
func child(n *yaml.Node, name string) (value *yaml.Node, line int) {
	switch n.Kind {
	case yaml.SequenceNode:
		if i, err := strconv.Atoi(name); err == nil && i >= 0 && i < len(n.Content) {
			return n.Content[i], n.Content[i].Line
		}
	case yaml.MappingNode:
		for entry := range slices.Chunk(n.Content, 2) {
			if key := entry[0]; key.Value == name {
				return entry[1], key.Line
			}
		}
	}
	return nil, 0
}
