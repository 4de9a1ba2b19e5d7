package engine

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Agent is the part of an agent's settings that matters to a lock.
type Agent struct {
	Config      struct{ Version string }
	DebugConfig struct{ DevMode bool }
}

var errDevAgent = errors.New("the Consul agent runs with -dev, so a restart frees all locks and starts the tokens again: " +
	"run it with -server and a -data-dir")

// verdict has no rule for roles: every agent forwards a grant to the leader, which commits
// it through Raft. The server itself refuses a TTL below its session_ttl_min.
func (a Agent) verdict(cfg Config) (v lifecycle.Verdict) {
	// Source: DevMode in Consul's agent/config/runtime.go, and setupRaft in agent/consul/server.go.
	if a.DebugConfig.DevMode && cfg.Fencing {
		v.Refusal = lifecycle.Unless(cfg.Accept, lock.RiskDataLoss, errDevAgent)
	} else if a.DebugConfig.DevMode {
		v.Warnings = append(v.Warnings, errDevAgent)
	}
	// Source: hashicorp/consul issues 22822 and 22835.
	if version, _, _ := strings.Cut(a.Config.Version, "+"); version == "1.21.5" {
		v.Warnings = append(v.Warnings, errors.New("on Consul 1.21.5 nobody can wait for a key with a colon, a space or the like: upgrade it"))
	}
	return v
}

// checkServer is the lifecycle.Check. It needs the permission agent:read, or it finds nothing.
func (en *Engine) checkServer(ctx context.Context) (lifecycle.Verdict, error) {
	ctx, cancel := en.clk.WithTimeout(ctx, lifecycle.CheckTimeout(en.cfg.RequestTimeout))
	defer cancel()
	agent, err := en.backend.Agent(ctx)
	if err != nil && !errors.Is(err, ErrRejected) {
		return lifecycle.Verdict{}, fmt.Errorf("read the agent's settings: %w", err)
	}
	return agent.verdict(en.cfg), nil
}
