package etcdlock

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"
	"time"

	pb "go.etcd.io/etcd/api/v3/etcdserverpb"
	"go.etcd.io/etcd/api/v3/mvccpb"
	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"
	"google.golang.org/grpc/connectivity"

	"github.com/lockstep-sim/lockstep/base/slicex"
)

// NewStore returns a [Store] on c. The caller must close c.
func NewStore(c *clientv3.Client) Store {
	conn := c.ActiveConnection()
	return &client{etcd: c, conn: conn, kv: c.KV, watcher: c.Watcher, leases: c.Lease, lease: pb.NewLeaseClient(conn)}
}

// client implements Store. It calls the lease service directly, for two reasons. clientv3's
// Grant does not let the caller choose the id, so a grant with a lost answer could be
// neither retried nor revoked. And its KeepAliveOnce retries without pause or limit, which
// keeps a processor busy during an outage.
type client struct {
	etcd    *clientv3.Client
	kv      clientv3.KV
	watcher clientv3.Watcher
	conn    *grpc.ClientConn
	leases  clientv3.Lease // names keys as kv does if the client has a namespace
	lease   pb.LeaseClient
	stream  atomic.Uint64 // the number of the stream for new watches; 0 is the client's usual one
	cluster atomic.Uint64 // the id of the cluster that has passed the check; 0 admits any
}

// send runs a request and classifies its error. A member without a leader would
// hold the request until its time is up, so it is told to decline instead. gRPC
// takes the members in turn, so a retry reaches another one.
func (c *client) send(ctx context.Context, request func(context.Context) error) error {
	ctx = clientv3.WithRequireLeader(ctx)
	for tries := 1; ; tries++ {
		err := clientv3.ContextError(ctx, request(ctx))
		learner := errors.Is(err, errLearner)
		if !learner && !errors.Is(err, rpctypes.ErrNoLeader) {
			return classify(err)
		}
		switch members := len(c.etcd.Endpoints()); {
		case members == 1 && learner:
			return fmt.Errorf("%w: %w", ErrRefused, err)
		case members == 1, tries >= 2*members: // concurrent requests take turns too
			return classify(err)
		}
	}
}

func (c *client) Grant(ctx context.Context, id LeaseID, ttl time.Duration) (time.Duration, error) {
	down := c.connected(ctx) // the request then fails at once, with the reason
	seconds := int64((ttl + time.Second - 1) / time.Second)
	var reply *pb.LeaseGrantResponse
	err := c.send(ctx, func(ctx context.Context) (err error) {
		reply, err = c.lease.LeaseGrant(ctx, &pb.LeaseGrantRequest{ID: int64(id), TTL: seconds})
		return err
	})
	switch {
	case errors.Is(err, rpctypes.ErrLeaseExist):
		return time.Duration(seconds) * time.Second, nil
	case !answered(err) && down != nil:
		return 0, fmt.Errorf("%w: %w", down, err)
	case err != nil:
		return 0, err
	}
	// An endpoint that was down during the check may belong to another cluster. Without a lease there, no key gets there.
	if checked := c.cluster.Load(); checked != 0 && checked != reply.GetHeader().GetClusterId() {
		return 0, fmt.Errorf("%w: %w", ErrRefused, otherCluster(len(c.etcd.Endpoints())))
	}
	return time.Duration(reply.TTL) * time.Second, nil
}

func (c *client) KeepAlive(ctx context.Context, id LeaseID) (time.Duration, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel() // ends the stream
	var reply *pb.LeaseKeepAliveResponse
	err := c.send(ctx, func(ctx context.Context) error {
		stream, err := c.lease.LeaseKeepAlive(ctx)
		if err != nil {
			return err
		}
		// A send that fails says only that the stream has ended; Recv says why.
		_ = stream.Send(&pb.LeaseKeepAliveRequest{ID: int64(id)})
		reply, err = stream.Recv()
		return err
	})
	switch {
	case err != nil:
		return 0, err
	case reply.TTL <= 0:
		return 0, ErrLeaseNotFound
	}
	return time.Duration(reply.TTL) * time.Second, nil
}

func (c *client) Revoke(ctx context.Context, id LeaseID) error {
	return c.send(ctx, func(ctx context.Context) error {
		_, err := c.lease.LeaseRevoke(ctx, &pb.LeaseRevokeRequest{ID: int64(id)})
		return err
	})
}

