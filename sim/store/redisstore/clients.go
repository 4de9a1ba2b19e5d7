package redisstore

import (
	"fmt"
	"strconv"
	"strings"
	"time"
)

// client answers the subcommands of CLIENT.
func (w *wire) client(args []string) any {
	switch sub := subcommand(args); sub {
	case "ID":
		return w.id
	case "GETNAME":
		if w.clientName == "" {
			return nil
		}
		return w.clientName
	case "SETNAME":
		if len(args) != 3 {
			return wrongCount("client|setname")
		}
		w.clientName = args[2]
		return replyOK
	case "SETINFO", "NO-EVICT", "NO-TOUCH":
		return replyOK
	case "INFO":
		return w.clientInfo()
	case "LIST":
		return w.listClients(args)
	case "KILL":
		return w.killClient(args)
	case "CACHING", "PAUSE", "REPLY", "TRACKING", "UNBLOCK":
		return w.cannot("CLIENT " + sub)
	}
	return unknownSubcommand(args) // clients probe for those of later versions
}

// clientInfo returns a line of CLIENT LIST. It has the fields that clients parse; those about memory are 0.
func (w *wire) clientInfo() string {
	const format = "id=%d addr=127.0.0.1:%[1]d laddr=127.0.0.1:6379 fd=%[1]d name=%s age=%d idle=%d flags=%s db=0 " +
		"sub=%d psub=%d multi=-1 qbuf=0 qbuf-free=0 argv-mem=0 obl=0 oll=0 omem=0 tot-mem=0 events=r user=default\n"
	now := w.net.Kernel().Now()
	age, idle := time.Duration(now-w.opened)/time.Second, time.Duration(now-max(w.opened, w.heard))/time.Second
	flags := choose(w.subscriptions() > 0, "P", "N")
	return fmt.Sprintf(format, w.id, w.clientName, age, idle, flags, len(w.channels), len(w.patterns))
}

// listClients answers CLIENT LIST with the libraries' connections.
func (w *wire) listClients(args []string) any {
	filter := strings.ToUpper(strings.Join(args[2:], " "))
	if w.sentinel != nil || filter != "" && filter != "TYPE PUBSUB" && filter != "TYPE NORMAL" {
		return w.cannot(strings.Join(args, " "))
	}
	var list strings.Builder
	for _, o := range w.node.wires {
		if filter == "" || filter == choose(o.subscriptions() > 0, "TYPE PUBSUB", "TYPE NORMAL") {
			list.WriteString(o.clientInfo())
		}
	}
	return list.String()
}

// killClient answers CLIENT KILL ID, which spares the caller. The victim learns of it over the network.
func (w *wire) killClient(args []string) any {
	if w.sentinel != nil || len(args) != 4 || !strings.EqualFold(args[2], "ID") {
		return w.cannot(strings.Join(args, " "))
	}
	for _, o := range w.node.wires {
		if o != w && strconv.Itoa(o.id) == args[3] {
			o.quit = true
			o.hangUp()
			o.link.AnswerQuietly(func() { _ = o.Close() })
			return 1
		}
	}
	return 0
}
