package lock

import (
	"regexp"
	"slices"
	"strings"
)

// Redact returns s in a form that is safe to print. If s contains a URL or a connection
// string, well-formed or not, it is returned unchanged only if all parts of that are known
// to be harmless: scheme, hosts, path, and parameters such as ttl. Otherwise the result
// contains at most the scheme, hosts and path. Any other text is returned unchanged.
func Redact(s string) string {
	if !hasLogin(s) && harmlessURLs(s) && harmlessSettings(s) {
		return s
	}
	a, err := ParseAddress(s)
	if err == nil && (a.unprintable || harmlessBase.MatchString(a.String())) {
		return a.String()
	}
	return hidden
}

// These expressions find addresses in a text. They go by form, whatever a secret is called.
const paramName = `[\pL\d_.%\[\]-]+`

var (
	// loginForm matches user:password@host. The password may contain anything.
	loginForm = regexp.MustCompile(`(?s)` +
		`//.*(@|%40)|[/\\][^/\\=]*:.*@` + // in a URL, also with a typo in its ://
		`|^\S*:.*@|:\S*@` + // in the first word, or within a later one
		`|\S@[\w.-]+:\d{4,5}\b|(?i:%3A%2F%2F).*%40` + // before a host and its port, or in an escaped URL
		`|(@|:[^/\s]+)(tcp[46]?|unix)\(`) // as go-sql-driver/mysql writes it
	// noLogin matches the colons of C:\dir@2 and of a lock's key, as in key=user:1@eu.
	noLogin = regexp.MustCompile(`(^|[\s="'])[A-Za-z]:(\\|/\b)|^key=[\w:{}.-]+@[\w.-]+$`)
	// urlWord matches a word with ://, with //host:, with a query, or with host:port,name=value.
	urlWord = regexp.MustCompile(`://|//[^/]*:|[?&]` + paramName + `=|(^[^=]*:\d+|:\d{4,5})[;,]` + paramName + `=`)
	// settingsForm matches a connection string such as host=db port=1 or Server=db;Uid=me.
	settingsForm = regexp.MustCompile(`(?is)` +
		`(^|[\s;="'])(accountname|host|hostaddr|dbname|server|data source|database|endpoint|user id|uid)\s*=` +
		`|://\S*\s+\pL[\w.-]*=` + // a URL with a space before a parameter
		`|(password|passwd|pwd)\s*=|:.*[;,]\w*(` + passwordNames + `|` + userNames + `)=`)
	settingName = regexp.MustCompile(`([^\s;,?&="']*)\s*=`)
)

// These expressions and harmlessNames list all that may be printed of an address.
const (
	hostForm  = `(\[[\w:.%]+\]|[\pL\d_.${}-]+)(:(\d{1,5}|\$\{?[A-Z_]*PORT\}?))?`
	hostsForm = `(` + hostForm + `(,` + hostForm + `)*|tcp\(` + hostForm + `\))`
	pathForm  = `[\pL\d_./\\~%+${}-]*`
)

var (
	// harmlessBase matches a URL up to its question mark.
	harmlessBase = regexp.MustCompile(`^(` +
		`(jdbc:)?[\w+.-]+://` + hostsForm + `?(/` + pathForm + `)?` +
		`|(sqlite|file|embedded):(///)?([A-Za-z]:|:memory:)?(` + pathForm + `|/(` + pathForm + `@)+` + pathForm + `)` +
		`)$`)
	harmlessValue = regexp.MustCompile(`^[\pL\d_.,:/\\{}~ -]*$`)
	// label matches the text that may precede a URL within its word, as in --store="redis://db".
	label = regexp.MustCompile(`^([\w.-]+=)?["'(<]?`)
)

// harmlessNames are the parameters, in lower case, whose values are never credentials.
var harmlessNames = strings.Fields(`
	check dial fencing kind lockdelay minttl notify poll pool prefix raw renew replica session slice timeout ttl wait
	currentschema database db dbname host hostaddr port schema search_path server service socket table unix_socket
	application_name applicationname charset client_name collation connect_timeout dc loc protocol timezone
	channel_binding default_query_exec_mode gssencmode require_auth target_session_attrs
	skip_verify ssl ssl-mode ssl_cert_reqs ssl_mode sslmode sslnegotiation tls usessl
	ssl-ca ssl-cert ssl_ca ssl_ca_certs ssl_cert ssl_certfile sslcert sslrootcert`)

func harmlessName(name string) bool { return slices.Contains(harmlessNames, strings.ToLower(name)) }

// harmless reports whether p is a listed parameter with a plain value, or a switch.
func (p param) harmless() bool {
	if p.value == "true" || p.value == "false" {
		return !isSecret(p.name)
	}
	return harmlessName(p.name) && harmlessValue.MatchString(p.value)
}

func hasLogin(s string) bool { return loginForm.MatchString(noLogin.ReplaceAllString(s, "$1/")) }

// harmlessURLs reports whether every URL in s consists of harmless parts.
func harmlessURLs(s string) bool {
	for word := range strings.FieldsSeq(s) {
		if !urlWord.MatchString(word) {
			continue
		}
		word = strings.TrimRight(label.ReplaceAllString(word, ""), `"'>.,;`)
		if !strings.Contains(word, "(") {
			word = strings.TrimSuffix(word, ")")
		}
		base, query, _ := strings.Cut(word, "?")
		params, ok := parseParams(query)
		if !ok || !harmlessBase.MatchString(base) {
			return false
		}
		for _, p := range params.given {
			if !p.harmless() {
				return false
			}
		}
	}
	return true
}

// harmlessSettings reports whether s is no connection string, or one with only harmless names.
func harmlessSettings(s string) bool {
	if !settingsForm.MatchString(s) {
		return true
	}
	for _, match := range settingName.FindAllStringSubmatch(s, -1) {
		if !harmlessName(match[1]) {
			return false
		}
	}
	return true
}
