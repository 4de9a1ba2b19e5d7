package engine

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// The findings of the check. The paths are below https://redis.io/docs/latest/.
var (
	// operate/oss_and_stack/management/replication: writes to a replica stay local.
	errWritableReplica = errors.New("the server is a replica that accepts writes, and the clients of its primary " +
		"do not see its locks: connect to the primary, and set replica-read-only yes")
	// develop/reference/eviction: the volatile policies pick keys with a TTL, as locks are.
	errEviction = errors.New("evicts held locks when the server is full: set maxmemory-policy noeviction")
	errNoInfo   = errors.New("the server denies INFO, so it may evict held locks unnoticed: give the user +info")
	errNoPolicy = errors.New("the server's INFO has no maxmemory_policy, so it may evict held locks unnoticed: " +
		"use a server that reports noeviction")
	// develop/clients/patterns/distributed-locks: the servers are "totally independent".
	errSameServer = errors.New("another of the Redlock's clients leads to the same server, so one crash loses " +
		"both votes: list each server once")
	errHiddenCluster = errors.New("the client hides the shards of its cluster, so only one of them can be asked: " +
		"pass the *redis.ClusterClient, or a type that embeds it")
	errNoRight = errors.New("give the user")
	// The comment of redis.Ring: it is for those who "can tolerate losing data".
	errRing = errors.New("a Ring moves keys to other servers when it misses a shard, and a held lock is free there: " +
		"use a client of one server or of a cluster")
	errMultiDB = errors.New("a MultiDBClient fails over to another database by itself, and a held lock may be free " +
		"there: use a client of one database")
	errAutoPipeliner = errors.New("an AutoPipeliner hides its client, which may fail over to another database: " +
		"pass the client itself")
)

// Needs lists what a kind of lock requires of the check of its servers.
type Needs struct {
	// Wait means that WAIT must reach the server of the grant.
	Wait bool
	// Timeout is the limit of a request to one server, if it is not the usual one.
	Timeout time.Duration
	// Release lists the commands that a release needs although a grant may not, each with
	// its arguments after the key.
	Release []string
}

// refusal is the error of a check whose server has answered.
type refusal struct{ error }

// Unwrap returns the cause.
func (r refusal) Unwrap() error { return r.error }

func isRefusal(err error) bool {
	_, ok := errors.AsType[refusal](err)
	return ok
}

// checker sends the requests of a check to one server.
type checker struct {
	Conn
	timeout time.Duration // of each request
}

func (c checker) ask(ctx context.Context, request []any) *redis.Cmd {
	ctx, cancel := c.clk.WithTimeout(ctx, c.timeout)
	defer cancel()
	return c.cancelable().send(ctx, request)
}

// check asks one server for its settings and the user's rights, and returns its run_id if it
// reveals it. Any error but a [refusal] means that it has not answered.
func (c checker) check(ctx context.Context, needs Needs, cfg Config) (runID string, err error) {
	in, err := c.info(ctx)
	if err != nil {
		return "", err
	}
	unsafe := in.unsafeSetting(cfg)
	if _, direct := c.rdb.(single); !direct && in["cluster_enabled"] == "1" && !c.onlyShard(ctx) {
		// INFO has reached one shard of several, and so would WAIT (commands/wait).
		unsafe = cmp.Or(unsafe, lifecycle.Unless(cfg.Accept, lock.RiskEviction, errHiddenCluster))
		if needs.Wait {
			unsafe = errHiddenCluster
		}
	}
	if unsafe != nil {
		return "", refusal{unsafe}
	}
	return in["run_id"], c.checkRights(ctx, needs.Release, cfg.Fencing)
}

