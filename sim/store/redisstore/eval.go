package redisstore

import (
	"crypto/sha1"
	"fmt"
	"strconv"
	"strings"
)

func sha(text string) string { return fmt.Sprintf("%x", sha1.Sum([]byte(text))) }

// eval handles EVAL, EVALSHA and their read-only forms.
func (w *wire) eval(args []string) any {
	if len(args) < 3 {
		return wrongCount(args[0])
	}
	count, err := strconv.Atoi(args[2])
	source, known := w.node.source(args)
	switch rest := args[3:]; {
	case err != nil:
		return notInteger
	case count < 0:
		return failure("ERR Number of keys can't be negative")
	case count > len(rest):
		return failure("ERR Number of keys can't be greater than number of args")
	case !known:
		return failure("NOSCRIPT No matching script. Please use EVAL.")
	default:
		readOnly := strings.HasSuffix(args[0], "_RO")
		return w.load(source, func(box *sandbox) any {
			return box.eval(w, source, rest[:count], rest[count:], readOnly)
		})
	}
}

// source returns the script of a call, if the node knows it.
func (n *Node) source(args []string) (source string, known bool) {
	if !strings.HasPrefix(args[0], "EVALSHA") {
		return args[1], true
	}
	source, known = n.loaded[strings.ToLower(args[1])]
	return source, known
}

// load puts a script into the node's cache and returns the reply of then, or why it does not compile.
func (w *wire) load(source string, then func(*sandbox) any) any {
	box, ok := sandboxes.Get().(*sandbox)
	if !ok {
		box = newSandbox()
	}
	defer sandboxes.Put(box)
	if err := box.compile(source); err != nil {
		return failure("ERR Error compiling script (new function): " + err.Error())
	}
	w.node.loaded[sha(source)] = source
	return then(box)
}

// script handles SCRIPT.
func (w *wire) script(args []string) any {
	switch sub := subcommand(args); {
	case sub == "LOAD" && len(args) == 3:
		return w.load(args[2], func(*sandbox) any { return sha(args[2]) })
	case sub == "EXISTS":
		var replies []any
		for _, hash := range args[2:] {
			_, known := w.node.loaded[strings.ToLower(hash)]
			replies = append(replies, choose(known, 1, 0))
		}
		return replies
	case sub == "FLUSH":
		clear(w.node.loaded)
		return replyOK
	case sub == "KILL":
		return failure("NOTBUSY No scripts in execution right now.")
	}
	return unknownSubcommand(args)
}
