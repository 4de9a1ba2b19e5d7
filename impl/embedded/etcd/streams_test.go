package etcd

import (
	"context"
	"slices"
	"testing"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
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

// etcd's own shutdown would wait over 5 s for an open watch.
func TestStop_endsWatchesFirst(t *testing.T) {
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	s, err := Start(t.Context())
	must(err)
	defer s.Close()
	client, err := s.NewClient()
	must(err)
	defer client.Close()
	watch, err := pb.NewWatchClient(client.ActiveConnection()).Watch(t.Context())
	must(err)
	create := &pb.WatchRequest_CreateRequest{CreateRequest: &pb.WatchCreateRequest{Key: []byte("k")}}
	must(watch.Send(&pb.WatchRequest{RequestUnion: create}))
	_, err = watch.Recv()
	must(err)

	var watchErr error
	end := s.running.streams.end
	s.running.streams.end = func() { // holds the shutdown until the client has seen the end
		end()
		_, watchErr = watch.Recv()
	}
	must(s.Stop())
	if status.Convert(watchErr).Message() != "the server is stopping" {
		t.Errorf("the watch ended with %v, want the server's own status", watchErr)
	}
}
