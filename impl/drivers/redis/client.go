package redis

import (
	"crypto/tls"
	"fmt"
	"strconv"
	"strings"

	"github.com/redis/go-redis/v9"
	"github.com/redis/go-redis/v9/maintnotifications"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

const (
	defaultPort  = "6379"
	sentinelPort = "26379"
)

func single(a lock.Address) (redis.UniversalClient, error) {
	if _, err := a.HostPort(defaultPort); err != nil {
		return nil, err
	}
	o, err := options(a, defaultPort, a.Path)
	if err != nil {
		return nil, err
	}
	return redis.NewClient(o.Simple()), nil
}

func sentinel(a lock.Address) (redis.UniversalClient, error) {
	name, db, _ := strings.Cut(strings.TrimPrefix(a.Path, "/"), "/")
	if name == "" {
		return nil, fmt.Errorf("%w: the URL needs the name of the primary, as in %s://host/mymaster", lock.ErrInvalid, a.Scheme)
	}
	o, err := options(a, sentinelPort, db)
	if err != nil {
		return nil, err
	}
	o.MasterName = name
	o.SentinelUsername = a.Params.String("sentineluser", "")
	o.SentinelPassword = a.Params.String("sentinelpassword", "")
	o.DialerRetries = 1 // each try would ask every sentinel that many times
	return redis.NewFailoverClient(o.Failover()), nil
}

func cluster(a lock.Address) (redis.UniversalClient, error) {
	o, err := options(a, defaultPort, a.Path)
	if err != nil {
		return nil, err
	}
	if o.DB != 0 {
		return nil, fmt.Errorf("%w: a cluster has only database 0", lock.ErrInvalid)
	}
	c := o.Cluster()
	c.DisableRoutingPolicies = true // they need the right to COMMAND, and a lock has one slot
	return redis.NewClusterClient(c), nil
}

// options returns the settings that all schemes share. db is the part of the path
// that names the database.
func options(a lock.Address, port, db string) (*redis.UniversalOptions, error) {
	addrs, err := a.HostPorts(port)
	if err != nil {
		return nil, err
	}
	o := &redis.UniversalOptions{
		Addrs: addrs,
		// The locks bound their requests by context, and decide what to repeat.
		ContextTimeoutEnabled:    true,
		MaxRetries:               -1,
		DisableIdentity:          true,
		MaintNotificationsConfig: &maintnotifications.Config{Mode: maintnotifications.ModeDisabled},
	}
	if a.User != nil {
		o.Username = a.User.Username()
		o.Password, _ = a.User.Password()
	}
	if db = strings.Trim(db, "/"); db != "" {
		if o.DB, err = strconv.Atoi(db); err != nil || o.DB < 0 {
			return nil, fmt.Errorf("%w: the path /%s is not the number of a database", lock.ErrInvalid, db)
		}
	}
	if strings.HasPrefix(a.Scheme, "rediss") {
		o.TLSConfig = &tls.Config{MinVersion: tls.VersionTLS12} // each server is verified under the name dialled
	}
	return o, nil
}
