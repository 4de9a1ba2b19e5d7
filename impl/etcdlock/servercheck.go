package etcdlock

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// stragglerLimit is the longest that a silent member delays the first lock, once another has answered.
const stragglerLimit = time.Second

// inconsistentVersions can lose a committed write on one member when it crashes under
// load. Source: "v3.5 data inconsistency postmortem" in etcd's Documentation/postmortems.
var inconsistentVersions = []string{"3.5.0", "3.5.1", "3.5.2"}

// otherCluster returns the refusal of an answer from another cluster than the one that has passed the check.
func otherCluster(endpoints int) error {
	cause := "the etcd cluster was replaced after its check, so its locks are gone and its tokens may repeat: open the locker again"
	if endpoints > 1 {
		cause += "; or else the endpoints belong to different clusters: list the members of only one"
	}
	return fmt.Errorf("%w: %s", lock.ErrUnsafeServer, cause)
}

// member is the answer of one endpoint to a request for its status.
type member struct {
	endpoint string
	status   *pb.StatusResponse
	err      error
}

// judge returns the verdict on the members that have reported their status.
//
// Roles need no rule. Every grant is a Raft write, so a learner or a member without a
// majority cannot give one; see [client.send]. No request reveals --unsafe-no-fsync or
// a restore from a snapshot.
func judge(members []member, accepted lock.Risk) (v lifecycle.Verdict) {
	warn := func(format string, args ...any) {
		w := fmt.Errorf(format, args...)
		if !slices.ContainsFunc(v.Warnings, func(old error) bool { return old.Error() == w.Error() }) {
			v.Warnings = append(v.Warnings, w)
		}
	}
	refuse := func(risk lock.Risk, format string, args ...any) {
		v.Refusal = cmp.Or(v.Refusal, lifecycle.Unless(accepted, risk, fmt.Errorf(format, args...)))
	}
	for _, m := range members {
		// The client sends each request to any endpoint, and each cluster grants the lock.
		if first := members[0]; m.status.GetHeader().GetClusterId() != first.status.GetHeader().GetClusterId() {
			refuse(lock.RiskSeveralServers, "%s and %s belong to different etcd clusters: list the members of only one",
				first.endpoint, m.endpoint)
		}
		if slices.Contains(inconsistentVersions, m.status.Version) {
			refuse(lock.RiskDataLoss, "etcd %s can lose a grant when a member crashes: upgrade it to 3.5.3 or later",
				m.status.Version)
		}
		// Sources: "Data Corruption" and "Maintenance" in etcd's operations guide.
		alarms := strings.Join(m.status.Errors, " ")
		if strings.Contains(alarms, pb.AlarmType_CORRUPT.String()) {
			warn("etcd has the alarm CORRUPT: its members disagree about their data, and it grants no lock")
		}
		if strings.Contains(alarms, pb.AlarmType_NOSPACE.String()) {
			warn("etcd has the alarm NOSPACE: it grants no lock until it is compacted and defragmented, and the alarm disarmed")
		}
	}
	return v
}

// checkServer is the lifecycle.Check. It asks all endpoints at once, and fails only if
// none answers.
func (l *Locker) checkServer(ctx context.Context, c *client) (lifecycle.Verdict, error) {
	ctx, cancel := l.clk.WithTimeout(ctx, lifecycle.CheckTimeout(l.timeout))
	defer cancel()
	endpoints := c.etcd.Endpoints()
	members, limits := make([]member, len(endpoints)), make([]clock.Timer, len(endpoints))
	lifecycle.Together(l.clk, len(members), func(i int) {
		reply, err := c.status(ctx, endpoints[i], len(endpoints) == 1)
		members[i] = member{endpoints[i], reply, err}
		if answered(err) {
			limits[i] = l.clk.AfterFunc(stragglerLimit, cancel)
		}
	})
	for _, limit := range limits {
		if limit != nil {
			limit.Stop()
		}
	}
	if !slices.ContainsFunc(members, func(m member) bool { return answered(m.err) }) {
		return lifecycle.Verdict{}, fmt.Errorf("%w: %v", errOutage, members[0].err) // a timeout is not the caller's
	}
	members = slices.DeleteFunc(members, func(m member) bool { return m.err != nil })
	if len(members) > 0 && l.cfg.Accept&lock.RiskSeveralServers == 0 {
		c.cluster.Store(members[0].status.GetHeader().GetClusterId())
	}
	return judge(members, l.cfg.Accept), nil
}

// status asks one endpoint. Unlike clientv3's Status it does not wait for a member that
// is down, and needs no second connection to the only one.
func (c *client) status(ctx context.Context, endpoint string, only bool) (_ *pb.StatusResponse, err error) {
	conn := c.conn
	if !only {
		if conn, err = c.etcd.Dial(endpoint); err != nil {
			return nil, err
		}
		defer conn.Close()
	}
	reply, err := pb.NewMaintenanceClient(conn).Status(ctx, &pb.StatusRequest{})
	if status.Code(err) == codes.Unimplemented { // a proxy, or another server with etcd's API
		return nil, ErrRefused
	}
	return reply, classify(clientv3.ContextError(ctx, err))
}
