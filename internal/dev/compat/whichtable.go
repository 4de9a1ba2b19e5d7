package compat

import "strings"

// A TableCase is one way to open a lock table on PostgreSQL, as the user app. The database has the schemas
// public, shop and locks, and the users app and job each have a schema of their name.
type TableCase struct {
	RolePath string   // the search_path of the role
	Params   string   // to append to the URL
	Existing []string // the schemas that have a lock table before the Open
	Want     string   // the schema in which the client locks, or "refused"
}

var (
	// RolePaths lists the values of [TableCase.RolePath].
	RolePaths      = []string{`"$user", public`, "shop, public", "shop"}
	existingTables = []string{"", "public", "shop", "locks", "job", "shop public", "shop locks"}
)

// Results that several rows of whichTable share.
const (
	namesLocks    = "locks   refused refused locks   refused refused locks"
	alwaysLocks   = "locks   locks   locks   locks   locks   locks   locks"
	alwaysShop    = "shop    shop    shop    shop    shop    shop    shop"
	alwaysRefused = "refused refused refused refused refused refused refused"
)

// whichTable gives the result for each of existingTables, without and with accept=several-servers.
// A row without a role's path holds for all of RolePaths.
var whichTable = []struct{ rolePath, params, want, accepting string }{
	{
		`"$user", public`, "",
		"app     public  refused refused refused refused refused",
		"app     public  app     app     app     public  app",
	},
	{
		"shop, public", "",
		"shop    public  shop    refused refused refused refused",
		"shop    public  shop    shop    shop    shop    shop",
	},
	{
		"", "&options=--search_path%3Dshop,public",
		"shop    public  shop    refused refused refused refused",
		"shop    public  shop    shop    shop    shop    shop",
	},
	{
		"", "&search_path=%22$user%22",
		"app     refused refused refused refused refused refused",
		"app     app     app     app     app     app     app",
	},
	{"shop", "", "shop refused shop refused refused refused refused", alwaysShop},
	{"", "&search_path=shop", "shop refused shop refused refused shop shop", alwaysShop},
	{"", "&schema=locks", namesLocks, alwaysLocks},
	{"", "&schema=locks&search_path=locks", namesLocks, alwaysLocks},
	{"", "&schema=locks&options=--search_path%3Dshop", namesLocks, alwaysLocks},
	{"", "&table=locks.lockstep_locks&schema=shop", namesLocks, alwaysLocks},
	{"", "&schema=locks&search_path=locks,public", namesLocks, "locks refused locks locks locks refused locks"},
	{"", "&schema=locks&search_path=shop", alwaysRefused, alwaysRefused},
	{"", "&schema=locks&currentSchema=shop", alwaysRefused, alwaysRefused},
}

// TableCases returns the cases for one of [RolePaths]. The driver's tests check their results, and
// package mixed runs the last release beside the current one on each.
func TableCases(rolePath string) (all []TableCase) {
	for _, row := range whichTable {
		if row.rolePath != "" && row.rolePath != rolePath {
			continue
		}
		for i, existing := range existingTables {
			schemas := strings.Fields(existing)
			all = append(all,
				TableCase{rolePath, row.params, schemas, strings.Fields(row.want)[i]},
				TableCase{rolePath, row.params + "&accept=several-servers", schemas, strings.Fields(row.accepting)[i]})
		}
	}
	return all
}
