package state

import (
	"cmp"
	"slices"
	"strings"
)

// split cuts an absolute path into its parent and its last element.
func split(path string) (parent, name string, ok bool) {
	i := strings.LastIndexByte(path, '/')
	if i < 0 || strings.IndexByte(path, 0) >= 0 {
		return "", "", false
	}
	return cmp.Or(path[:i], "/"), path[i+1:], true
}

// validPath applies the server's rules for the name of a node: absolute, no
// empty, "." or ".." element, no slash at the end, no control or private-use
// character. The server looks at UTF-16 units, so characters beyond the basic
// plane are refused as well.
func validPath(path string) bool {
	if path == "/" {
		return true
	}
	if !strings.HasPrefix(path, "/") {
		return false
	}
	for element := range strings.SplitSeq(path[1:], "/") {
		if element == "" || element == "." || element == ".." {
			return false
		}
	}
	return strings.IndexFunc(path, forbidden) < 0
}

func forbidden(r rune) bool {
	return r <= 0x1f || r >= 0x7f && r <= 0x9f || r >= 0xd800 && r <= 0xf8ff || r >= 0xfff0
}

// builtIn reports whether path is one of the nodes that cannot be deleted.
func builtIn(path string) bool { return path == "/" || slices.Contains(systemNodes, path) }

// systemNodes exist below the root from the start, parents first.
var systemNodes = []string{"/zookeeper", "/zookeeper/config", "/zookeeper/quota"}
