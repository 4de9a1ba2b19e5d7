// Package phrase has no abbreviations to add to those that stores record with their events.
package phrase

// Short returns nil.
func Short(string, bool) []string { return nil }
