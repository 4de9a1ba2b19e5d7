package trace

import (
	"fmt"
	"strconv"
	"strings"
)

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
