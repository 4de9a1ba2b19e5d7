package redisstore

// transaction holds the commands since MULTI. miniredis cannot queue those that it does not run itself.
type transaction struct {
	commands [][]string
	aborted  bool
}

// transact handles MULTI, EXEC, DISCARD and the commands between them.
func (w *wire) transact(args []string) any {
	t := w.multi
	switch name := args[0]; {
	case t == nil && name == "MULTI":
		w.multi = &transaction{}
		return replyOK
	case t == nil:
		return failure("ERR " + name + " without MULTI")
	case name == "MULTI":
		return failure("ERR MULTI calls can not be nested")
	case name == "WATCH":
		return failure("ERR WATCH inside MULTI is not allowed")
	case name == "DISCARD":
		w.multi = nil
		return w.miniredis("UNWATCH")
	case name == "EXEC":
		w.multi = nil
		return w.commit(t)
	case w.forbidden(name) != "":
		t.aborted = true
		return w.forbidden(name)
	}
	t.commands = append(t.commands, args)
	return status("QUEUED")
}

func (w *wire) commit(t *transaction) any {
	w.miniredis("MULTI")
	unchanged := w.miniredis("EXEC") == "*0\r\n" // an empty transaction checks the watched keys
	switch {
	case t.aborted:
		return failure("EXECABORT Transaction discarded because of previous errors.")
	case !unchanged:
		return noArray{}
	}
	var replies []any
	for _, command := range t.commands {
		replies = append(replies, w.doAtOnce(command))
	}
	return replies
}
