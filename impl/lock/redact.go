package lock

import (
	"cmp"
	"errors"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// This file keeps credentials out of messages: the user and password of a URL, and
// the values of parameters with names such as password, token or user.

const (
	passwordNames = `password|passwd|pass|pwd|secret|token|ssl[-_]?key`
	userNames     = `user|username`

	// hidden replaces a credential.
	hidden = "…"

	urlForm = "the URL must have the form scheme://user:password@host:port/path?name=value; " +
		"within a part, write @ / ? & # % as %40 %2F %3F %26 %23 %25"
)

var (
	passwordName = regexp.MustCompile(`(?i)(` + passwordNames + `)$`)
	userName     = regexp.MustCompile(`(?i)(` + userNames + `)$`)
	// assignment matches a secret parameter within another part of a URL.
	assignment = regexp.MustCompile(`(?i)(` + passwordNames + `|` + userNames + `)\s*=`)
	// credentials matches them in any text, in these forms:
	credentials = regexp.MustCompile(`(?is)` +
		`://.*(@|%40)` + // a URL with a user
		`|^([^/\\:\s=]{2,}:|[^/\\:\s=]?:[^/\\]).*@` + // user:password@host, but not C:\dir@2
		`|[/\\][^/\\=]*:.*@|//.*@` + // a URL with a typo in its ://
		`|(password|passwd|pwd)\s*=` + // host=db password=x
		`|:.*[?&;,]\w*(` + passwordNames + `|` + userNames + `)=`)
	// strayPassword matches //user:password in a URL that has lost its @. It also matches some
	// well-formed hosts, so it counts only for a URL that does not parse.
	strayPassword = regexp.MustCompile(`//[^/]*:`)
)

// Redact returns s in a form that is safe to print. If s is a URL or a connection
// string with credentials, well-formed or not, the result contains at most its
// scheme, hosts and path. Any other text is returned unchanged.
func Redact(s string) string {
	a, err := ParseAddress(s)
	switch secret := credentials.MatchString(s); {
	case secret && err == nil:
		return a.String()
	case secret, err != nil && strayPassword.MatchString(s):
		return hidden
	}
	return s
}

// Redact returns an error that wraps err and whose text contains none of the
// address's credentials. It returns err itself if there is nothing to hide. [Open]
// redacts its errors; a driver calls Redact for the later errors of its client.
//
// If a password may have run over into other parts of the URL, the whole text is
// replaced by advice on escaping.
func (a Address) Redact(err error) error {
	if err == nil {
		return nil
	}
	if a.unprintable {
		return &rewordedError{"the cause is hidden because it may quote a password: " + urlForm, err}
	}
	text := err.Error()
	passwords, users := a.credentials()
	if a.Params != nil && errors.Is(err, ErrInvalid) {
		passwords = append(passwords, a.Params.afterSecret()...)
	}
	text = hide(hide(text, passwords, wholeWord), users, wholeName)
	if text == err.Error() {
		return err
	}
	return &rewordedError{text, err}
}

// credentials returns the passwords and the user names of the address.
func (a Address) credentials() (passwords, users []string) {
	if a.User != nil {
		users = append(users, a.User.Username())
		if password, _ := a.User.Password(); password != "" {
			passwords = append(passwords, password, a.User.Username()+":"+password, a.User.String())
		}
	}
	if a.Params == nil {
		return passwords, users
	}
	for _, p := range a.Params.given {
		switch {
		case passwordName.MatchString(p.name):
			passwords = append(passwords, p.value)
		case userName.MatchString(p.name):
			users = append(users, p.value)
		}
	}
	return passwords, users
}

// afterSecret returns the unknown names and the values that follow a secret
// parameter. An unescaped & in the secret makes them part of it.
func (p *Params) afterSecret() (pieces []string) {
	after := false
	for _, g := range p.given {
		if after {
			pieces = append(pieces, g.value)
			if !p.knows(g.name) {
				pieces = append(pieces, g.name)
			}
		}
		after = after || isSecret(g.name)
	}
	return pieces
}

func isSecret(name string) bool { return passwordName.MatchString(name) || userName.MatchString(name) }

// misplaced reports whether credentials may have ended up in the hosts, path or
// parameters of a, which was parsed from rest. An unescaped / or ? in a password
// does that: redis://me:12/ab@db has the host me and the port 12. Such a URL may also
// be intended, so it is opened, but no message shows any part of it.
func (a Address) misplaced(rest string) bool {
	authority, tail := "", rest
	if after, ok := strings.CutPrefix(rest, "//"); ok {
		authority, tail = cutAuthority(after)
	}
	isFile := a.Scheme == "sqlite" && authority == ""
	if strings.Contains(tail, "@") && !isFile {
		return true
	}
	hosts := strings.Join(a.Hosts, ",")
	return strings.Contains(hosts, "%40") || assignment.MatchString(authority+a.Path+a.Name) && !isFile ||
		slices.ContainsFunc(a.Params.given, func(p param) bool { return !isSecret(p.name) && assignment.MatchString(p.value) })
}

// hide replaces the secrets in text, also in their quoted and escaped forms, wherever
// standsAlone accepts the text before and after them.
func hide(text string, secrets []string, standsAlone func(before, after string) bool) string {
	var forms []string
	for _, s := range secrets {
		if quoted := strconv.Quote(s); s != "" {
			forms = append(forms, s, quoted[1:len(quoted)-1], url.QueryEscape(s), url.User(s).String())
		}
	}
	slices.SortFunc(forms, func(a, b string) int { return cmp.Compare(len(b), len(a)) }) // one may contain another
	for _, form := range forms {
		for from := 0; ; {
			i := strings.Index(text[from:], form)
			if i < 0 {
				break
			}
			before, after := text[:from+i], text[from+i+len(form):]
			from += i + 1
			if standsAlone(before, after) {
				text, from = before+hidden+after, len(before)+len(hidden)
			}
		}
	}
	return text
}

// wholeWord keeps a short password from hiding parts of words.
func wholeWord(before, after string) bool {
	last, _ := utf8.DecodeLastRuneInString(before)
	next, _ := utf8.DecodeRuneInString(after)
	return !inWord(last) && !inWord(next)
}

// wholeName also spares hosts and keys that contain a user's name, such as app.internal and app:42.
func wholeName(before, after string) bool {
	const joiners = ".-:/+"
	if before != "" && strings.Contains(joiners, before[len(before)-1:]) {
		before = before[:len(before)-1]
	}
	if after != "" && strings.Contains(joiners, after[:1]) {
		after = after[1:]
	}
	return wholeWord(before, after)
}

func inWord(r rune) bool {
	return r < utf8.RuneSelf && (r == '_' || unicode.IsLetter(r) || unicode.IsDigit(r))
}

// rewordedError is an error with another text.
type rewordedError struct {
	text  string
	cause error
}

func (e *rewordedError) Error() string { return e.text }

func (e *rewordedError) Unwrap() error { return e.cause }