// checkRights refuses a server that denies scripts, one of the commands of a release, or the clock
// for tokens. It tries the commands on a key that nobody has; a refusal of that key does not count,
// since the server checks the command first (ACLSelectorCheckCmd in acl.c).
func (c checker) checkRights(ctx context.Context, release []string, fencing bool) error {
	try := func(otherwise string, request ...any) error {
		err := c.ask(ctx, request).Err()
		switch {
		case hasCode(err, "unknown command") || hasCode(err, "NOPERM") && strings.Contains(err.Error(), "to run the"):
			return refusal{fmt.Errorf("%s: %w +%s: %w", otherwise, errNoRight, strings.ToLower(fmt.Sprint(request[0])), err)}
		case isReply(err):
			return nil
		}
		return err
	}
	probe, unused := lua.New("", "return 1"), "lockstep-check-"+rand.Text()
	requests := [][]any{{"EVAL", probe.Source, 0}, {"EVALSHA", probe.SHA, 0}}
	for _, command := range release {
		request := []any{command, unused}
		if name, arg, ok := strings.Cut(command, " "); ok {
			request = []any{name, unused, arg}
		}
		requests = append(requests, request)
	}
	for _, request := range requests {
		if err := try("a lock could not be released", request...); err != nil {
			return err
		}
	}
	if fencing {
		return try("tokens could repeat after a loss of data", "TIME")
	}
	return nil
}

// info has the fields of INFO that a server has revealed.
type info map[string]string

// infoDenied is a field of an info that comes from HELLO.
const infoDenied = "INFO is denied"

// unsafeSetting returns the first unsafe setting of one server whose risk is not accepted, or nil.
func (in info) unsafeSetting(cfg Config) error {
	var replica, eviction error
	// A replica in a cluster redirects writes.
	if in["role"] == "slave" && in["cluster_enabled"] != "1" && in["slave_read_only"] == "0" {
		replica = lifecycle.Unless(cfg.Accept, lock.RiskReplica, errWritableReplica)
	}
	switch policy := in["maxmemory_policy"]; {
	case in[infoDenied] != "":
		eviction = lifecycle.Unless(cfg.Accept, lock.RiskEviction, errNoInfo)
	case policy == "" && in["redis_version"] != "": // miniredis reports neither, and never evicts
		eviction = lifecycle.Unless(cfg.Accept, lock.RiskEviction, errNoPolicy)
	case policy != "" && policy != "noeviction" && in["maxmemory"] != "0": // some hosted servers omit the limit
		eviction = lifecycle.Unless(cfg.Accept, lock.RiskEviction, fmt.Errorf("the policy %s %w", policy, errEviction))
	}
	return cmp.Or(replica, eviction)
}

// info asks with INFO, since hosted servers often disable CONFIG. For a user without
// that permission it falls back on HELLO, which needs none but reports only role and mode.
func (c checker) info(ctx context.Context) (info, error) {
	in := info{}
	answer, err := c.ask(ctx, []any{"INFO"}).Result()
	if text, ok := answer.(string); ok {
		for line := range strings.Lines(text) {
			name, value, _ := strings.Cut(strings.TrimSpace(line), ":")
			in[name] = value
		}
		return in, nil
	}
	if err == nil || withheld(err) {
		answer, err = c.ask(ctx, []any{"HELLO"}).Result()
	}
	if err != nil && !withheld(err) {
		return nil, err
	}
	in[infoDenied] = "1"
	if field(answer, "role") == "replica" {
		in["role"] = "slave"
		if c.acceptsWrites(ctx) {
			in["slave_read_only"] = "0"
		}
	}
	if field(answer, "mode") == "cluster" {
		in["cluster_enabled"] = "1"
	}
	return in, nil
}

// acceptsWrites reports whether a replica starts a script that may write. A read-only one refuses it
// (scriptPrepareForRun in script.c). Before Redis 7 the script is a syntax error, and the result is true.
func (c checker) acceptsWrites(ctx context.Context) bool {
	err := c.ask(ctx, []any{"EVAL", "#!lua\nreturn 1", 0}).Err()
	return err == nil || Refused(err)
}

// withheld reports whether the server denies the command to this user.
func withheld(err error) bool { return Refused(err) && !hasCode(err, loginRefused...) }

// onlyShard reports whether one primary has all slots, so that a plain client works.
func (c Conn) onlyShard(ctx context.Context) bool {
	ctx, cancel := c.clk.WithTimeout(ctx, lifecycle.CheckTimeout(0))
	defer cancel()
	info, _ := c.cancelable().send(ctx, []any{"CLUSTER", "INFO"}).Text()
	return strings.Contains(info, "cluster_size:1\r")
}

// field returns one value of a map reply, which RESP2 sends as a list.
func field(reply any, name string) any {
	switch r := reply.(type) {
	case map[any]any:
		return r[name]
	case []any:
		for i := 0; i+1 < len(r); i += 2 {
			if r[i] == name {
				return r[i+1]
			}
		}
	}
	return nil
}
