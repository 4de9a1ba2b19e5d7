package realdb

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
)

// scratch is a database that one run uses at a time, with the connections that it keeps between runs.
type scratch struct {
	name     string
	observer *link // reads the committed data, and who waits
	idle     []*link
	used     bool
}

// create makes a new scratch database. Close waits for that, because a server finishes a cancelled CREATE DATABASE.
func (s *Server) create(ctx context.Context) (*scratch, error) {
	name, err := s.createDatabase(context.WithoutCancel(ctx))
	if err != nil {
		return nil, err
	}
	observer, err := s.connect(ctx, name, false)
	if err == nil {
		_, err = observer.run(ctx, s.dialect.observe...)
	}
	return &scratch{name: name, observer: observer}, err
}

func (s *Server) createDatabase(ctx context.Context) (string, error) {
	s.creating.Lock()
	defer s.creating.Unlock()
	s.mu.Lock()
	s.count++
	name, err := fmt.Sprintf("%s_%d", s.owner, s.count), s.failure
	s.mu.Unlock()
	if err != nil {
		return "", err
	}
	if _, err = s.admin.run(ctx, fmt.Sprintf(s.dialect.create, name)); state(err) == "" { // without an answer, it may exist
		s.mu.Lock()
		defer s.mu.Unlock()
		s.created = append(s.created, name)
	}
	return name, err
}

// borrow returns an empty scratch database.
func (s *Server) borrow(ctx context.Context) (*scratch, error) {
	s.mu.Lock()
	var sc *scratch
	if last := len(s.free) - 1; last >= 0 {
		sc, s.free = s.free[last], s.free[:last]
	}
	s.mu.Unlock()
	if sc != nil && sc.used {
		wipe := slicex.Map(s.dialect.wipe, func(text string) string { return strings.ReplaceAll(text, "@", sc.name) })
		_, err := sc.observer.run(context.WithoutCancel(ctx), wipe...)
		if state(err) != "" { // before version 15, "public" belongs to PostgreSQL
			s.discard(sc)
			sc = nil
		} else if err != nil {
			return nil, s.fail(context.WithoutCancel(ctx), err)
		}
	}
	if sc != nil {
		return sc, nil
	}
	sc, err := s.create(ctx)
	if err != nil {
		return nil, s.fail(ctx, err)
	}
	return sc, nil
}

func (s *Server) giveBack(sc *scratch) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.failure == nil {
		s.free = append(s.free, sc)
	}
}

// discard drops a scratch database that cannot be used again. If that fails, Close tries once more.
func (s *Server) discard(sc *scratch) {
	for _, l := range append(sc.idle, sc.observer) {
		s.disconnect(l)
	}
	s.creating.Lock()
	defer s.creating.Unlock()
	s.mu.Lock()
	failed := s.failure != nil
	s.mu.Unlock()
	if !failed && s.drop(context.Background(), s.admin, sc.name) == nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.created = slices.DeleteFunc(s.created, func(name string) bool { return name == sc.name })
	}
}
