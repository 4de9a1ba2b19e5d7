// Package zkstore is simulator machinery: it runs the state machine of impl/embedded/zk behind the
// simulated network and on the virtual clock. Its [Client] is the zkconn.Conn that the locks of
// impl/zklock use, and [Store.Dial] serves ZooKeeper's own clients.
//
// An ensemble has one tree, and messages between its servers take no time. A server without a
// majority breaks a connection as soon as the client sends anything; a real one waits for its sync
// limit first. Opening the session of a [Client] takes no time. Pings, closing a session and
// reconnecting obey the network but are not recorded as messages, because no lock code sends them.
// Nodes with a TTL, SASL, reconfiguration and read-only servers are left out.
//
// By default every acquire lists the queue, as it does in production. With
// [Config.ReportAlone] the lock skips that request when the queue was empty.
package zkstore
