package etcd

import (
	"context"
	"slices"
	"testing"

	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
)

// recordedStream keeps the messages that would reach the client.
type recordedStream struct {
	grpc.ServerStream
	sent []any
}

func (*recordedStream) Context() context.Context { return context.Background() }

func (r *recordedStream) SendMsg(m any) error {
	r.sent = append(r.sent, m)
	return nil
}

func TestStreams_silentWhileStopping(t *testing.T) {
	s, client := newStreams(), &recordedStream{}
	err := s.intercept(nil, client, nil, func(_ any, stream grpc.ServerStream) error {
		if err := stream.SendMsg("before"); err != nil {
			t.Error(err)
		}
		s.end()
		<-stream.Context().Done()
		return stream.SendMsg("after")
	})
	if status.Code(err) != codes.Unavailable || !slices.Equal(client.sent, []any{"before"}) {
		t.Errorf("the client got %v and %v, want only the first message and Unavailable", client.sent, err)
	}
}
