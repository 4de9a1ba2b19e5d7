package etcdlock

import (
	"strings"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
)

func TestJudge(t *testing.T) {
	alarm := func(kind pb.AlarmType) []string {
		return []string{(&pb.AlarmMember{MemberID: 1, Alarm: kind}).String()}
	}
	for _, c := range []struct {
		status *pb.StatusResponse
		want   string // in the only warning
	}{
		{&pb.StatusResponse{Version: "3.5.21", IsLearner: true, Errors: []string{"etcdserver: no leader"}}, ""},
		{&pb.StatusResponse{Version: "3.5.2"}, "3.5.2"},
		{&pb.StatusResponse{Errors: alarm(pb.AlarmType_CORRUPT)}, "CORRUPT"},
		{&pb.StatusResponse{Errors: alarm(pb.AlarmType_NOSPACE)}, "NOSPACE"},
	} {
		v := judge([]member{{status: c.status}, {status: c.status}})
		warned := len(v.Warnings) == 1 && strings.Contains(v.Warnings[0].Error(), c.want)
		if v.Refusal != nil || c.want == "" && len(v.Warnings) > 0 || c.want != "" && !warned {
			t.Errorf("judge(%v) = %+v, want a warning with %q", c.status, v, c.want)
		}
	}
}