func (c *client) timeToLive(ctx context.Context, id LeaseID, opts ...clientv3.LeaseOption) (ttl time.Duration, keys []string, err error) {
	var reply *clientv3.LeaseTimeToLiveResponse
	err = c.send(ctx, func(ctx context.Context) (err error) {
		reply, err = c.leases.TimeToLive(ctx, clientv3.LeaseID(id), opts...)
		return err
	})
	if err != nil {
		return 0, nil, err
	}
	keys = slicex.Map(reply.Keys, func(key []byte) string { return string(key) })
	return time.Duration(reply.TTL) * time.Second, keys, nil
}

// connected waits while a connection is being made, and fails if there is none. The
// etcd client would hold a request back until its time is up, and not report that it
// was never sent.
func (c *client) connected(ctx context.Context) error {
	for {
		state := c.conn.GetState()
		switch state {
		case connectivity.Ready:
			return nil
		case connectivity.Shutdown:
			return fmt.Errorf("%w: the client is closed", ErrRefused)
		case connectivity.Idle:
			c.conn.Connect()
		}
		if state == connectivity.TransientFailure || !c.conn.WaitForStateChange(ctx, state) {
			return errNotSent
		}
	}
}

// localDeadline hides a context's deadline from gRPC, which would encode it in a header
// and start a second timer on the server. The request still ends with the context.
type localDeadline struct{ context.Context }

func (localDeadline) Deadline() (time.Time, bool) { return time.Time{}, false }

func (c *client) Txn(ctx context.Context, txn Txn) (Result, error) {
	// Any member answers a transaction without operations from its own state, which may be stale
	// (IsTxnSerializable in etcd's server). A read makes it ask the leader first.
	if len(txn.If) > 0 && len(txn.Then) == 0 && len(txn.Else) == 0 {
		txn.Then = []Op{Get(txn.If[0].Key)}
		res, err := c.Txn(ctx, txn)
		res.Read = nil
		return res, err
	}
	conditions := slicex.Map(txn.If, comparison)
	var reply *clientv3.TxnResponse
	err := c.send(localDeadline{ctx}, func(ctx context.Context) (err error) {
		reply, err = c.kv.Txn(ctx).If(conditions...).Then(ops(txn.Then)...).Else(ops(txn.Else)...).Commit()
		return err
	})
	if err != nil {
		return Result{}, err
	}
	res := Result{Succeeded: reply.Succeeded, Revision: reply.Header.Revision}
	for _, r := range reply.Responses {
		res.Read = append(res.Read, slicex.Map(r.GetResponseRange().GetKvs(), kvOf))
	}
	return res, nil
}

func comparison(c Compare) clientv3.Cmp {
	cmp := clientv3.Compare(clientv3.CreateRevision(c.Key), "=", c.CreateRevision)
	if c.ModRevision != 0 {
		cmp = clientv3.Compare(clientv3.ModRevision(c.Key), "=", c.ModRevision)
	}
	if c.Prefix {
		return cmp.WithPrefix()
	}
	return cmp
}

func ops(in []Op) []clientv3.Op {
	var out []clientv3.Op
	for _, o := range in {
		switch o.Kind {
		case OpPut:
			out = append(out, clientv3.OpPut(o.Key, o.Value, clientv3.WithLease(clientv3.LeaseID(o.Lease))))
		case OpDelete:
			out = append(out, clientv3.OpDelete(o.Key))
		case OpGet:
			out = append(out, clientv3.OpGet(o.Key))
		case OpNewest:
			out = append(out, newest(o))
		}
	}
	return out
}

// newest reads whole keys: since etcd 3.7 a keys-only read omits
// the leases too.
func newest(o Op) clientv3.Op {
	return clientv3.OpGet(o.Key,
		clientv3.WithPrefix(),
		clientv3.WithSort(clientv3.SortByCreateRevision, clientv3.SortDescend),
		clientv3.WithLimit(int64(o.Limit)),
		clientv3.WithMaxCreateRev(o.MaxCreateRevision))
}

func kvOf(kv *mvccpb.KeyValue) KV {
	return KV{
		Key: string(kv.Key), Value: string(kv.Value),
		CreateRevision: kv.CreateRevision, ModRevision: kv.ModRevision, Lease: LeaseID(kv.Lease),
	}
}
