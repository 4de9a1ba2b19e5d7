// Package jute is machinery of the embedded ZooKeeper: it encodes and decodes the requests and
// responses of package state in the wire format, Apache Jute. The layouts follow zookeeper.jute in
// ZooKeeper 3.8.
//
// Everything is big-endian. Strings, buffers and vectors have a four-byte length prefix,
// where -1 means null. Frames have one too; this package's functions take and append a
// frame's content without it.
package jute
