// Package locks has the generated twin of each file of impl/plain, and of each variant. Each top-level name
// begins with the folder of its file, as in Redis2Lock, and a line directive gives its position in that file.
package locks
