package lock

import (
	"cmp"
	"errors"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
)

// ambiguousURL follows the errors of Open for an address that is not well-formed.
const ambiguousURL = "the URL is hidden because any part may be a password: look for a stray space, quote or ? " +
	"in it, and for punctuation in its path or in a parameter's value; " + urlForm

// Redact returns an error that wraps err and whose text contains none of the
// address's credentials. It returns err itself if there is nothing to hide. [Open]
// redacts its errors; a driver calls Redact for the later errors of its client.
//
// If the address is not well-formed, a password may have run over into any part of it.
// Redact then hides every word that quotes the address, and keeps the rest of the text.
func (a Address) Redact(err error) error {
	if err == nil {
		return nil
	}
	text := err.Error()
	if a.unprintable {
		text = a.hideAllParts(text)
	} else {
		text = a.hideSecrets(text, errors.Is(err, ErrInvalid))
	}
	if text == err.Error() {
		return err
	}
	return &rewordedError{text, err}
}

// hideSecrets returns text without the secrets of a well-formed address.
func (a Address) hideSecrets(text string, invalid bool) string {
	secrets := a.secrets(invalid)
	// One secret may contain another.
	slices.SortFunc(secrets, func(a, b secret) int { return cmp.Compare(len(b.text), len(a.text)) })
	for _, s := range secrets {
		text = s.hide(text)
	}
	return text
}

var (
	// piece matches letters and digits. A long run gives several pieces, since servers truncate names.
	piece = regexp.MustCompile(`[\pL\d]{1,8}`)
	// shortPiece matches a piece that many harmless words contain.
	shortPiece = whole(`\w{1,2}`)
)

// hideAllParts hides every word of text, from space to space, that contains a piece of the address.
// A driver may have split a part, changed its case, or joined it to a key.
func (a Address) hideAllParts(text string) string {
	var patterns []string
	for _, part := range a.parts() {
		for _, form := range quotedForms(part) {
			for _, p := range append(piece.FindAllString(form, -1), form) {
				pattern := regexp.QuoteMeta(p)
				if shortPiece.MatchString(p) {
					pattern = `(\b|_)` + pattern + `(\b|_)`
				}
				patterns = append(patterns, pattern)
			}
		}
	}
	words, err := regexp.Compile(`(?i)\S*(` + strings.Join(slicex.Unique(patterns), "|") + `)\S*`)
	if err != nil { // a part is not UTF-8
		return "the cause is hidden because it may quote a password"
	}
	words.Longest()
	return words.ReplaceAllLiteralString(text, hidden)
}

// parts returns all that follows the scheme, except for the names of the driver's parameters.
func (a Address) parts() []string {
	password, _ := a.User.Password()
	name, _ := url.PathUnescape(a.Name)
	parts := append([]string{a.User.Username(), password, strings.TrimPrefix(a.Path, "/"), a.Name, name}, a.Hosts...)
	for _, p := range a.Params.given {
		parts = append(parts, p.value)
		if !a.Params.knows(p.name) {
			parts = append(parts, p.name)
		}
	}
	return parts
}

// quotedForms returns the forms in which a driver may quote text. An empty text has none.
func quotedForms(text string) []string {
	if text == "" {
		return nil
	}
	quoted := strconv.Quote(text)
	return []string{text, quoted[1 : len(quoted)-1], url.QueryEscape(text), url.User(text).String()}
}

// secret is a text to hide wherever it is not part of a longer word.
type secret struct {
	text    string
	joiners string // characters that also continue a word
}

const (
	// nameJoiners keeps hosts and keys readable that contain a user's name, such as app.internal and app:42.
	nameJoiners = ".-:/+"
	// minPassword is the length below which a value counts as a name, so that retries=1 spares 127.0.0.1.
	minPassword = 4
)

// secrets returns the parts of a that are not harmless, in every form in which a driver may quote them.
// An invalid URL may be due to an unescaped & in a secret, so all later values count as secrets too.
func (a Address) secrets(invalid bool) (all []secret) {
	add := func(text, joiners string) {
		for _, form := range quotedForms(text) {
			all = append(all, secret{form, joiners})
		}
	}
	add(a.User.Username(), nameJoiners)
	if password, _ := a.User.Password(); password != "" {
		add(password, "")
		add(a.User.Username()+":"+password, "")
		add(a.User.String(), "")
	}
	if !a.plainName() {
		name, _ := url.PathUnescape(a.Name)
		add(a.Name, "")
		add(a.Path+name, "")
	}
	if a.Params == nil {
		return all
	}
	afterSecret := false
	for _, p := range a.Params.given {
		switch {
		case p.value == "true", p.value == "false", p.harmless() && !afterSecret:
			continue
		case strings.Contains(p.name, "user"), len(p.value) < minPassword:
			add(p.value, nameJoiners)
		default:
			add(p.value, "")
		}
		afterSecret = invalid
	}
	return all
}

func (s secret) hide(text string) string {
	for from := 0; ; {
		i := strings.Index(text[from:], s.text)
		if i < 0 {
			return text
		}
		start, end := from+i, from+i+len(s.text)
		from = start + 1
		if !s.continues(text, start-1, -1) && !s.continues(text, end, +1) {
			text, from = text[:start]+hidden+text[end:], start+len(hidden)
		}
	}
}

// continues reports whether a word goes on at text[i], in the direction of step.
func (s secret) continues(text string, i, step int) bool {
	const wordBytes = "_0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
	isOneOf := func(set string, i int) bool { return i >= 0 && i < len(text) && strings.IndexByte(set, text[i]) >= 0 }
	return isOneOf(wordBytes, i) || isOneOf(s.joiners, i) && isOneOf(wordBytes, i+step)
}

// rewordedError is an error with another text.
type rewordedError struct {
	text  string
	cause error
}

func (e *rewordedError) Error() string { return e.text }

func (e *rewordedError) Unwrap() error { return e.cause }
