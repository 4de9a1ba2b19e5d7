package zkconn

import (
	"errors"
	"fmt"
	"net/netip"
	"time"
)

// ServerWarnings returns the known server settings that may give a
// lock two holders. It sends no request. The locks report each as a lock.EventWarning.
//
// Other settings of the Administrator's Guide need no check, or allow none
// (https://zookeeper.apache.org/doc/current/zookeeperAdmin.html):
//
//   - readonlymode.enabled: a read-only server refuses this client, which never asks
//     for that mode (ZooKeeperServer.processConnectRequest).
//   - localSessionsEnabled: the first lock makes the session global. Without
//     localSessionsUpgradingEnabled the server refuses every lock, and the error says so.
//   - forceSync=no can lose a grant in a power failure, and a minSessionTimeout below two
//     ticks can make [Session.Lag] too short. The client protocol reveals neither.
func (c *Client) ServerWarnings() []error {
	var warnings []error
	s := c.Session()
	if s.ID != 0 && s.Timeout < c.requested.Truncate(time.Millisecond) {
		warnings = append(warnings, fmt.Errorf(
			"zookeeper: the server's maxSessionTimeout lowered the session timeout from %v to %v, so a holder that pauses for longer loses its lock",
			c.requested, s.Timeout))
	}
	if c.severalServers && !c.sessions.ensemble.Load() {
		warnings = append(warnings, errors.New(
			"zookeeper: the server is standalone, but the client has several addresses; unless they all lead to this server, each grants the same lock"))
	}
	return warnings
}

// severalServers reports whether addresses (ip:port) may name more than one server. One
// IPv4 and one IPv6 address count as one.
func severalServers(addresses []string) bool {
	seen := make(map[bool]netip.AddrPort)
	for _, address := range addresses {
		a, _ := netip.ParseAddrPort(address) // an address that does not parse leads nowhere
		if other, ok := seen[a.Addr().Is4()]; ok && other != a {
			return true
		}
		seen[a.Addr().Is4()] = a
	}
	return false
}
