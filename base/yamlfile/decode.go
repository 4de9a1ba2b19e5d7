package yamlfile

import (
	"bytes"
	"encoding"
	"errors"
	"fmt"
	"io"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

// Decode decodes src into the value that v points to. The error has a line "file:line: message" for
// each unknown key, repeated key and value of the wrong type, and for the first text without Chinese.
func Decode(file string, src []byte, v any) (Source, error) {
	s, err := DecodeDraft(file, src, v)
	return s, errors.Join(err, s.Untranslated(v))
}

// DecodeDraft is like [Decode], but accepts an [i18n.Text] that is one string.
func DecodeDraft(file string, src []byte, v any) (Source, error) {
	s := Source{file: file, src: src}
	d := yaml.NewDecoder(bytes.NewReader(src))
	d.KnownFields(true)
	err := d.Decode(v)
	if err == nil {
		return s, nil
	}
	if errors.Is(err, io.EOF) {
		return s, s.errorAt(1, "the file is empty")
	}
	var errs []error
	if all, ok := errors.AsType[*yaml.TypeError](err); ok {
		for _, message := range all.Errors {
			errs = append(errs, s.reword(message))
		}
		return s, errors.Join(errs...)
	}
	walk(s.root(), reflect.TypeOf(v), func(n *yaml.Node, t reflect.Type) { // the decoder omits these values' lines
		if u, ok := reflect.New(t).Interface().(encoding.TextUnmarshaler); ok && n.Kind == yaml.ScalarNode {
			if err := u.UnmarshalText([]byte(n.Value)); err != nil {
				errs = append(errs, s.errorAt(n.Line, err.Error()))
			}
		}
	})
	if errs == nil {
		return s, s.reword(err.Error())
	}
	return s, errors.Join(errs...)
}

var (
	decoderMessage = regexp.MustCompile(`(?s)^(?:yaml: )?(?:line (\d+): )?(.*)`)
	unknownField   = regexp.MustCompile(`^field (.*) not found in type .*`)
	wrongType      = regexp.MustCompile(`(?s)^cannot unmarshal .* into (.*)`)
)

// reword turns a message of the decoder into one that names no Go type.
func (s Source) reword(message string) error {
	parts := decoderMessage.FindStringSubmatch(message)
	line, _ := strconv.Atoi(parts[1])
	message = unknownField.ReplaceAllString(parts[2], `unknown key "$1"`)
	if m := wrongType.FindStringSubmatch(message); m != nil {
		switch wanted := m[1]; {
		case wanted == "i18n.pair":
			message = "a text must be one string, or [English, Chinese]; quote one that has a comma or a colon"
		case strings.HasPrefix(wanted, "[]"):
			message = "expected a list"
		case strings.ContainsAny(wanted, ".[{"):
			message = "expected keys with values"
		default:
			message = "expected one value of type " + wanted
		}
	}
	return s.errorAt(max(line, 1), message)
}

// Untranslated reports the first [i18n.Text] that is written as one string. The file was decoded into v.
func (s Source) Untranslated(v any) error {
	var lines []int
	walk(s.root(), reflect.TypeOf(v), func(n *yaml.Node, t reflect.Type) {
		if t == reflect.TypeFor[i18n.Text]() && n.Kind == yaml.ScalarNode && n.Value != "" {
			lines = append(lines, n.Line)
		}
	})
	if lines == nil {
		return nil
	}
	return s.errorAt(slices.Min(lines), fmt.Sprintf("write [English, Chinese]; texts without Chinese: %d", len(lines)))
}

// walk visits n and the values below it, each with the type that it is decoded into.
func walk(n *yaml.Node, t reflect.Type, visit func(*yaml.Node, reflect.Type)) {
	for t.Kind() == reflect.Pointer {
		t = t.Elem()
	}
	visit(n, t)
	switch {
	case n.Kind == yaml.SequenceNode && t.Kind() == reflect.Slice:
		for _, item := range n.Content {
			walk(item, t.Elem(), visit)
		}
	case n.Kind == yaml.MappingNode && t.Kind() == reflect.Map:
		for entry := range slices.Chunk(n.Content, 2) {
			walk(entry[1], t.Elem(), visit)
		}
	case t.Kind() == reflect.Struct:
		for _, field := range reflect.VisibleFields(t) {
			key, _, _ := strings.Cut(field.Tag.Get("yaml"), ",")
			if key == "" {
				key = strings.ToLower(field.Name)
			}
			if value, _ := child(n, key); value != nil && field.IsExported() {
				walk(value, field.Type, visit)
			}
		}
	}
}
