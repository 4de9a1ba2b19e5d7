package redisstore

import (
	"bytes"
	"fmt"
	"strconv"
	"strings"
)

// maxCommand is the longest command of a library, and maxBulk Redis' limit for each argument, in bytes.
const maxCommand, maxBulk = 1 << 20, 512 << 20

// parseCommand returns the first command of a stream and its size in bytes, which is 0 while it is
// incomplete. ok is false if the stream does not begin with an array of bulk strings of at most limit bytes.
func parseCommand(stream []byte, limit int) (args []string, size int, ok bool) {
	count, at, ok := parseLength(stream, '*', limit)
	if at == 0 || count == 0 {
		return nil, 0, ok && at == 0
	}
	for range count {
		length, header, ok := parseLength(stream[at:], '$', limit)
		if header == 0 {
			return nil, 0, ok
		}
		end := at + header + length
		if end+2 > min(len(stream), limit) {
			return nil, 0, end+2 <= limit
		}
		if string(stream[end:end+2]) != "\r\n" {
			return nil, 0, false
		}
		args, at = append(args, string(stream[at+header:end])), end+2
	}
	return args, at, true
}

// parseLength is like parseCommand for a line such as "*3".
func parseLength(stream []byte, kind byte, limit int) (length, size int, ok bool) {
	longest := len("*" + strconv.Itoa(limit) + "\r\n")
	if len(stream) == 0 || stream[0] != kind {
		return 0, 0, len(stream) == 0
	}
	digits, _, complete := bytes.Cut(stream[1:min(len(stream), longest)], []byte("\r\n"))
	if !complete {
		return 0, 0, len(stream) < longest
	}
	length, err := strconv.Atoi(string(digits))
	if err != nil || length < 0 || length > limit {
		return 0, 0, false
	}
	return length, len(digits) + 3, true
}

// A reply is a string, an int, nil, an []any of replies, or one of these.
type (
	status  string
	failure string
	encoded string // in the connection's protocol
	noArray struct{}
	pairs   []any // keys and values in turn
	pushed  []any
	several []any // replies to one command
)

const (
	replyOK    = status("OK")
	notInteger = failure("ERR value is not an integer or out of range")
)

func wrongCount(name string) failure {
	return failure(fmt.Sprintf("ERR wrong number of arguments for '%s' command", strings.ToLower(name)))
}

func unknownSubcommand(args []string) failure {
	if len(args) < 2 {
		return wrongCount(args[0])
	}
	return failure(fmt.Sprintf("ERR unknown subcommand '%s'. Try %s HELP.", args[1], args[0]))
}

// subcommand returns the first argument in capitals, or "".
func subcommand(args []string) string {
	if len(args) < 2 {
		return ""
	}
	return strings.ToUpper(args[1])
}

var oneLine = strings.NewReplacer("\r", " ", "\n", " ")

// encode appends a reply to b, in RESP2 or RESP3.
func encode(b []byte, reply any, resp3 bool) []byte {
	var items []any
	switch r := reply.(type) {
	case nil:
		return append(b, choose(resp3, "_\r\n", "$-1\r\n")...)
	case noArray:
		return append(b, choose(resp3, "_\r\n", "*-1\r\n")...)
	case encoded:
		return append(b, r...)
	case status:
		return fmt.Appendf(b, "+%s\r\n", r)
	case failure:
		return fmt.Appendf(b, "-%s\r\n", oneLine.Replace(string(r)))
	case int:
		return fmt.Appendf(b, ":%d\r\n", r)
	case string:
		return fmt.Appendf(b, "$%d\r\n%s\r\n", len(r), r)
	case []any:
		b, items = fmt.Appendf(b, "*%d\r\n", len(r)), r
	case pushed:
		b, items = fmt.Appendf(b, "%s%d\r\n", choose(resp3, ">", "*"), len(r)), r
	case pairs:
		b, items = fmt.Appendf(b, "%s\r\n", choose(resp3, fmt.Sprint("%", len(r)/2), fmt.Sprint("*", len(r)))), r
	case several:
		items = r
	}
	for _, item := range items {
		b = encode(b, item, resp3)
	}
	return b
}
