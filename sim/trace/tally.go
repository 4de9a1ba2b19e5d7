package trace

import "slices"

// Tally combines the trusted servers' views of a lock.
type Tally struct {
	// Owners are the clients that own the lock: several if they share it, none if
	// it is free or no majority agrees.
	Owners []string
	Grant  string // the identity of the grant, if it is a single one
	Count  int    // the number of holds, if the store keeps only a counter
	// Votes counts the servers for each grant, if a majority must agree.
	Votes []Vote
	Agree int // servers that have the owner's grant
	Of    int // trusted servers
	Down  int // trusted servers that are down
}

// Vote counts the servers that have one grant.
type Vote struct {
	Truth
	Servers int
}

// Silent reports whether all trusted servers are down.
func (v *Tally) Silent() bool { return v.Of > 0 && v.Down == v.Of }

// Quorum returns the number of servers that must agree.
func (v *Tally) Quorum() int { return v.Of/2 + 1 }

// Tally returns the trusted servers' combined view of a lock.
func (w *World) Tally(lock string) Tally {
	v := Tally{Of: len(w.Trusted)}
	for _, store := range w.Trusted {
		if w.Gone(store) {
			v.Down++
			continue
		}
		h := w.Holdings[HoldingID{store, lock}]
		if v.Of == 1 {
			v.Owners, v.Grant, v.Count = h.Owners, h.Grant, h.Count
		} else if len(h.Owners) > 0 {
			v.vote(Truth{Lock: lock, Owner: h.Owners[0], Grant: h.Grant})
		}
	}
	for _, vote := range v.Votes {
		if vote.Servers >= v.Quorum() {
			v.Owners, v.Grant, v.Agree = []string{vote.Owner}, vote.Grant, vote.Servers
		}
	}
	return v
}

func (v *Tally) vote(t Truth) {
	i := slices.IndexFunc(v.Votes, func(o Vote) bool { return o.Truth == t })
	if i < 0 {
		i, v.Votes = len(v.Votes), append(v.Votes, Vote{Truth: t})
	}
	v.Votes[i].Servers++
}
