package consul

import "net/http"

// raftAddr is a placeholder: this server has no Raft port.
const raftAddr = "127.0.0.1:8300"

// agentInfo is the subset of /v1/agent/self that applies here. Clients use it as a ping.
type agentInfo struct {
	Config struct {
		Datacenter, NodeName, Version string
		Server                        bool
	}
	Member struct {
		Name, Addr string
		Status     int
	}
}

// aliveMember is how an agent reports a member that has not failed.
const aliveMember = 1

func (h handler) agentSelf(w http.ResponseWriter, _ *http.Request) error {
	var info agentInfo
	info.Config.Datacenter, info.Config.NodeName = h.store.opts.Datacenter, h.store.opts.Node
	info.Config.Version, info.Config.Server = "embedded", true
	info.Member.Name, info.Member.Addr = h.store.opts.Node, "127.0.0.1"
	info.Member.Status = aliveMember
	return writeJSON(w, http.StatusOK, info)
}

// constant returns an endpoint that always gives the same answer.
func constant(answer any) endpoint {
	return func(w http.ResponseWriter, _ *http.Request) error { return writeJSON(w, http.StatusOK, answer) }
}
