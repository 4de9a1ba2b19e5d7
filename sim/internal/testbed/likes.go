package testbed

import (
	"context"
	"database/sql"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/apps/likes"
	"github.com/lockstep-sim/lockstep/impl/fencing/sqlfencing"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/internal/twin/locks"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqlstore"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// press is the like that every client sends: one person presses a button twice.
var press = likes.Like{Post: 1, Person: "ann", Request: "click-1"}

// likeView shows the likes. Two rows with the same value are a double count.
const likeView = "SELECT 'likes#' || id, CASE times WHEN 1 THEN '' ELSE times || ' times: ' END || " +
	"'post ' || post || ' by ' || person, NULL, " +
	"CASE times WHEN 1 THEN 'like' ELSE 'likes' END, NULLIF(times, 1), post, person FROM likes"

// requestView shows the completed requests, for defence=idempotency.
const requestView = "SELECT 'request ' || request, result, NULL FROM like_requests"

// like presses the button.
func (c *Client) like(*Step) error { return c.likes().Like(c.writing("likes"), press) }

// writing marks the statements of a context as a write to a table under the client's grant.
func (c *Client) writing(table string) context.Context {
	return sqlstore.Writing(background, table, &trace.Write{Name: table, Grant: grantOf(c.lease())})
}

// likeOrder is one way to nest the lock and the transaction of a like.
type likeOrder func(c *Client, key string) error

// serviceOrder returns the order of a function of package likes or its antipatterns.
func serviceOrder(f func(context.Context, *likes.Service, lock.Locker, string, likes.Like) error) likeOrder {
	return func(c *Client, key string) error { return f(background, c.likes(), recordingLocker{c}, key, press) }
}

func lockOutside(c *Client, key string) error {
	return c.likes().LikeLocked(background, recordingLocker{c}, key, press)
}

func commitFirst(c *Client, key string) error { return c.likeHandler(key).Like(background) }

func unlockFirst(c *Client, key string) error {
	return locks.LikeUnlockFirstHandler(c.likeHandler(key)).Like(background)
}

func unlockInHelper(c *Client, key string) error {
	return locks.LikeHelperHandler(c.likeHandler(key)).Like(background)
}

func (c *Client) likeHandler(key string) locks.LikeHandler {
	b := c.x.data.(*tableBackend)
	db := b.db(c)
	insert := func(ctx context.Context, tx *sql.Tx) error {
		return b.service(db, c).LikeIn(ctx, sqlfencing.On(tx, b.config(c).Dialect), press)
	}
	return locks.LikeHandler{DB: db, Locker: recordingLocker{c}, Key: key, InsertIfMissing: insert}
}

// lockAndLike presses the button at a service that takes the lock itself.
func (c *Client) lockAndLike(s *Step) error {
	c.pruneGrants()
	return c.x.cfg.order(c, c.key(s))
}

func (c *Client) likes() *likes.Service {
	b := c.x.data.(*tableBackend)
	return b.service(b.db(c), c)
}

func (b *tableBackend) service(db *sql.DB, c *Client) *likes.Service {
	return must(likes.New(b.rows(db, c), b.x.cfg.defence))
}

// prepareLikes creates the service's tables, as its installation would.
func (b *tableBackend) prepareLikes() error {
	return b.setUp(func(db *sql.DB) error {
		s := b.service(db, nil)
		return errors.Join(s.CreateSchema(background), s.Prepare(background, press.Post, press.Person))
	})
}
