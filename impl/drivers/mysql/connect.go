package mysql

import (
	"cmp"
	"database/sql"
	"fmt"
	"strings"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sqlurl"
	"github.com/lockstep-sim/lockstep/impl/internal/urlopt"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

const defaultPort = "3306"

// ignored are parameters for an application's own queries and pool. The lock has its
// own time limits, and its keys must not depend on a client's character set.
var ignored = []string{
	// go-sql-driver/mysql
	"allowAllFiles", "autocommit", "charset", "checkConnLiveness", "clientFoundRows", "collation",
	"columnsWithAlias", "compress", "connectionAttributes", "interpolateParams", "loc", "maxAllowedPacket", "multiStatements",
	"parseTime", "readTimeout", "rejectReadOnly", "sql_mode", "time_zone", "timeTruncate", "tinyInt1IsBool",
	"transaction_isolation", "writeTimeout",
	// Connector/J
	"allowMultiQueries", "allowPublicKeyRetrieval", "autoReconnect", "characterEncoding", "connectTimeout",
	"rewriteBatchedStatements", "serverTimezone", "socketTimeout", "useUnicode", "zeroDateTimeBehavior",
	// others
	"connect_timeout", "connection_limit", "encoding", "pool_timeout", "reconnect", "timezone",
}

// connect returns a pool of up to limit connections to the server of a. It sends
// nothing. It reports bad parameters, so the caller reads its own first.
func connect(a lock.Address, limit int) (*sql.DB, error) {
	p := a.Params
	p.Ignore(ignored...)
	cfg := mysql.NewConfig()
	cfg.InterpolateParams = true // one request for a statement instead of three
	// With other defaults on the server, a grant would stay uncommitted.
	cfg.Params = map[string]string{"autocommit": "1", "completion_type": "0"}
	cfg.AllowCleartextPasswords = p.Bool("allowCleartextPasswords", false)
	cfg.AllowNativePasswords = p.Bool("allowNativePasswords", true)
	cfg.DBName = strings.TrimPrefix(a.Path, "/")

	var errHost, errLogin error
	p.Alias("socket", "unix_socket")
	cfg.Net, cfg.Addr = "unix", p.String("socket", "")
	if cfg.Addr == "" {
		cfg.Net = "tcp"
		cfg.Addr, errHost = a.HostPort(defaultPort)
	}
	cfg.User, cfg.Passwd, errLogin = urlopt.Login(a)
	errTLS := setTLS(cfg, p)
	if err := cmp.Or(errHost, p.Err(), errLogin, errTLS); err != nil {
		return nil, err
	}
	connector, err := mysql.NewConnector(cfg)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", lock.ErrInvalid, err)
	}
	return sqlurl.Pool(connector, a, limit), nil
}

// modes translates the values of MySQL's option --ssl-mode into the driver's.
var modes = map[string]string{
	"disabled": "false", "false": "false", "preferred": "preferred", "required": "skip-verify",
	"verify_ca": "verify_ca", "verify_identity": "true", "true": "true",
}

// setTLS reads tls and the certificate files into cfg.
func setTLS(cfg *mysql.Config, p *lock.Params) (err error) {
	p.Alias("tls", "ssl", "ssl-mode", "ssl_mode", "sslmode", "sslMode", "useSSL")
	files, given := urlopt.TLSFiles(p), p.String("tls", "preferred")
	mode := given
	if _, unknown := mysql.NewConnector(&mysql.Config{TLSConfig: given}); unknown != nil { // names of mysql.RegisterTLSConfig win
		mode = cmp.Or(modes[strings.ToLower(given)], given)
	}
	if !files.Given() && mode != "verify_ca" {
		cfg.TLSConfig = mode
		return nil
	}
	if cfg.TLS, err = files.Load(); err != nil {
		return err
	}
	unverified := mode == "preferred" || mode == "skip-verify"
	switch {
	case mode == "true" || p.String("tls", "") == "":
	case mode == "verify_ca" && cfg.TLS.RootCAs == nil: // the system's CAs sign for anybody, so the name must match
	case mode == "verify_ca" || unverified && files.CA != "": // a CA is never ignored
		urlopt.AcceptNames(cfg.TLS)
	case unverified:
		cfg.TLS.InsecureSkipVerify = true
	case mode == "false":
		return urlopt.ErrTLSOff
	default:
		return fmt.Errorf("%w: with a certificate, tls must be true, verify_ca or skip-verify", lock.ErrInvalid)
	}
	return nil
}
