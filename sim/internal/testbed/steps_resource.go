package testbed

import (
	"context"
	"fmt"
	"strconv"

	"github.com/lockstep-sim/lockstep/sim/store/resource"
)

func (c *Client) read(s *Step) error {
	name := s.Args[0]
	v, err := c.resources[name].Read(background, c.lease())
	c.reads[name] = v
	return c.remember(name, v, err)
}

func (c *Client) write(s *Step) error {
	w, err := c.writer()
	if err != nil {
		return err
	}
	name, value := s.Args[0], MustInteger(s.Args[1])
	err = c.resources[name].Write(background, resource.Update{Value: value, From: c.known[name]}, w)
	return c.remember(name, value, err)
}

// remember keeps a resource's value after a successful request, as the basis of the next write.
func (c *Client) remember(name string, value int64, err error) error {
	if err == nil {
		c.known[name] = strconv.FormatInt(value, 10)
	}
	return err
}

// take removes one unit, unless the value that the client read last is not above zero.
func (c *Client) take(s *Step) error {
	if c.reads[s.Args[0]] <= 0 {
		return errSoldOut
	}
	return c.add(s.Args[0], -1)
}

func (c *Client) change(s *Step) error {
	delta := MustInteger(s.Args[1])
	if delta > MaxInteger || delta < -MaxInteger { // a variable that is added to itself would soon overflow
		return cannot(fmt.Sprintf("%d is out of range: at most %d either way", delta, MaxInteger))
	}
	return c.add(s.Args[0], delta)
}

func (c *Client) add(name string, delta int64) error {
	w, err := c.writer()
	if err != nil {
		return err
	}
	v, err := c.resources[name].Add(background, delta, w)
	if _, unanswered := c.resources[name].(*stockRow); unanswered {
		return c.shift(name, delta, err)
	}
	return c.remember(name, v, err)
}

// shift is like remember for a change whose result the client is not told. It adds delta to the value
// that the client knows, if any.
func (c *Client) shift(name string, delta int64, err error) error {
	if c.known[name] == "" {
		return err
	}
	old, _ := strconv.ParseInt(c.known[name], 10, 64) // remember has formatted it
	return c.remember(name, old+delta, err)
}

// writer returns the lease to write under, even if it has ended: the client may not
// know yet. A lease that reads its token late does so here.
func (c *Client) writer() (resource.Writer, error) {
	lease := c.lease()
	if late, ok := lease.(interface{ ReadToken(context.Context) error }); ok {
		return lease, late.ReadToken(background)
	}
	return lease, nil // a write without a lease is a write, too
}
