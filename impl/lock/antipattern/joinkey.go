package antipattern

import "strings"

// JoinKey is WRONG: it joins the parts with colons and does not escape them. The parts 1:2
// and 3 give the same key as 1 and 2:3, so unrelated callers block each other. Instead:
// lock.KeyTemplate, which escapes its values.
func JoinKey(parts ...string) string { return strings.Join(parts, ":") }
