// Package lessonid reads the IDs of the embedded lessons, such as redis/02-del-mis-delete.
package lessonid

import "strings"

// Short returns an ID up to the lesson's number, such as redis/02.
func Short(id string) string {
	short, _, _ := strings.Cut(id, "-")
	return short
}
