// Package urlopt reads the parts of a URL that several drivers share: the
// login, the session's length and TLS. It also delivers warnings about a URL.
package urlopt

import (
	"cmp"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Login returns the user and the password, each from before the @ or from the
// parameter of that name. Giving one in both places is lock.ErrInvalid.
func Login(a lock.Address) (user, password string, err error) {
	a.Params.Alias("user", "username")
	user, password = a.Params.String("user", ""), a.Params.String("password", "")
	if a.User == nil {
		return user, password, nil
	}
	beforeAt, _ := a.User.Password()
	if user != "" && a.User.Username() != "" || password != "" && beforeAt != "" {
		return "", "", fmt.Errorf("%w: the login is given twice, before the @ and as a parameter", lock.ErrInvalid)
	}
	return cmp.Or(user, a.User.Username()), cmp.Or(password, beforeAt), nil
}

// Session returns the length of a session, which is spelt session or ttl.
func Session(p *lock.Params, fallback time.Duration) time.Duration {
	p.Alias("ttl", "session")
	return p.Duration("ttl", fallback)
}

// IgnoredPath returns a warning if a has a path, for schemes that ignore it.
func IgnoredPath(a lock.Address) error {
	if a.Path == "" || a.Path == "/" {
		return nil
	}
	return a.Redact(fmt.Errorf("the path %[1]s of the URL is ignored, so its locks are shared with URLs that have another path; "+
		"remove it, or separate them with prefix=%[2]s/ in all clients at once", a.Path, a.Path[1:]))
}
