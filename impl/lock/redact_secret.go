package lock

import (
	"cmp"
	"net/url"
	"regexp"
	"slices"
	"strings"
)

const (
	// minPiece is the length from which a piece of a credential is hidden. It is longer than the words
	// of errors, such as "authentication", and shorter than what servers leave of a truncated text.
	minPiece = 16
	// minPassword is the length below which a value counts as a name, so that retries=1 spares 127.0.0.1.
	minPassword = 4
	// nameJoiners keeps hosts and keys readable that contain a user's name, such as app.internal and app:42.
	nameJoiners = ".-:/+"
)

var (
	// verbatim matches text that servers quote unchanged: printable ASCII without quotes and backslashes.
	verbatim = regexp.MustCompile("[^[:^print:]\"'`\\\\]+")
	// endsInEscape matches a text whose last letters belong to an escape, such as \n or \xF0, and not to a word.
	endsInEscape = regexp.MustCompile(`\\([abfnrtv]|[xuU+]?[[:xdigit:]]{2,8})$`)
	// settingName matches the parameters that are not printed, but whose pieces are ordinary names and paths.
	settingName = whole(`(?i:application_?name|client_name|options|passfile|servicefile|ssl[\w-]*(ca|certs?|key|file))`)
	// erased matches the bytes that secret.erase has overwritten.
	erased = regexp.MustCompile(`\x00+`)
)

// secret is a text to hide, in one of the forms in which a driver may quote it.
type secret struct {
	text    string
	piece   int    // the length of the shortest piece to hide, at most that of text
	joiners string // characters that continue a word, besides letters and digits; empty unless text is a name
}

// hideSecrets returns text without the secrets of a well-formed address.
func (a Address) hideSecrets(text string, invalid bool) string {
	secrets, public := a.secrets(invalid)
	// Erasing one secret may end the word that another is part of, so names and short secrets come last.
	slices.SortFunc(secrets, func(a, b secret) int {
		return cmp.Or(cmp.Compare(a.joiners, b.joiners), cmp.Compare(len(b.text), len(a.text)))
	})
	shown := []byte(text)
	for _, s := range secrets {
		s.erase(shown, text, public)
	}
	return erased.ReplaceAllLiteralString(string(shown), hidden)
}

// secrets returns the parts of a that are not harmless, and a text with those that are.
// An invalid URL may be due to an unescaped & in a secret, so all later values count as secrets too.
func (a Address) secrets(invalid bool) (all []secret, public string) {
	addWhole := func(text, joiners string) {
		for _, form := range quotedForms(text) {
			all = append(all, secret{form, len(form), joiners})
		}
	}
	addPieces := func(text, joiners string) {
		forms := quotedForms(text)
		for _, part := range verbatim.FindAllString(text, -1) {
			if len(part) >= minPassword && part != text {
				forms = append(forms, part)
			}
		}
		for _, form := range forms {
			all = append(all, secret{form, min(len(form), minPiece), joiners})
		}
	}
	addPieces(a.User.Username(), nameJoiners)
	if password, _ := a.User.Password(); password != "" {
		addPieces(password, "")
		addWhole(a.User.Username()+":"+password, "")
		addWhole(a.User.String(), "")
	}
	if !a.plainName() {
		name, _ := url.PathUnescape(a.Name)
		addWhole(a.Name, "")
		addWhole(a.Path+name, "")
	}
	public = a.String()
	if a.Params == nil {
		return all, public
	}
	afterSecret := false
	for _, p := range a.Params.given {
		switch {
		case p.value == "true", p.value == "false", p.harmless() && !afterSecret:
			public += " " + p.value
			continue
		case strings.Contains(p.name, "user"), len(p.value) < minPassword:
			addPieces(p.value, nameJoiners)
		case settingName.MatchString(p.name):
			addWhole(p.value, "")
		default:
			addPieces(p.value, "")
		}
		afterSecret = invalid
	}
	return all, public
}

// erase overwrites the pieces of s with zeros in shown, which is a copy of text.
func (s secret) erase(shown []byte, text, public string) {
	pieces := map[string]bool{}
	for i := 0; i+s.piece <= len(s.text); i++ {
		pieces[s.text[i:i+s.piece]] = true
	}
	for start := 0; start+s.piece <= len(text); start++ {
		end := start + s.piece
		if !pieces[text[start:end]] {
			continue
		}
		for end < len(text) && end-start < len(s.text) && pieces[text[end+1-s.piece:end+1]] {
			end++
		}
		if s.isQuoted(shown, start, end, strings.Contains(public, text[start:end])) {
			clear(shown[start:end])
		}
		start = end - s.piece
	}
}

// isQuoted reports whether the match at text[start:end] quotes s, and is not a word that only resembles it.
// isPublic means that the harmless parts of the address contain the match too.
func (s secret) isQuoted(text []byte, start, end int, isPublic bool) bool {
	switch {
	case isPublic && end-start < len(s.text): // the database shop_production, and the user shop_production_rw
		return false
	case !isPublic && s.joiners == "" && s.piece < len(s.text): // a long password
		return true
	}
	return s.standsAlone(text, start, end)
}

// standsAlone reports whether text[start:end] is not part of a longer word.
func (s secret) standsAlone(text []byte, start, end int) bool {
	const (
		wordBytes = "_0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"
		maxEscape = len(`\U0001F600`)
	)
	isOneOf := func(set string, i int) bool { return i >= 0 && i < len(text) && strings.IndexByte(set, text[i]) >= 0 }
	continues := func(i, step int) bool {
		return isOneOf(wordBytes, i) || isOneOf(s.joiners, i) && isOneOf(wordBytes, i+step)
	}
	begins := !continues(start-1, -1) || endsInEscape.Match(text[max(0, start-maxEscape):start])
	return begins && !continues(end, +1)
}
