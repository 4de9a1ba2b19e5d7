package testbed

import (
	"context"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/impl/fencing"
	fencinganti "github.com/lockstep-sim/lockstep/impl/fencing/antipattern"
	"github.com/lockstep-sim/lockstep/sim/store/resource"
)

// register is a client's handle on a resource. The writer is the client's lease, or
// nil.
type register interface {
	Read(ctx context.Context, w resource.Writer) (int64, error)
	Write(ctx context.Context, u resource.Update, w resource.Writer) error
	Add(ctx context.Context, delta int64, w resource.Writer) (int64, error)
}

// grantOf returns the owner id of a writer, or "" if it has no lease.
func grantOf(w resource.Writer) string {
	if w == nil {
		return ""
	}
	return w.Owner()
}

// resourceStore is a store that can keep the resources among its own data.
type resourceStore interface {
	register(c *Client, name string) (register, error)
}

// registers builds the resources that are separate services, by the value of the
// parameter resource.
var registers = map[string]func(initial map[string]int64) resource.Registers{
	"plain":            unfenced,
	"fenced":           resource.NewFenced,
	"fenced-by-grant":  resource.NewFencedByGrant,
	"fenced-by-mark":   separate(fencing.NewByMark),
	"check-then-write": separate(fencinganti.NewCheckThenWrite),
	// The storage of a log checks no tokens; its writers do.
	"log": unfenced, "log-overwriting": unfenced, "log-retrying": unfenced,
}

var unfenced = separate(fencinganti.NewUnfenced)

// separate adapts a resource's constructor for the table registers.
func separate[R resource.Registers](build func(map[string]int64) R) func(map[string]int64) resource.Registers {
	return func(initial map[string]int64) resource.Registers { return build(initial) }
}

// OwnResources reports whether the resources are separate services rather than data in
// the store.
func (s Setup) OwnResources() bool { return registers[s.Params["resource"]] != nil }

// StoreOf returns the lane that shows the value of a resource.
func (x *Testbed) StoreOf(resource string) string {
	if x.OwnResources() {
		return resource
	}
	return x.dataModel.store
}

// Hides reports whether the row of a lock table is shown in the place of a resource of the same name.
func (x *Testbed) Hides(resource string) bool {
	return !x.OwnResources() && !x.dataApart() && inTables.has(x.model.id) && slices.Contains(x.Locks, resource)
}

// ComparesTokens reports whether the resources rely on fencing tokens to refuse a stale write.
func (s Setup) ComparesTokens() bool {
	switch s.Params["resource"] {
	case "fenced", "fenced-by-grant", "check-then-write", "log", "row-fenced", "row-check-token":
		return true
	}
	return false
}

func (x *Testbed) addResources() {
	if !x.OwnResources() {
		return
	}
	for _, r := range x.Resources {
		regs := registers[x.cfg.resource](map[string]int64{r.Name: r.Initial})
		res := resource.New(r.Name, regs, x.net, x.rec)
		x.resources[r.Name] = res
		x.rec.Add(res.State())
	}
}

// connect gives the client a handle on each resource.
func (c *Client) connect() error {
	for _, r := range c.x.Resources {
		name := r.Name
		if c.x.OwnResources() {
			c.resources[name] = c.service(name, r.Initial)
			continue
		}
		keeper, ok := c.x.data.(resourceStore)
		if !ok {
			return c.x.keepsNoResources()
		}
		var err error
		if c.resources[name], err = keeper.register(c, name); err != nil {
			return err
		}
	}
	return nil
}

func (x *Testbed) keepsNoResources() error {
	way := "it needs the lock and the data in one store"
	if backends, ok := resourceBackends[x.cfg.resource]; ok {
		way = x.storeHint(backends)
	}
	return fmt.Errorf("resource=%s: the store %s keeps no resources; %s", x.cfg.resource, x.Store, way)
}
