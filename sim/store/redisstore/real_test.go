package redisstore

import (
	"io"
	"net"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// dialogues are pipelines whose replies must be those of a real server.
var dialogues = map[string][]string{
	"connection": {"PING", "PING x", "PING x y", "ECHO x", "SELECT 1", "SELECT 99", "SELECT x", "CLIENT GETNAME", "CLIENT SETNAME me", "CLIENT GETNAME",
		"CLIENT MAINT_NOTIFICATIONS on", "HELLO 4", "CONFIG GET maxmemory-policy", "CONFIG GET notify-key*", "CONFIG GET none", "ROLE",
		"CLUSTER SLOTS", "READONLY", "SENTINEL MASTERS", "INFO cluster", "WAIT 0 0", "WAIT 1 1", "WAIT x 1"},
	"lock": {"SET k A NX PX 90000", "SET k B NX PX 90000", "SETNX k B", "GET k", "TTL k", "HINCRBY k f 1", "DEL k", "PTTL k", "HINCRBY k f 1", "HGETALL k"},
	"strings": {"GETSET k A", "GETSET k B", "GETEX k EX 90", "TTL k", "GETEX k PERSIST", "TTL k", "GETDEL k", "GETDEL k",
		"SETEX k 90 A", "GETSET k B", "TTL k", "PSETEX k 90000 A", "SET k B XX KEEPTTL", "TTL k", "SET k C NX GET",
		"GET k", "SET n 1 NX GET EX 90", "INCR n", "TTL n", "DECR n", "INCR k", "MSETNX k A m B", "UNLINK k n",
		"SET k A XX GET", "EXISTS k", "SET k A PXAT 1", "EXISTS k", "TYPE k", "SET k A NX", "SET k B XX GET"},
	"expiries": {"EXPIRE k 90", "SET k A", "EXPIRE k 90 XX", "EXPIRE k 90 GT", "EXPIRE k 90 NX", "EXPIRE k 80 NX",
		"PEXPIRE k 70000 GT", "PEXPIRE k 70000 LT", "TTL k", "PERSIST k", "EXPIREAT k 4000000000", "EXPIRETIME k",
		"PEXPIREAT k 1", "EXISTS k", "SET k A", "EXPIRE k 0", "EXISTS k", "SET k A PX 1900", "TTL k",
		"PEXPIRE k 400", "TTL k", "EXPIRE k 1.5", "SET k A EX 1.5", "SET k A EXAT 4000000000", "PEXPIRETIME k"},
	"numbers in scripts": {"EVAL |return #redis.call('time')| 0", "SET k A",
		"EVAL |return redis.call('pexpire', 'k', ARGV[1] * 1000)| 0 1.9", "EVAL |return redis.call('ttl', 'k')| 0",
		"EVAL |return {tostring(1700000000123), 'a' .. 2, string.format('%d', 5.5), unpack(ARGV)}| 0 x",
		"EVAL |return {tonumber('1.5e3'), tonumber('010'), tonumber(false) == nil, tonumber('a') == nil}| 0",
		"EVAL |return {cjson.encode({1700000000123}), cjson.decode('[null]')[1] == cjson.null}| 0"},
	"watches": {"SET k A", "WATCH k", "SET k B NX", "SETNX k B", "MULTI", "EXEC", "WATCH k", "EXPIRE k 90", "MULTI",
		"EXEC", "WATCH n", "DEL n", "MULTI", "EXEC", "WATCH k", "GETDEL k", "MULTI", "EXEC"},
	"transaction": {"EXEC", "DISCARD", "WATCH k", "MULTI", "MULTI", "WATCH k", "SET k A", "PUBLISH c x", "EVAL |return redis.call('get', 'k')| 0", "BLPOP l 0", "PING", "EXEC",
		"WATCH k", "DEL k", "MULTI", "SET k B", "EXEC", "WATCH k", "MULTI", "SET k C", "DISCARD", "GET k", "SET k D", "MULTI", "EXEC"},
	"subscriber": {"UNSUBSCRIBE", "PUBSUB NUMSUB a", "SUBSCRIBE a b a", "PING", "PING x", "GET k", "PSUBSCRIBE c*", "UNSUBSCRIBE b", "UNSUBSCRIBE", "UNSUBSCRIBE", "PUNSUBSCRIBE", "PING", "SUBSCRIBE"},
	"lists":      {"RPUSH l a b", "BRPOP none l 1", "BLPOP l 0", "BLPOP l 0.001", "BLPOP l x", "SET k A", "BLPOP k 1"},
	"scripts": {"EVALSHA " + sha("return 1") + " 0", "SCRIPT LOAD |return 1|", "EVALSHA " + sha("return 1") + " 0", "SCRIPT EXISTS x " + sha("return 1"), "SCRIPT FLUSH",
		"SCRIPT EXISTS " + sha("return 1"), "EVAL |return 1| 2 k", "EVAL |return 1| -1", "EVAL |return nil| 0", "EVAL |return {1, 2.9, 'x', true, false, {KEYS[1], ARGV[1]}, nil, 3}| 1 k a",
		"EVAL |return redis.call('set', 'k', 1700000000000 + 1, 'px', 9000)| 0", "GET k", "EVAL |return redis.call('set', 'k', 1, 'nx') == false| 0",
		"EVAL |return redis.call('hget', 'k', 'f')| 0", "EVAL |return redis.pcall('hget', 'k', 'f')['err']| 0", "EVAL |return redis.error_reply('MINE text')| 0",
		"EVAL |return redis.status_reply('FINE')| 0", "EVAL |redis.call('multi')| 0", "EVAL_RO |redis.call('del', 'k')| 0", "EVAL |redis.replicate_commands() return redis.sha1hex('')| 0",
		"EVAL |return cjson.decode(cjson.encode({a = 'b'})).a| 0", "EVAL |redis.call('hset', 'h', 'f', 1) return redis.call('hgetall', 'h')| 0", "EVAL |#!lua\nreturn 2| 0"},
}

// inessential matches the position in an error of a script.
var inessential = regexp.MustCompile(`, on @user_script:\d+\.`)

func TestDial_answersLikeRedis(t *testing.T) {
	server := realserver.Redis(t)
	for name, commands := range dialogues {
		for _, protocol := range []string{"2", "3"} {
			t.Run(name+"/RESP"+protocol, func(t *testing.T) {
				converse := func(conn io.ReadWriter) string {
					_, _ = conn.Write(frame(slices.Concat([]string{"HELLO " + protocol, "FLUSHALL", "SCRIPT FLUSH", "ECHO begin"}, commands, []string{"QUIT"})...))
					all, _ := io.ReadAll(conn)
					_, replies, _ := strings.Cut(string(all), "begin\r\n")
					replies = strings.ReplaceAll(replies, "=34\r\ntxt:", "$30\r\n") // INFO as a verbatim string
					return strings.ReplaceAll(inessential.ReplaceAllString(replies, ""), "\r\n", " ")
				}
				conn, err := net.Dial("tcp", server.Addr())
				if err != nil {
					t.Fatal(err)
				}
				defer conn.Close()
				c, want := alone(t), converse(conn)
				c.talk("A", "", 0, func(k *talker) {
					if got := converse(k); got != want || got == "" {
						t.Errorf("\n got %s\nwant %s", got, want)
					}
				})
				c.run(sec)
			})
		}
	}
}

func TestWrites_asFlaggedByRedis(t *testing.T) {
	rdb := redis.NewClient(&redis.Options{Addr: realserver.Redis(t).Addr()})
	defer rdb.Close()
	commands, err := rdb.Command(t.Context()).Result()
	if err != nil {
		t.Fatal(err)
	}
	mini := alone(t).nodes[0].mini.Server()
	for name, c := range commands {
		name = strings.ToUpper(name)
		simulated := mini.IsRegisteredCommand(name) && name[0] != 'X' && !slices.Contains(notSimulated, name)
		if simulated && writes(name) != slices.Contains(c.Flags, "write") {
			t.Errorf("%s has the flags %v", name, c.Flags)
		}
	}
}
