package trace

import "slices"

// Tally is what the servers whose word counts say of a lock, taken together.
type Tally struct {
	// Owners are the clients that have the lock: several if they share it, none if
	// it is free or no majority has the same.
	Owners []string
	Grant  string // the identity of the grant, if it is a single one
	Count  int    // how often it is taken, where that is all the store knows
	// Votes are the servers that have the lock for somebody, by grant, where a
	// majority must agree.
	Votes []Vote
	Agree int // how many have it for the owner
	Of    int // how many servers count
	Down  int // how many of them cannot be asked
}

// Vote is how many servers have a lock for one grant.
type Vote struct {
	Truth
	Servers int
}

// Silent reports whether none of the servers that count can be asked.
func (v *Tally) Silent() bool { return v.Of > 0 && v.Down == v.Of }

// Quorum is how many servers must agree.
func (v *Tally) Quorum() int { return v.Of/2 + 1 }

// Tally is what the trusted servers say of a lock.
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

// hold makes w know what a server has of a lock.
func (w *World) hold(h Holding) {
	id := HoldingID{h.Store, h.Lock}
	if len(h.Owners) == 0 && h.Count == 0 {
		delete(w.Holdings, id)
	} else {
		w.Holdings[id] = h
	}
}
