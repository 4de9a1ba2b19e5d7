package redis

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

const (
	defaultPort  = "6379"
	sentinelPort = "26379"
)

// client is a client of go-redis with its options.
type client struct {
	rdb     redis.UniversalClient
	options *redis.UniversalOptions
	close   func() error
}

// newClient returns the client for one scheme.
type newClient func(lock.Address) (*client, error)

func single(a lock.Address) (*client, error) {
	_, errHost := a.HostPort(defaultPort)
	o, err := options(a, defaultPort, a.Path)
	if err := cmp.Or(errHost, err); err != nil {
		return nil, err
	}
	rdb := redis.NewClient(o.Simple())
	return &client{rdb, o, rdb.Close}, nil
}

func sentinel(a lock.Address) (*client, error) {
	name, db, _ := strings.Cut(strings.TrimPrefix(a.Path, "/"), "/")
	if name == "" || strings.ContainsAny(name, "=, ") { // go-redis would log a password that follows the name
		return nil, fmt.Errorf("%w: the URL needs the name of the primary, as in %s://host/mymaster",
			lock.ErrInvalid, a.Scheme)
	}
	o, err := options(a, sentinelPort, db)
	if err != nil {
		return nil, err
	}
	o.MasterName = name
	o.SentinelUsername = a.Params.String("sentineluser", "")
	o.SentinelPassword = forceLogin(o.SentinelUsername, a.Params.String("sentinelpassword", ""))
	return followSentinels(o, silenceLimit(a.Params)), nil
}

func cluster(a lock.Address) (*client, error) {
	o, err := options(a, defaultPort, a.Path)
	if err != nil {
		return nil, err
	}
	if o.DB != 0 {
		return nil, fmt.Errorf("%w: a cluster has only database 0", lock.ErrInvalid)
	}
	c := o.Cluster()
	c.DisableRoutingPolicies = true // they need the right to COMMAND, and a lock has one slot
	rdb := redis.NewClusterClient(c)
	skipSilentNodes(rdb, silenceLimit(a.Params))
	return &client{rdb, o, rdb.Close}, nil
}

const (
	minSilence = time.Second
	// silencesPerDial leaves time for other servers after several unanswered requests.
	silencesPerDial = 5
)

// silenceLimit returns how long a sentinel or a cluster's node may take to name a primary.
func silenceLimit(p *lock.Params) time.Duration {
	return max(minSilence, p.Duration("dial", 0)/silencesPerDial)
}
