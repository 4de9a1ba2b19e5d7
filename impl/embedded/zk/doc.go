// Package zk is for tests and examples: it runs a ZooKeeper inside the process. It keeps its tree
// in memory, can inject faults, and speaks the ZooKeeper protocol, so an unmodified client such as
// github.com/go-zookeeper/zk works with it.
//
// Package state has the semantics and package jute the encoding. The tests compare its
// answers with those of Apache ZooKeeper; README.md lists what it does not support.
package zk
