// Package sqlite is for tests and examples: it opens an SQLite database inside the process, without
// cgo. By default the database is in memory, and its clock can be replaced.
package sqlite
