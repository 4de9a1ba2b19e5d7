package redisstore

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/internal/simserver"
	"github.com/lockstep-sim/lockstep/sim/network"
)

var (
	// housekeepingCommands set up a connection, keep it alive or ask about the server.
	housekeepingCommands = strings.Fields(`AUTH CLIENT CLUSTER COMMAND CONFIG ECHO HELLO INFO PING QUIT READONLY READWRITE ROLE SELECT SENTINEL`)
	// notSimulated are commands of miniredis that wait in real time, or whose data the record and
	// the replicas would miss. So are those of streams, which begin with X.
	notSimulated = strings.Fields(`BLMOVE BLMPOP BRPOPLPUSH BZMPOP BZPOPMAX BZPOPMIN HEXPIRE HEXPIREAT HSETEX MOVE PFADD PFMERGE SWAPDB`)
	// notInScripts are refused by Redis within a script.
	notInScripts = strings.Fields(`AUTH CLIENT CONFIG DISCARD EVAL EVAL_RO EVALSHA EVALSHA_RO EXEC HELLO MULTI PSUBSCRIBE PUNSUBSCRIBE
		QUIT ROLE SCRIPT SUBSCRIBE UNSUBSCRIBE UNWATCH WAIT WAITAOF WATCH`)
	// whileSubscribed are the commands of a subscriber in RESP2.
	whileSubscribed = strings.Fields(`PING PSUBSCRIBE PUNSUBSCRIBE QUIT SUBSCRIBE UNSUBSCRIBE`)
)

// housekeeping reports whether the record leaves a command out. The cases are commands without an
// effect, with which Redisson learns what kind of server it has.
func housekeeping(args []string) bool {
	if args[0] == "CLIENT" && subcommand(args) == "KILL" { // it can take a lock away
		return false
	}
	switch args[0] {
	case "EVAL":
		return len(args) == 5 && args[3] == "test1" && args[4] == "test2" // a cluster would refuse two slots
	case "WAIT":
		return subcommand(args) == "0"
	case "WAITAOF":
		return true
	case "PUBSUB":
		return subcommand(args) == "SHARDNUMSUB"
	}
	return slices.Contains(housekeepingCommands, args[0])
}

// execute returns the reply to a command that has arrived, or a *block.
func (w *wire) execute(args []string) any {
	switch {
	case args == nil:
		w.quit = true
		return failure("ERR Protocol error: expected an array of bulk strings of at most 1 MiB")
	case w.subscriptions() > 0 && !w.resp3 && !slices.Contains(whileSubscribed, args[0]):
		return failure(fmt.Sprintf("ERR Can't execute '%s': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in this context", strings.ToLower(args[0])))
	case args[0] == "QUIT":
		w.quit = true
		return replyOK
	case w.sentinel != nil:
		return w.askSentinel(args)
	case w.multi != nil:
		return w.transact(args)
	}
	return w.do(args)
}

// doAtOnce is do within a script or a transaction, where nothing blocks.
func (w *wire) doAtOnce(args []string) any {
	reply := w.do(args)
	if b, blocks := reply.(*block); blocks {
		reply, _ = b.try()
	}
	return reply
}

// do runs a command on a server. It leaves those about data to miniredis.
func (w *wire) do(args []string) any {
	name := args[0]
	if w.scripting && slices.Contains(notInScripts, name) {
		return failure("ERR This Redis command is not allowed from script")
	}
	if why := w.forbidden(name); why != "" {
		return why
	}
	switch name {
	case "EVAL", "EVAL_RO", "EVALSHA", "EVALSHA_RO":
		return w.eval(args)
	case "SCRIPT":
		return w.script(args)
	case "MULTI", "EXEC", "DISCARD":
		return w.transact(args)
	case "SUBSCRIBE", "UNSUBSCRIBE", "PSUBSCRIBE", "PUNSUBSCRIBE":
		return w.subscribe(args)
	case "PUBLISH":
		return w.publish(args)
	case "PUBSUB":
		return w.pubsub(args)
	case "WAIT", "WAITAOF":
		return w.wait(args)
	case "BLPOP", "BRPOP":
		return w.blockingPop(args)
	case "TTL":
		return w.ttl(args)
	}
	switch {
	case slices.Contains(housekeepingCommands, name):
		return w.keepHouse(args)
	case slices.Contains(notSimulated, name), strings.HasPrefix(name, "X"), !w.node.mini.Server().IsRegisteredCommand(name):
		return w.cannot(name)
	case comparisonOf(args).option != "":
		return w.node.compareAndRun(args, w.miniredis)
	}
	return w.miniredis(args...)
}

