// Package backend starts an embedded server by its name, or connects to one by its URL.
// It gives each worker a client of its own, and counts their requests.
package backend

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/go-sql-driver/mysql"
	"github.com/redis/go-redis/v9/logging"

	"github.com/lockstep-sim/lockstep/base/suggest"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// prefix may precede the name of an embedded backend, as in the URLs of lock.Open.
const prefix = "embedded:"

// Traffic is a number of requests to a backend.
type Traffic struct {
	Requests int64 // all of them
	Renewals int64 // those that renew a lease or a session
}

// Backend is an open backend.
type Backend struct {
	Name    string // for messages; without user and password
	Notice  string // a line about the server; usually empty
	Warning error  // set by Connect if the URL looks mistaken

	// Connect returns a locker with a client of its own, as another process would
	// have. Close closes it. It is not safe for concurrent use.
	Connect func(context.Context) (lock.Locker, error)
	// Traffic returns the requests of all clients so far. It is nil unless the server is embedded.
	Traffic func() Traffic

	meter   meter
	closers []func() error
}

// embedded starts each in-process server and sets b.Connect. A ttl of 0 means the lock's default.
var embedded = map[string]func(ctx context.Context, b *Backend, ttl time.Duration) error{
	"consul":    startConsul,
	"etcd":      startEtcd,
	"redis":     startRedis,
	"row":       startRow,
	"table":     startSQLite,
	"zookeeper": startZK,
}

// approach resolves an alias, and returns any other name unchanged.
func approach(name string) string { return cmp.Or(suggest.ApproachOf(name).Name, name) }

// Names returns the names of the embedded backends in alphabetical order.
func Names() []string { return slices.Sorted(maps.Keys(embedded)) }

// silenceClients stops their logging, which would spoil the screen. They return the same
// problems as errors.
var silenceClients = sync.OnceFunc(func() {
	logging.Disable()
	_ = mysql.SetLogger(&mysql.NopLogger{}) // fails for nil only
})

// Open opens the backend with a name or URL. A ttl of 0 means the lock's default.
// The caller must close the backend.
func Open(ctx context.Context, target string, ttl time.Duration) (*Backend, error) {
	silenceClients()
	name := strings.TrimPrefix(target, prefix)
	if start, ok := embedded[approach(name)]; ok {
		b := &Backend{Name: "embedded " + name}
		b.Traffic = b.meter.traffic
		if err := start(ctx, b, ttl); err != nil {
			_ = b.Close() // the error above says what matters
			return nil, fmt.Errorf("%s: %w", b.Name, err)
		}
		return b, nil
	}
	if !strings.Contains(target, ":") || name != target {
		return nil, unknown(name)
	}
	return openURL(target, ttl)
}

// unknown does not quote the name, which may be a mistyped URL with a password.
func unknown(name string) error {
	if name == "mysql" || name == "postgres" {
		return fmt.Errorf("there is no embedded %s: give the URL of a server, such as %[1]s://user@localhost/app", name)
	}
	hint := suggest.DidYouMean(strings.TrimLeft(name, "/"), suggest.WithAliases(Names()))
	all := ": there are " + strings.Join(Names(), ", ") + ", or a URL such as redis://localhost:6379"
	return fmt.Errorf("unknown backend%s", cmp.Or(hint, all))
}

// onClose registers f to be called by Close, the latest first.
func (b *Backend) onClose(f func() error) { b.closers = append(b.closers, f) }

// own takes the results of a lock's constructor, and leaves closing the lock to Close.
func (b *Backend) own(l lock.Client, err error) (lock.Locker, error) {
	if err != nil {
		return nil, err
	}
	b.onClose(l.Close)
	return l, nil
}

// Close closes the clients and ends an embedded server. It returns only the first error,
// because the others usually have the same cause.
func (b *Backend) Close() (err error) {
	for _, f := range slices.Backward(b.closers) {
		err = cmp.Or(err, f())
	}
	b.closers = nil
	return err
}
