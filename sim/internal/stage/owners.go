package stage

import "fmt"

// owners hands out owner ids and remembers their clients. The ids are readable, A#1
// for A's first attempt; a real client picks random ones.
type owners struct {
	clients map[string]string
	counts  map[string]int
}

// newOwners registers the clients' names too, which are the owner ids under re-entry.
func newOwners(roles []Role) *owners {
	o := &owners{clients: map[string]string{}, counts: map[string]int{}}
	for _, r := range roles {
		o.clients[r.Name] = r.Name
	}
	return o
}

func (o *owners) next(client string) string {
	o.counts[client]++
	id := fmt.Sprintf("%s#%d", client, o.counts[client])
	o.clients[id] = client
	return id
}

// client returns the client behind an owner id, or "" for other values, such as a
// counter's.
func (o *owners) client(grant string) string { return o.clients[grant] }
