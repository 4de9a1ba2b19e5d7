package zkstore

import (
	"fmt"
	"regexp"
)

// fourLetterWord matches a command for operators, which takes the place of the first frame's length.
var fourLetterWord = regexp.MustCompile(`^[a-z]{4}`)

// sendWord passes a four-letter word to the server, which answers in plain text and hangs up.
func (w *wire) sendWord(word string) {
	a := w.conn
	a.link.SendQuietly(func() {
		text, known := a.node.answerWord(word)
		switch {
		case !known:
			w.cannot(word)
		case a.node.killed:
			a.link.Break()
		default:
			a.link.AnswerQuietly(func() {
				w.in.WriteString(text)
				_ = w.Close()
			})
		}
	})
}

// answerWord answers the words with which clients check a server before they connect.
func (n *Node) answerWord(word string) (text string, known bool) {
	switch {
	case word == "ruok": // even without a majority
		return "imok", true
	case word != "srvr":
		return "", false
	case !n.serving():
		return "This ZooKeeper instance is not currently serving requests\n", true
	}
	s, mode := n.store, "follower"
	if len(s.nodes) == 1 {
		mode = "standalone"
	} else if s.majority() == n {
		mode = "leader"
	}
	return fmt.Sprintf(serverReport, s.machine.Zxid(), mode, len(s.machine.Tree())), true
}

// serverReport is the answer to srvr. The simulated servers keep no statistics.
const serverReport = `Zookeeper version: 3.8.0-lockstep, built on 2000-01-01 00:00 UTC
Latency min/avg/max: 0/0.0/0
Received: 0
Sent: 0
Connections: 1
Outstanding: 0
Zxid: %#x
Mode: %s
Node count: %d
`
