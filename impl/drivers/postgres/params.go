package postgres

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net"
	"os"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sqlurl"
	"github.com/lockstep-sim/lockstep/impl/internal/urlopt"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

const defaultPort = "5432"

// passed are the parameters that go to pgx as they are. pgx would send any unknown
// name to the server, so a list is needed to catch typos.
var passed = []string{
	"application_name", "channel_binding", "connect_timeout", "dbname", "default_query_exec_mode", "description_cache_capacity",
	"host", "krbspn", "krbsrvname", "max_protocol_version", "min_protocol_version", "options", "passfile", "port", "require_auth",
	"search_path", "service", "servicefile", "sslcertmode", "sslmode", "sslnegotiation", "sslpassword", "sslsni",
	"statement_cache_capacity",
}

// ignored are parameters for an application's own queries and pool. The lock has its
// own time limits.
var ignored = []string{
	// libpq
	"client_encoding", "fallback_application_name", "keepalives", "keepalives_count", "keepalives_idle", "keepalives_interval",
	"load_balance_hosts", "sslcompression", "tcp_user_timeout",
	// server settings
	"DateStyle", "datestyle", "idle_in_transaction_session_timeout", "lock_timeout", "statement_timeout", "TimeZone", "timezone",
	// pgxpool, lib/pq and Prisma
	"pool_health_check_period", "pool_max_conn_idle_time", "pool_max_conn_lifetime", "pool_max_conn_lifetime_jitter",
	"pool_max_conns", "pool_min_conns", "pool_min_idle_conns", "pool_ping_timeout",
	"binary_parameters", "connection_limit", "pgbouncer", "pool_timeout",
}

// configs returns the settings for each host of a. It reports bad parameters, so the
// caller reads its own first.
func configs(a lock.Address) ([]*pgx.ConnConfig, error) {
	settings, err := readSettings(a)
	if err != nil {
		return nil, err
	}
	all, err := parseHosts(a, settings)
	if err != nil {
		return nil, err
	}
	needsTLS := a.Params.Bool("ssl", false) || settings["sslrootcert"]+settings["sslcert"]+settings["sslkey"] != ""
	for _, cfg := range all {
		if needsTLS && allowsPlainText(cfg) {
			return nil, errPlainText
		}
		if hasSecret(cfg.RuntimeParams["options"]) {
			return nil, errSecretInOptions
		}
	}
	return all, nil
}

// parseHosts returns pgx's form of the settings for each host of a.
func parseHosts(a lock.Address, settings map[string]string) ([]*pgx.ConnConfig, error) {
	if settings["host"] != "" || settings["service"] != "" && len(a.Hosts) == 0 { // as in libpq, host= wins
		if len(a.Hosts) == 1 && settings["port"] == "" {
			_, settings["port"], _ = net.SplitHostPort(a.Hosts[0]) // empty without a port
		}
		cfg, err := parse(settings)
		return []*pgx.ConnConfig{cfg}, err
	}
	hosts, err := a.HostPorts(cmp.Or(settings["port"], defaultPort))
	if err != nil {
		return nil, err
	}
	all := make([]*pgx.ConnConfig, len(hosts))
	for i, host := range hosts {
		settings["host"], settings["port"], _ = net.SplitHostPort(host) // lock.ParseAddress has checked it
		if all[i], err = parse(settings); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// readSettings returns libpq's keywords, except for the hosts before the path.
func readSettings(a lock.Address) (map[string]string, error) {
	p := a.Params
	p.Ignore(ignored...)
	sqlurl.SchemaName(p) // a session lock has no schema, but accepts the name of one
	p.Alias("search_path", "currentSchema")
	p.Alias("application_name", "ApplicationName")
	files := urlopt.TLSFiles(p)
	user, password, errLogin := urlopt.Login(a)
	s := map[string]string{"user": user, "password": password, "sslrootcert": files.CA, "sslcert": files.Cert, "sslkey": files.Key}
	for _, name := range passed {
		s[name] = p.String(name, "")
	}
	s["dbname"] = cmp.Or(s["dbname"], strings.TrimLeft(a.Path, "/"))
	// JDBC's ssl=true means verify-full, and so does a certificate file in the other schemes.
	ssl := p.Bool("ssl", false)
	if ssl || files.Given() && s["service"]+os.Getenv("PGSSLMODE") == "" {
		s["sslmode"] = cmp.Or(s["sslmode"], "verify-full")
	}
	target, gss := p.String("target_session_attrs", "any"), p.String("gssencmode", "disable")
	switch err := cmp.Or(p.Err(), errLogin); {
	case err != nil:
		return nil, err
	case !slices.Contains([]string{"any", "read-write", "primary"}, target):
		return nil, fmt.Errorf("%w: target_session_attrs=%s, but a lock needs the primary", lock.ErrInvalid, target)
	case gss != "disable" && gss != "prefer":
		return nil, fmt.Errorf("%w: gssencmode=%s, but pgx has no GSSAPI encryption", lock.ErrInvalid, gss)
	}
	return s, nil
}

var escape = strings.NewReplacer(`\`, `\\`, `'`, `\'`)

// parse lets pgx read the settings, and fill in the empty ones from the environment.
func parse(settings map[string]string) (*pgx.ConnConfig, error) {
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(settings)) {
		if settings[name] != "" {
			fmt.Fprintf(&text, "%s='%s' ", name, escape.Replace(settings[name]))
		}
	}
	cfg, err := pgx.ParseConfig(text.String())
	if e, ok := errors.AsType[*pgconn.ParseConfigError](err); ok {
		e.ConnString = "the parameters" // its text would quote the credentials
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", lock.ErrInvalid, err)
	}
	return cfg, nil
}
