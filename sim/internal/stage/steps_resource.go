package stage

import (
	"context"
	"strconv"

	"github.com/lockstep-sim/lockstep/sim/store/resource"
)

func (c *Client) read(s *Step) error {
	name := s.Args[0]
	v, err := c.links[name].Read(background, c.lease())
	c.reads[name] = v
	return c.learns(name, v, err)
}

func (c *Client) write(s *Step) error {
	w, err := c.writer()
	if err != nil {
		return err
	}
	name, value := s.Args[0], mustInteger(s.Args[1])
	err = c.links[name].Write(background, resource.Update{Value: value, From: c.known[name]}, w)
	return c.learns(name, value, err)
}

// learns remembers a resource's value after a successful request, as the basis of the
// next write.
func (c *Client) learns(name string, value int64, err error) error {
	if err == nil {
		c.known[name] = strconv.FormatInt(value, 10)
	}
	return err
}

func (c *Client) take(s *Step) error {
	name := s.Args[0]
	if c.reads[name] <= 0 {
		return errSoldOut
	}
	w, err := c.writer()
	if err != nil {
		return err
	}
	v, err := c.links[name].Add(background, -1, w)
	return c.learns(name, v, err)
}

// writer returns the lease to write under, even if it has ended: the client may not
// know yet. A lease that reads its token late does so here.
func (c *Client) writer() (resource.Writer, error) {
	lease := c.lease()
	if lease == nil {
		return nil, nil //nolint:nilnil // a write without a lease is a write, too
	}
	if late, ok := lease.(interface{ ReadToken(context.Context) error }); ok {
		return lease, late.ReadToken(background)
	}
	return lease, nil
}

// change adds a number to a resource.
func (c *Client) change(s *Step) error {
	w, err := c.writer()
	if err != nil {
		return err
	}
	v, err := c.links[s.Args[0]].Add(background, mustInteger(s.Args[1]), w)
	return c.learns(s.Args[0], v, err)
}
