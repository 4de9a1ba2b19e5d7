package lock

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/internal/base/suggest"
)

// defaultDial bounds Open unless the URL says otherwise.
const defaultDial = 5 * time.Second

// Client is a [Locker] together with its own connection to a backend. The
// clients of this module's drivers also implement [Inspector], and [Releaser]
// where their lock does.
type Client interface {
	Locker
	// Close ends all waits with [ErrClosed], releases everything that is held and
	// closes the connection. Stop the protected work first.
	io.Closer
}

// Opener connects to the backend at an address. It must have made sure that the
// backend answers when it returns, and ctx, which has a deadline, bounds that.
type Opener func(ctx context.Context, a Address) (Client, error)

var (
	driversMu sync.RWMutex
	drivers   = map[string]Opener{}
)

// Register makes a backend available to [Open] under the scheme of its URLs,
// such as "redis", or under "embedded:" and a name. Packages call it when they
// are initialised; a second registration of one scheme, and a nil Opener, is a
// mistake of the program and panics, as it does with database/sql.
func Register(scheme string, open Opener) {
	driversMu.Lock()
	defer driversMu.Unlock()
	if open == nil {
		panic("lock: Register of a nil Opener for " + scheme)
	}
	if _, taken := drivers[scheme]; taken {
		panic("lock: Register called twice for " + scheme)
	}
	drivers[scheme] = open
}

// Schemes are the registered schemes in alphabetical order.
func Schemes() []string {
	driversMu.RLock()
	defer driversMu.RUnlock()
	return slices.Sorted(maps.Keys(drivers))
}

// Open connects to the backend that a URL names, so that one value of a
// configuration chooses it:
//
//	redis://[user:password@]host[:port][/db]?ttl=30s&fencing=true
//	embedded:redis
//
// The packages below impl/drivers say which parameters their schemes have. As
// with database/sql a program imports, for its effect alone, those that it wants
// to be able to use. The parameter dial, a duration that is 5 s by default,
// bounds Open, as ctx does; neither bounds the life of the result, which the
// caller must Close.
//
// A URL or a parameter that cannot work is [ErrInvalid]. The text of an error never
// contains the user, the password or a secret parameter; see [Address.Redact]. Write
// the characters @ / ? & # % in them as %40 %2F %3F %26 %23 %25.
func Open(ctx context.Context, rawURL string) (Client, error) {
	a, err := ParseAddress(rawURL)
	if err != nil {
		return nil, fmt.Errorf("lock: open: %w", err)
	}
	c, err := open(ctx, a)
	if err != nil {
		return nil, &rewordedError{fmt.Sprintf("lock: open %s: %s", a, oneLine(a.Redact(err).Error())), err}
	}
	return c, nil
}

// oneLine joins the lines of a driver's error.
func oneLine(text string) string {
	lines := strings.Split(text, "\n")
	for i := range lines {
		lines[i] = strings.TrimSpace(lines[i])
	}
	return strings.Join(lines, " ")
}

func open(ctx context.Context, a Address) (Client, error) {
	opener, err := find(a.Driver())
	if err != nil {
		return nil, err
	}
	limit := a.Params.Duration("dial", defaultDial)
	ctx, cancel := clock.Real().WithTimeout(ctx, limit)
	defer cancel()
	c, err := opener(ctx, a)
	if err != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return nil, fmt.Errorf("no answer within %v: %w", limit, err)
	}
	return c, err
}

func find(scheme string) (Opener, error) {
	driversMu.RLock()
	opener, ok := drivers[scheme]
	driversMu.RUnlock()
	if ok {
		return opener, nil
	}
	if home, ok := homes[scheme]; ok {
		return nil, fmt.Errorf("%w: no driver for %q: add import _ %q", ErrInvalid, scheme, home)
	}
	known := slices.Concat(Schemes(), slices.Sorted(maps.Keys(homes)))
	if hint := suggest.DidYouMean(scheme, known); hint != "" {
		return nil, fmt.Errorf("%w: unknown scheme %q%s", ErrInvalid, scheme, hint)
	}
	return nil, fmt.Errorf("%w: unknown scheme %q; registered are %s", ErrInvalid, scheme, listed(Schemes()))
}

// isScheme reports whether a driver is registered for scheme, or this module has one.
func isScheme(scheme string) bool {
	return scheme == "embedded" || homes[scheme] != "" || slices.Contains(Schemes(), scheme)
}

func listed(names []string) string {
	if len(names) == 0 {
		return "none, which imports of impl/drivers/… change"
	}
	return strings.Join(names, ", ")
}

// homes are the packages of this module that register a scheme, for the error
// of a program that has not imported them.
var homes = map[string]string{
	"redis":              driverPath + "redis",
	"rediss":             driverPath + "redis",
	"redlock":            driverPath + "redis",
	"redis+sentinel":     driverPath + "redis",
	"rediss+sentinel":    driverPath + "redis",
	"redis+cluster":      driverPath + "redis",
	"rediss+cluster":     driverPath + "redis",
	"postgres+session":   driverPath + "postgres",
	"postgresql":         driverPath + "postgres",
	"postgresql+session": driverPath + "postgres",
	"mysql+session":      driverPath + "mysql",
	"zk":                 driverPath + "zk",
	"etcd":               driverPath + "etcd",
	"consul":             driverPath + "consul",
	"sqlite":             driverPath + "sqlite",
	"postgres":           driverPath + "postgres",
	"mysql":              driverPath + "mysql",
	"embedded:redis":     driverPath + "embedded/redis",
	"embedded:zk":        driverPath + "embedded/zk",
	"embedded:etcd":      driverPath + "embedded/etcd",
	"embedded:consul":    driverPath + "embedded/consul",
	"embedded:sqlite":    driverPath + "embedded/sqlite",
}

const driverPath = "github.com/lockstep-sim/lockstep/impl/drivers/"
