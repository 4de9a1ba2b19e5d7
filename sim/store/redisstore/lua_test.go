package redisstore

import (
	"slices"
	"strings"
	"testing"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/network"
	"github.com/lockstep-sim/lockstep/sim/record"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// rawReplies sends commands to a node that has a script, either preloaded or in miniredis.
func rawReplies(t *testing.T, source string, preloaded bool, commands string) (replies []string) {
	k, sha := kernel.New(0, kernel.Limits{}), redis.NewScript(source).Hash()
	rec := record.New(k, trace.Header{}, nil)
	n, err := New(k.NewProcess("redis"), network.New(k, rec, 0, &network.Faults{}), rec, Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer n.Close()
	c := n.dial(k.NewProcess("A"))
	if preloaded {
		n.cfg.Scripts = map[string]Script{sha: {Source: source}}
	} else {
		n.dispatch(c, []string{"SCRIPT", "LOAD", source})
	}
	for command := range strings.SplitSeq(strings.ReplaceAll(commands, "$", sha), ";") {
		replies = append(replies, string(n.dispatch(c, strings.Fields(command))))
	}
	return replies
}

func TestRunPreloaded_agreesWithMiniredis(t *testing.T) {
	for _, source := range []string{
		`local nothing`,
		`return {1.9, -2, "s", true, false, {KEYS, ARGV}, nil, 7}, 8`,
		`return redis.call("SET", KEYS[1], 946684800000 + 0.5)`,
		`return {redis.call("GET", "none") == false, redis.call("MGET", "k", "none"), redis.call("INCR", "n")}`,
		`return redis.pcall("HGET", KEYS[1], "f")`,
		`return redis.call("HGET", KEYS[1], "f")`,
		`return table.concat({string.sub(ARGV[1], 2), math.floor(2.5), redis.call("TIME")[1]}, " ")`,
	} {
		for _, commands := range []string{
			"SET k v; EVALSHA $ 1 k arg; GET k; SELECT 1; EVALSHA $ 1 k arg; GET k",
			"MULTI; EVALSHA $ 1 k arg; EXEC",
			"SCRIPT EXISTS $; SCRIPT FLUSH; EVALSHA $ 1 k arg",
			"EVALSHA $; EVALSHA $ 2 k",
		} {
			got, want := rawReplies(t, source, true, commands), rawReplies(t, source, false, commands)
			if !slices.Equal(got, want) {
				t.Errorf("%s\n%s\n got %q\nwant %q", source, commands, got, want)
			}
		}
	}
}

func TestRunPreloaded_noGlobals(t *testing.T) {
	for _, source := range []string{"left = 1", "return left"} {
		if got := rawReplies(t, source, true, "EVALSHA $ 0")[0]; !strings.Contains(got, "undeclared global left") {
			t.Errorf("%s: %q", source, got)
		}
	}
}
