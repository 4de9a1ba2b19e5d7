package plaintest

import (
	"cmp"
	"context"
	"fmt"
	"path"
	"strings"
	"testing"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"

	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/impl/plain/onetcd"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/virtualetcd"
)

func embeddedEtcd(t *testing.T) server { return etcdServer(t, virtualetcd.Start(t).NewClient) }

// realEtcd runs etcd's own server on a port, in real time.
func realEtcd(t *testing.T) server {
	realserver.Slow(t)
	s, err := etcd.Start(t.Context())
	must(t, err)
	t.Cleanup(func() { s.Close() })
	return etcdServer(t, s.NewClient)
}

func etcdServer(t *testing.T, newClient func(...grpc.DialOption) (*clientv3.Client, error)) server {
	open := func(options ...grpc.DialOption) *clientv3.Client {
		c, err := newClient(options...)
		must(t, err)
		t.Cleanup(func() { c.Close() })
		return c
	}
	admin := open()
	onHolder := func(f func(key string, lease clientv3.LeaseID) error) func(string) error {
		return func(key string) error {
			got, err := admin.Get(t.Context(), key+"/", clientv3.WithFirstCreate()...)
			if err != nil {
				return err
			}
			return f(string(got.Kvs[0].Key), clientv3.LeaseID(got.Kvs[0].Lease))
		}
	}
	return server{
		connect: func(file string, w *wire) client {
			var c *clientv3.Client
			if w == nil {
				c = open()
			} else {
				c = open(grpc.WithChainUnaryInterceptor(etcdWire{w}.intercept))
				c.Lease, c.Watcher = etcdLease{c.Lease, etcdWire{w}}, etcdWatcher{c.Watcher, etcdWire{w}}
			}
			return func(s settings) do {
				return onetcdFile(file, onetcd.Lock{Etcd: c, Key: s.Key, TTL: s.TTL, Wait: s.Wait})
			}
		},
		remove: onHolder(func(key string, _ clientv3.LeaseID) error {
			_, err := admin.Delete(t.Context(), key)
			return err
		}),
		expire: onHolder(func(_ string, lease clientv3.LeaseID) error {
			_, err := admin.Revoke(t.Context(), lease)
			return err
		}),
	}
}

type etcdWire struct{ *wire }

func (w etcdWire) lease(id any) string { return w.alias(fmt.Sprintf("%x", id), "lease ") }

func (w etcdWire) key(key string) string { return path.Dir(key) + "/" + w.words(path.Base(key)) }

// intercept sends the calls that need no stream through the wire.
func (w etcdWire) intercept(
	ctx context.Context, method string, request, reply any, conn *grpc.ClientConn,
	invoke grpc.UnaryInvoker, options ...grpc.CallOption,
) (err error) {
	gaveUp := w.exchange(ctx, w.request(request), func() string {
		if err = invoke(ctx, method, request, reply, conn, options...); err != nil {
			return etcdFailure(err)
		}
		return w.reply(reply)
	})
	return cmp.Or(gaveUp, err)
}

func (w etcdWire) request(request any) string {
	switch r := request.(type) {
	case *pb.LeaseGrantRequest:
		return fmt.Sprintf("GRANT %ds", r.TTL)
	case *pb.LeaseRevokeRequest:
		return "REVOKE " + w.lease(r.ID)
	case *pb.PutRequest:
		return w.words("PUT", w.key(string(r.Key)), string(r.Value), "with", w.lease(r.Lease))
	case *pb.RangeRequest:
		return fmt.Sprintf("RANGE %s* last %d up to %d", r.Key, r.Limit, r.MaxCreateRevision)
	}
	return fmt.Sprintf("%T", request)
}

func (w etcdWire) reply(reply any) string {
	switch r := reply.(type) {
	case *pb.LeaseGrantResponse:
		return fmt.Sprintf("%ds", r.TTL)
	case *pb.PutResponse:
		return fmt.Sprint("done at ", r.Header.Revision)
	case *pb.RangeResponse:
		var keys []string
		for _, kv := range r.Kvs {
			keys = append(keys, fmt.Sprint(w.words(string(kv.Value)), "@", kv.CreateRevision))
		}
		return cmp.Or(strings.Join(keys, ", "), "none")
	}
	return "ok"
}

func etcdFailure(err error) string {
	if strings.HasSuffix(err.Error(), "lease not found") {
		return "lease not found"
	}
	return err.Error()
}

type etcdLease struct {
	clientv3.Lease
	w etcdWire
}

func (l etcdLease) KeepAliveOnce(
	ctx context.Context, id clientv3.LeaseID,
) (r *clientv3.LeaseKeepAliveResponse, err error) {
	gaveUp := l.w.exchange(ctx, "KEEPALIVE "+l.w.lease(id), func() string {
		if r, err = l.Lease.KeepAliveOnce(ctx, id); err != nil {
			return etcdFailure(err)
		}
		return fmt.Sprintf("%ds", r.TTL)
	})
	return r, cmp.Or(gaveUp, err)
}

type etcdWatcher struct {
	clientv3.Watcher
	w etcdWire
}

func (e etcdWatcher) Watch(ctx context.Context, key string, options ...clientv3.OpOption) clientv3.WatchChan {
	delayed := make(chan clientv3.WatchResponse, 1)
	request := fmt.Sprint("WATCH ", e.w.key(key), " from ", clientv3.OpGet(key, options...).Rev())
	_ = e.w.exchange(ctx, request, func() string { // no story ends ctx at this moment
		events := e.Watcher.Watch(ctx, key, options...)
		go func() {
			defer close(delayed)
			if event, ok := <-events; ok { // the lock reads only one
				time.Sleep(latency)
				delayed <- event
			}
		}()
		return "watching"
	})
	return delayed
}
