// Package variants has a generated copy of each variant of impl/plain, so that tests can run it as ordinary Go.
// Each top-level name begins with its variant's name, as in Redis2Lock; the rest of the code is unchanged.
package variants
