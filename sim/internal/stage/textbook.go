package stage

import (
	"context"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/textbook/inrow"
	"github.com/lockstep-sim/lockstep/impl/textbook/intable"
	"github.com/lockstep-sim/lockstep/impl/textbook/onconsul"
	"github.com/lockstep-sim/lockstep/impl/textbook/onetcd"
	"github.com/lockstep-sim/lockstep/impl/textbook/onzookeeper"
	"github.com/lockstep-sim/lockstep/sim/store/zkstore"
)

// The builders of the textbook locks. A wrong copy has the fields of its original, so the
// function "as" only converts the type.

func textbookZooKeeper(as func(onzookeeper.Locker) lock.Locker) builder {
	return on(inZooKeeper, func(store *zkstore.Store, c *Client) (lock.Locker, error) {
		conn, err := store.Client(c.Proc, c.x.cfg.ttl)
		return session{as(onzookeeper.Locker{Conn: conn, Clock: c.clk, Owners: c.newOwner}), conn}, err
	})
}

func textbookTable(where Backends, as func(intable.Locker) lock.Locker) builder {
	return on(where, func(b *tableBackend, c *Client) (lock.Locker, error) {
		cfg := b.x.cfg
		return cfg.renewal(as(intable.Locker{
			DB: b.db(c), TTL: cfg.ttl, Poll: cfg.poll, Clock: c.clk, Owners: c.newOwner,
		})), nil
	})
}

// textbookSchema is the table in the comment of package intable.
const textbookSchema = "CREATE TABLE locks (name text PRIMARY KEY, owner text, token bigint, expires_ms bigint)"

func textbookRow(b *rowBackend, c *Client) (lock.Locker, error) {
	return inrow.Locker{DB: b.db(c), Clock: c.clk, Owners: c.newOwner}, nil
}

func textbookEtcd(b *etcdBackend, c *Client) (lock.Locker, error) {
	return onetcd.Locker{
		Store:    b.store.Client(c.Proc),
		TTL:      b.x.cfg.ttl,
		Clock:    c.clk,
		Owners:   c.newOwner,
		LeaseIDs: b.nextLease,
	}, nil
}

func textbookConsul(b *consulBackend, c *Client) (lock.Locker, error) {
	client, err := b.client(c)
	delay := c.x.cfg.consul.LockDelay
	if delay == consullock.NoLockDelay {
		delay = time.Millisecond // the client leaves zero out of its request, which means 15 s
	}
	return onconsul.Locker{
		Client: client, TTL: c.x.cfg.ttl, LockDelay: delay,
		Poll: c.x.cfg.consul.DelayPoll, Clock: c.clk, Owners: c.newOwner,
	}, err
}

func (x *Stage) textbook() bool { return strings.Contains(x.kind.Name, "/textbook") }

func unchanged[L lock.Locker](l L) lock.Locker { return l }

// renewal applies the parameter renew to a lock that has no setting for it.
func (c config) renewal(l lock.Locker) lock.Locker {
	if !c.noRenew {
		return l
	}
	return lockerFunc(func(ctx context.Context, attempt method, key string, opts []lock.Option) (lock.Lease, error) {
		return attempt(l, ctx, key, append(opts, func(r *lock.Request) { r.Fixed = true })...)
	})
}
