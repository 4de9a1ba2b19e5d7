// Package state is machinery of the embedded ZooKeeper: the state machine of its nodes, sessions
// and watches. It follows Apache ZooKeeper 3.8, and the tests of package zk compare the two.
//
// It has no goroutines. Sessions expire and empty containers are removed on the injected
// clock.Clock, so a simulator can run a [Machine] in virtual time.
package state
