// Package survival tests every backend on its real server, behind a TCP proxy that
// disconnects, hangs and loses replies. Nobody may wait for ever, a holder must learn
// of a loss in the documented time, and nothing may be left behind.
//
// The package has only tests, which run only if LOCKSTEP_REAL is set. They spend their time
// waiting for real leases, so all cases run at once, whatever -parallel says. To run one:
//
//	LOCKSTEP_REAL=1 go test -run TestSurvival/postgres/record/hang_holding
package survival
