package state

import (
	"crypto/sha1"
	"encoding/base64"
	"slices"
	"strconv"
	"strings"
)

func setAuth(who *session, a Auth) Response {
	switch a.Scheme {
	case "digest":
		if id := digestID(a.Data); !slices.Contains(who.identities, id) {
			who.identities = append(who.identities, id)
		}
	case "ip": // an address does not count for the scheme "auth"
	default:
		return Response{Code: AuthFailed}
	}
	return Response{}
}

// digestID returns the identity for "user:password": the user and a hash of both.
// Without a colon, the whole text is the user.
func digestID(userPassword []byte) string {
	user, _, _ := strings.Cut(string(userPassword), ":")
	sum := sha1.Sum(userPassword)
	return user + ":" + base64.StdEncoding.EncodeToString(sum[:])
}

// resolveACL validates a list, drops repeated entries and replaces the scheme
// "auth" with the client's identities.
func resolveACL(list []ACL, identities []string) ([]ACL, Code) {
	if len(list) == 0 {
		return nil, InvalidACL
	}
	var out []ACL
	for i, a := range list {
		switch {
		case slices.Contains(list[:i], a): // repeated
		case a.Scheme == "auth":
			if len(identities) == 0 {
				return nil, InvalidACL
			}
			for _, id := range identities {
				out = append(out, ACL{Perms: a.Perms, Scheme: "digest", ID: id})
			}
		case validID(a):
			out = append(out, a)
		default:
			return nil, InvalidACL
		}
	}
	return out, OK
}

func validID(a ACL) bool {
	switch a.Scheme {
	case "world":
		return a.ID == "anyone"
	case "digest":
		return strings.Count(strings.TrimRight(a.ID, ":"), ":") == 1
	case "ip":
		return validNetwork(a.ID)
	}
	return false
}

// validNetwork accepts an IPv4 address with an optional prefix length. Unlike
// net/netip, ZooKeeper 3.8 allows signs and leading zeros and refuses IPv6.
func validNetwork(id string) bool {
	addr, bits, hasBits := strings.Cut(id, "/")
	octets := strings.Split(addr, ".")
	invalid := func(octet string) bool { return !numberUpTo(octet, 255) }
	return len(octets) == 4 && !slices.ContainsFunc(octets, invalid) && (!hasBits || numberUpTo(bits, 32))
}

func numberUpTo(text string, limit int) bool {
	n, err := strconv.Atoi(text)
	return err == nil && n >= 0 && n <= limit
}