// ttl answers TTL. Redis rounds to the nearest second, while miniredis rounds down.
func (w *wire) ttl(args []string) any {
	reply := w.miniredis(args...)
	if len(args) == 2 {
		if left := w.node.mini.TTL(args[1]); left > 0 {
			return int(left.Round(time.Second) / time.Second)
		}
	}
	return reply
}

// forbidden returns the error for a write that a member of a group must refuse, or "".
func (w *wire) forbidden(name string) failure {
	if m := w.node.member; m != nil && writes(name) {
		return failure(m.refusal(name))
	}
	return ""
}

// writeCommands are those with Redis' flag "write" among the commands that are simulated.
var writeCommands = strings.Fields(`APPEND BITOP BLPOP BRPOP COPY DECR DECRBY DEL DELEX EXPIRE EXPIREAT FLUSHALL FLUSHDB GEOADD GEORADIUS
	GEORADIUSBYMEMBER GETDEL GETEX GETSET HDEL HINCRBY HINCRBYFLOAT HMSET HPERSIST HSET HSETNX INCR INCRBY INCRBYFLOAT LINSERT LMOVE LMPOP LPOP
	LPUSH LPUSHX LREM LSET LTRIM MSET MSETNX PERSIST PEXPIRE PEXPIREAT PSETEX RENAME RENAMENX RESTORE RPOP RPOPLPUSH RPUSH RPUSHX SADD
	SDIFFSTORE SET SETBIT SETEX SETNX SETRANGE SINTERSTORE SMOVE SPOP SREM SUNIONSTORE UNLINK ZADD ZINCRBY ZINTERSTORE ZMPOP ZPOPMAX ZPOPMIN
	ZREM ZREMRANGEBYLEX ZREMRANGEBYRANK ZREMRANGEBYSCORE ZDIFFSTORE ZUNIONSTORE`)

func writes(name string) bool { return slices.Contains(writeCommands, name) }

// miniredis runs a command without [Node.intercept].
func (w *wire) miniredis(args ...string) encoded {
	w.peer.Resp3, w.node.direct = w.resp3 && !w.scripting, true
	defer func() { w.node.direct = false }()
	return encoded(w.node.dispatch(w.conn, args))
}

// advice lists the missing features for which there is a better next step than [simserver.LeaveOut].
var advice = map[string]i18n.Text{
	keyspaceEvents: i18n.New("Neither enable them with CONFIG SET nor subscribe to them: let waiters poll, or PUBLISH each release.",
		"不要用 CONFIG SET 开启它，也不要订阅：让等待者轮询，或在每次释放锁时 PUBLISH。"),
	longScript: i18n.New("Look for an endless loop in the script.", "请检查脚本里有没有死循环。"),
}

const (
	keyspaceEvents = "keyspace notifications"
	longScript     = "time for a script of a million instructions"
)

// cannot fails the run, because an error reply that real Redis would not give could make a correct
// lock look wrong.
func cannot(net *network.Network, what string) failure {
	net.Kernel().Fail(simserver.Lacks("Redis", what, cmp.Or(advice[what], simserver.LeaveOut)))
	return "ERR not simulated"
}

func (w *wire) cannot(what string) failure { return cannot(w.net, what) }
