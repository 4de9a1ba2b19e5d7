// Package drivers has no code. Each package below it registers one backend with lock.Open
// and documents its URLs, so a program links only the backends that it imports.
//
//	redis             redis and rediss, also with +sentinel or +cluster; redlock
//	zk                zk
//	etcd              etcd
//	consul            consul
//	sqlite            sqlite
//	postgres          postgres and postgresql, also with +session
//	mysql             mysql, also with +session
//	embedded/redis    embedded:redis, and so on for zk, etcd, consul and sqlite
//
// Every scheme takes these parameters; the value after the comma is the default:
//
//	dial         limit of lock.Open, 5s
//	prefix       prepended to every key, such as staging/, none
//
// With a prefix, leases and events have the caller's key, but a lease does not have its
// backend's own type. All clients of a lock need the same prefix. A prefix that makes
// every key invalid is lock.ErrInvalid.
//
// Every scheme with a host also takes:
//
//	user         alternative to the user before the @
//	password     alternative to the password before the @
//	sslrootcert  PEM file of the CA that signed the server's certificate, the system's
//	sslcert      PEM file of the client's certificate, none
//	sslkey       PEM file of its key, none
//
// Each of the three files turns TLS on, unless PostgreSQL's sslmode, PGSSLMODE or service
// sets the mode: with sslmode=prefer, the client checks no certificate and falls back to
// plain text. An unknown parameter is an error. Write the characters @ / ? & # % + ; within
// a part as %40 %2F %3F %26 %23 %25 %2B %3B.
//
// A URL that works, but probably not as meant, sends one lock.EventWarning to the
// first call that has an observer.
package drivers
