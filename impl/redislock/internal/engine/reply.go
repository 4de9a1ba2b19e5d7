package engine

import (
	"errors"
	"slices"
	"strings"

	"github.com/redis/go-redis/v9"
)

// The error replies of Redis and Valkey, by prefix. The server sends those of
// these lists before it executes a command (processCommand in server.c). Any other
// reply may follow a write, such as a proxy's report of a timeout.
var (
	// writesRefused are states in which the server still reads. It checks them only up to
	// a script's first write (scriptVerifyWriteCommandAllow and scriptVerifyOOM in script.c).
	writesRefused = []string{"NOREPLICAS", "OOM ", "MISCONF"}
	// demoted is a replica's answer to a write. REDIRECT is Valkey's.
	demoted = []string{"READONLY", "REDIRECT"}
	// unready is a server that is starting, busy or between two roles.
	unready = []string{"LOADING", "BUSY ", "TRYAGAIN", "CLUSTERDOWN", "MASTERDOWN", "max number of clients"}
	// redirects send a cluster client to another node.
	redirects = []string{"MOVED ", "ASK "}
	// loginRefused ends the set-up of a connection.
	loginRefused = []string{
		"NOAUTH", "WRONGPASS", "DENIED", "AUTH ", "Client sent AUTH", "invalid password",
		"DB index is out of range", "SELECT is not allowed", "This instance has cluster support disabled",
	}
	// requestRefused is a request that the server rejects in this form.
	requestRefused = []string{"NOPERM", "NOSCRIPT", "CROSSSLOT", "unknown command", "invalid expire time"}

	// transientCodes are the replies after which a retry may succeed.
	transientCodes = slices.Concat(writesRefused, demoted, unready)
	// beforeFirstWrite leave the data unchanged even inside a script. WRONGTYPE does
	// because every script reads a key, or fails to write it, before it grants.
	beforeFirstWrite = slices.Concat(transientCodes, []string{"WRONGTYPE"})
	notExecuted      = slices.Concat(beforeFirstWrite, redirects, loginRefused, requestRefused)
)

// clientReply is an error reply that the client creates itself.
type clientReply string

// Error implements error.
func (r clientReply) Error() string { return string(r) }

// RedisError implements redis.Error.
func (clientReply) RedisError() {}

func isReply(err error) bool {
	_, ok := errors.AsType[redis.Error](err)
	return ok
}

// Aborted reports whether a script failed midway, for example for lack of a permission.
// Redis does not roll back the writes before the failure.
func Aborted(err error) bool { return inScript(err) && !hasCode(err, beforeFirstWrite...) }

// Refused reports whether err is a permanent error reply, such as a missing permission.
func Refused(err error) bool { return isReply(err) && !transient(err) }

// transient reports whether err is an error reply after which a retry may succeed. Some
// follow a write: a demoted primary ends WAIT with UNBLOCKED, and a cluster checks its
// state at each command of a script.
func transient(err error) bool {
	return hasCode(err, transientCodes...) || hasCode(err, "UNBLOCKED") || keyLeft(err) ||
		inScript(err) && strings.Contains(err.Error(), "cluster is down")
}

// SlotMoving reports whether a cluster has refused a request because its slot is moving, and
// neither node has all of its keys. A key that does not exist counts as missing on both.
func SlotMoving(err error) bool { return hasCode(err, "TRYAGAIN") }

// keyLeft reports whether a script has emptied a key of a moving slot and then touched it
// again. It has removed only expired entries, so it may run again; see package lua.
func keyLeft(err error) bool { return inScript(err) && strings.Contains(err.Error(), "non local key") }

// inScript reports whether err names a line of a script. The embedded server does so
// with a traceback.
func inScript(err error) bool {
	return isReply(err) && (strings.Contains(err.Error(), "user_script") || strings.Contains(err.Error(), "stack traceback"))
}

// hasCode reports whether err is an error reply that begins with one of codes. Before
// Redis 7, the error of a script has the code in its middle.
func hasCode(err error, codes ...string) bool {
	if err == nil {
		return false
	}
	old := redis.HasErrorPrefix(err, "Error running script")
	return slices.ContainsFunc(codes, func(code string) bool {
		if old {
			return strings.Contains(err.Error(), " -"+code) || strings.Contains(err.Error(), ": "+code)
		}
		return redis.HasErrorPrefix(err, code)
	})
}
