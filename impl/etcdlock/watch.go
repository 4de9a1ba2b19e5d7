package etcdlock

import (
	"context"
	"fmt"
	"strconv"
	"strings"
	"sync/atomic"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc/metadata"
)

// streamHeader selects a gRPC stream: etcd's client shares one among the watches with the same
// headers (streamKeyFromCtx in client/v3/watch.go).
const streamHeader = "lockstep-stream"

// lastStream numbers the streams of all Stores, because they may share a client.
var lastStream atomic.Uint64

// clientWatch adapts the client's channel of watch events to [Watch].
type clientWatch struct {
	events clientv3.WatchChan
	cancel context.CancelFunc
}

func (c *client) Watch(ctx context.Context, key string) (Watch, error) {
	return c.WatchFrom(ctx, key, 0)
}

// WatchFrom is like Watch but starts at a revision; 0 means now. Only package antipattern
// uses a past revision: see [Store.Watch] for the cost.
func (c *client) WatchFrom(ctx context.Context, key string, revision int64) (Watch, error) {
	stream := c.stream.Load()
	w, err := c.watchOn(ctx, stream, key, revision)
	if !isStaleLogin(err) {
		return w, err
	}
	// A stream keeps its first login, and lasts as long as any of its watches. A new one logs in again.
	c.stream.CompareAndSwap(stream, lastStream.Add(1))
	return c.watchOn(ctx, c.stream.Load(), key, revision)
}

// isStaleLogin reports whether a watch was refused for a login that has expired, is older than a change
// of rights, or was skipped while authentication was off. The client passes the reason on only as text.
func isStaleLogin(err error) bool {
	for _, reason := range []error{rpctypes.ErrInvalidAuthToken, rpctypes.ErrAuthOldRevision, rpctypes.ErrUserEmpty} {
		if err != nil && strings.Contains(err.Error(), reason.Error()) {
			return true
		}
	}
	return false
}

// watchOn opens a watch on the given stream, and waits until the server has confirmed it.
func (c *client) watchOn(ctx context.Context, stream uint64, key string, revision int64) (Watch, error) {
	if stream != 0 {
		ctx = metadata.AppendToOutgoingContext(ctx, streamHeader, strconv.FormatUint(stream, 10))
	}
	ctx, cancel := context.WithCancel(ctx)
	// A member without a leader must say so: its watch would stay silent.
	events := c.watcher.Watch(clientv3.WithRequireLeader(ctx), key,
		clientv3.WithRev(revision), clientv3.WithCreatedNotify(), clientv3.WithFilterPut())
	w := &clientWatch{events: events, cancel: cancel}
	if _, err := w.next(ctx); err != nil {
		cancel()
		return nil, err
	}
	return w, nil
}

func (w *clientWatch) WaitDeleted(ctx context.Context) error {
	for {
		// Puts are filtered out, so an event is the deletion; a reply
		// without events is a sign of life.
		reply, err := w.next(ctx)
		if err != nil || len(reply.Events) > 0 {
			return err
		}
	}
}

func (w *clientWatch) Close() { w.cancel() }

func (w *clientWatch) next(ctx context.Context) (clientv3.WatchResponse, error) {
	select { //lockstep:bare-wait the etcd client delivers watch events on a channel only
	case reply, open := <-w.events:
		switch {
		case ctx.Err() != nil:
			return reply, ctx.Err()
		case !open:
			return reply, ErrWatchLost
		case reply.Err() != nil:
			return reply, fmt.Errorf("%w: %w", ErrWatchLost, reply.Err())
		}
		return reply, nil
	case <-ctx.Done():
		return clientv3.WatchResponse{}, ctx.Err()
	}
}
