package stage

import (
	"context"
	"database/sql"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/likes"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/store/sqlstore"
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
type likeOrder func(context.Context, *likes.Service, lock.Locker, string, likes.Like) error

func lockOutside(ctx context.Context, s *likes.Service, l lock.Locker, key string, like likes.Like) error {
	return s.LikeLocked(ctx, l, key, like)
}

// lockAndLike presses the button at a service that takes the lock itself.
func (c *Client) lockAndLike(s *Step) error {
	c.pruneGrants()
	return c.x.cfg.order(background, c.likes(), recordingLocker{c}, c.key(s), press)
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
