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

// This file keeps the credentials of an address out of errors.

const (
	passwordNames = `password|passwd|pass|pwd|secret|token|ssl[-_]?key`
	userNames     = `user|username`

	// minSecret is the length below which an unknown parameter's value is hidden only where it
	// stands alone, so that retries=1 leaves 127.0.0.1 readable.
	minSecret = 4

	// hidden replaces a credential.
	hidden = "…"

	urlForm = "the URL must have the form scheme://user:password@host:port/path?name=value; " +
		"within a part, write @ / ? & # % as %40 %2F %3F %26 %23 %25"
)

var (
	passwordName = regexp.MustCompile(`(?i)(` + passwordNames + `)$`)
	userName     = regexp.MustCompile(`(?i)(` + userNames + `)$`)
	// nestedParam matches a parameter that has become part of another's value.
	nestedParam = regexp.MustCompile(`(?i)(\?` + paramName + `|` + passwordNames + `|` + userNames + `)\s*=`)
	// strayParam matches a parameter before the question mark.
	strayParam = regexp.MustCompile(`[&;,]` + paramName + `=`)
	// strayFlag matches a flag that was copied with the URL from a command line, as in "-a PASSWORD".
	strayFlag = regexp.MustCompile(`\s--?\pL`)
	// gluedSecret matches a secret that has lost the = after its name.
	gluedSecret = regexp.MustCompile(`(?i)(password|secret|token).`)
	plainName   = regexp.MustCompile(`^\s*(` + paramName + `)?\s*$`)
)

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
	for _, user := range users {
		if hide(user, passwords, wholeWord) != user { // hiding the password within it would leave the rest
			passwords = append(passwords, user)
		}
	}
	text = hide(hide(text, passwords, wholeWord), users, wholeName)
	if text == err.Error() {
		return err
	}
	return &rewordedError{text, err}
}

// credentials returns the passwords and the user names of the address. Every parameter
// counts as one unless it is known to be harmless.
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
		case p.harmless():
		case userName.MatchString(p.name), len(p.value) < minSecret && !passwordName.MatchString(p.name):
			users = append(users, p.value)
		default:
			passwords = append(passwords, p.value)
		}
	}
	return passwords, users
}

// afterSecret returns the unknown names and the values that follow a parameter that may be
// secret. An unescaped & in the secret makes them part of it.
func (p *Params) afterSecret() (pieces []string) {
	after := false
	for _, g := range p.given {
		if after {
			pieces = append(pieces, g.value)
			if !p.knows(g.name) {
				pieces = append(pieces, g.name)
			}
		}
		after = after || !g.harmless()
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
	for _, p := range a.Params.given {
		if p.hasValueInName() || !isSecret(p.name) && nestedParam.MatchString(p.value) {
			return true
		}
		if p.name != "options" && strayFlag.MatchString(p.value) { // PostgreSQL's options are flags
			return true
		}
	}
	path := a.Path + a.Name
	if strayParam.MatchString(authority+path) || nestedParam.MatchString(authority) || strayFlag.MatchString(path) {
		return true
	}
	return strings.Contains(strings.Join(a.Hosts, ","), "%40") || strings.Contains(path, "=") && !isFile
}

// hasValueInName reports whether a secret may have run into p's name after a mistyped or missing =.
func (p param) hasValueInName() bool {
	if name, value, _ := strings.Cut(p.name, ":"); (param{name, value}).harmless() {
		return false
	}
	return !plainName.MatchString(p.name) || p.value == "" && gluedSecret.MatchString(p.name)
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
