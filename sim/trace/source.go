package trace

import (
	"fmt"
	"strconv"
	"strings"
)

// Source is a position in a file of this module, such as
// impl/redislock/mutex.go:42. The zero value means that none is known.
type Source struct {
	File string
	Line int
}

// String returns FILE:LINE, or "" for an unknown position.
func (s Source) String() string {
	if s.File == "" {
		return ""
	}
	return s.File + ":" + strconv.Itoa(s.Line)
}

// MarshalText writes the form of [Source.String].
func (s Source) MarshalText() ([]byte, error) { return []byte(s.String()), nil }

// UnmarshalText reads the form of [Source.String]. It fails without a line number.
func (s *Source) UnmarshalText(text []byte) error {
	*s = Source{}
	if len(text) == 0 {
		return nil
	}
	i := strings.LastIndexByte(string(text), ':')
	line, err := strconv.Atoi(string(text[i+1:]))
	if i < 1 || err != nil || line < 0 {
		return fmt.Errorf("source %.80q is not FILE:LINE", text)
	}
	*s = Source{File: string(text[:i]), Line: line}
	return nil
}
