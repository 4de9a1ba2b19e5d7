package script

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf16"
	"unicode/utf8"
)

// The limits of a scenario file. Lessons have about 120 lines; the limits keep a file that was passed
// by mistake from costing time and memory.
const (
	MaxBytes    = 1 << 20 // 1 MiB
	MaxLines    = 5_000
	MaxLine     = 1_000 // bytes of one line, without its comment; traces have no limit
	MaxParams   = 64
	MaxVariants = 64
)

var firstPos = Pos{Line: 1, Col: 1}

// splitSource checks that src is text of an acceptable size, and splits it at LF or CR LF.
func splitSource(file string, src []byte) ([]string, error) {
	fail := func(pos Pos, msg string) ([]string, error) {
		return nil, Errors{{File: file, Pos: pos, Msg: msg}}
	}
	if len(src) > MaxBytes {
		return fail(firstPos, "larger than 1 MiB: not a scenario")
	}
	text := decode(src)
	lines := strings.Split(strings.TrimSuffix(text, "\n"), "\n")
	for i, l := range lines {
		lines[i] = strings.TrimSuffix(l, "\r")
		if at, why := badText(lines[i]); why != "" {
			if !utf8.ValidString(l) || strings.HasPrefix(l[at:], "\x00") {
				why += "; if it is text, save it as UTF-8"
			}
			return fail(Pos{Line: i + 1, Col: at + 1}, "not a text file: "+why)
		}
	}
	if len(lines) > MaxLines {
		return fail(Pos{Line: MaxLines + 1, Col: 1}, "more than 5,000 lines: not a scenario")
	}
	return lines, nil
}

// badText finds the first invalid UTF-8, control character or invisible character. Those could control
// the terminal, reverse the direction of writing or end the line in some programs only, so that a
// reader would not see what lockstep reads. why is empty if there is none.
func badText(line string) (at int, why string) {
	for i, r := range line {
		if r == utf8.RuneError {
			if _, size := utf8.DecodeRuneInString(line[i:]); size <= 1 {
				return i, "invalid UTF-8"
			}
		}
		if r != '\t' && unicode.IsControl(r) {
			return i, fmt.Sprintf("control character %U", r)
		}
		if unicode.In(r, unicode.Cf, unicode.Zl, unicode.Zp) && !joinsEmoji(line, i) {
			return i, fmt.Sprintf("invisible character %U", r)
		}
	}
	return 0, ""
}

// joinsEmoji reports whether line has a zero-width joiner between two symbols at i.
func joinsEmoji(line string, i int) bool {
	rest, joiner := strings.CutPrefix(line[i:], "\u200d")
	before, _ := utf8.DecodeLastRuneInString(line[:i])
	after, _ := utf8.DecodeRuneInString(rest)
	return joiner && i > 0 && rest != "" && before > unicode.MaxASCII &&
		unicode.In(before, unicode.So, unicode.Sk, unicode.Variation_Selector) && unicode.Is(unicode.So, after)
}

// Text returns [Scenario.Source] as UTF-8 without a byte order mark. Lines end in LF or CR LF.
func (s *Scenario) Text() string { return decode(s.source) }

func decode(src []byte) string {
	text := asUTF8(src)
	if !strings.Contains(text, "\n") { // old Macs end lines with CR alone
		return strings.ReplaceAll(text, "\r", "\n")
	}
	return text
}

// asUTF8 drops a byte order mark, and converts UTF-16, which the redirections of Windows
// PowerShell write.
func asUTF8(src []byte) string {
	var order binary.ByteOrder
	switch {
	case len(src)%2 == 0 && bytes.HasPrefix(src, []byte{0xff, 0xfe}):
		order = binary.LittleEndian
	case len(src)%2 == 0 && bytes.HasPrefix(src, []byte{0xfe, 0xff}):
		order = binary.BigEndian
	default:
		return string(bytes.TrimPrefix(src, []byte("\ufeff")))
	}
	units := make([]uint16, len(src)/2-1)
	for i := range units {
		units[i] = order.Uint16(src[2+2*i:])
	}
	return string(utf16.Decode(units))
}
