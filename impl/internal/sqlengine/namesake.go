package sqlengine

import (
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// MergingAdvice points to the manual's steps for two tables of the same name.
const MergingAdvice = `see "Merging two lock tables" in lockstep's docs/production.md`

// refusal explains why a client may not use its table. Its advice never sends a client away from an existing
// table, where other processes may hold locks.
func (s Schema) refusal(p place) error {
	table := unqualified(s.Tables[0])
	nameIt := func(schema string) string {
		if s.forLock {
			return fmt.Sprintf("write table=%s.%s in the URL, or that name in Config.Table", schema, table)
		}
		return fmt.Sprintf("name the table %s.%s", schema, table)
	}
	rival := "SCHEMA"
	if len(p.rivals) == 1 {
		rival = ShowSchema(p.rivals[0])
	}
	err := fmt.Errorf("there is a table %s in another schema (%s), which this client would not share", table, listSchemas(p.rivals))
	if p.hidden != nil {
		err = fmt.Errorf("cannot look for a table %s in other schemas (%w)", table, p.hidden)
	}
	switch {
	case p.HasTable && p.hidden != nil:
		err = fmt.Errorf("%w: %s", err, nameIt(ShowSchema(p.Name)))
	case p.HasTable:
		err = fmt.Errorf("%w: to share one table, %s; to keep this client's, %s", err, MergingAdvice, nameIt(ShowSchema(p.Name)))
	default:
		err = fmt.Errorf("%w: to share it, %s, and GRANT USAGE on that schema if need be; for one of your own, "+
			"take another name, or create it by a migration and name its schema", err, nameIt(rival))
	}
	if s.forLock {
		err = lifecycle.Unless(s.accept, lock.RiskSeveralServers, err)
	}
	return fmt.Errorf("%w: %w", lock.ErrUnsafeServer, err)
}

// maxListed limits the schemas in a message, since a database may have one for each of many tenants.
const maxListed = 5

func listSchemas(schemas []string) string {
	list := strings.Join(slicex.Map(schemas[:min(len(schemas), maxListed)], ShowSchema), ", ")
	if more := len(schemas) - maxListed; more > 0 {
		list += fmt.Sprintf(", and %d more", more)
	}
	return list
}
