package redis

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

const (
	defaultPort  = "6379"
	sentinelPort = "26379"
)

// newClient returns the client for one scheme, and the options that it has.
type newClient func(lock.Address) (redis.UniversalClient, *redis.UniversalOptions, error)

func single(a lock.Address) (redis.UniversalClient, *redis.UniversalOptions, error) {
	_, errHost := a.HostPort(defaultPort)
	o, err := options(a, defaultPort, a.Path)
	if err := cmp.Or(errHost, err); err != nil {
		return nil, nil, err
	}
	return redis.NewClient(o.Simple()), o, nil
}

func sentinel(a lock.Address) (redis.UniversalClient, *redis.UniversalOptions, error) {
	name, db, _ := strings.Cut(strings.TrimPrefix(a.Path, "/"), "/")
	if name == "" {
		return nil, nil, fmt.Errorf("%w: the URL needs the name of the primary, as in %s://host/mymaster", lock.ErrInvalid, a.Scheme)
	}
	o, err := options(a, sentinelPort, db)
	if err != nil {
		return nil, nil, err
	}
	o.MasterName = name
	o.SentinelUsername = a.Params.String("sentineluser", "")
	o.SentinelPassword = forceLogin(o.SentinelUsername, a.Params.String("sentinelpassword", ""))
	o.DialerRetries = 1 // each try would ask every sentinel that many times
	return redis.NewFailoverClient(o.Failover()), o, nil
}

func cluster(a lock.Address) (redis.UniversalClient, *redis.UniversalOptions, error) {
	o, err := options(a, defaultPort, a.Path)
	if err != nil {
		return nil, nil, err
	}
	if o.DB != 0 {
		return nil, nil, fmt.Errorf("%w: a cluster has only database 0", lock.ErrInvalid)
	}
	c := o.Cluster()
	c.DisableRoutingPolicies = true // they need the right to COMMAND, and a lock has one slot
	return redis.NewClusterClient(c), o, nil
}
