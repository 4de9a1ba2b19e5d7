package sessionlock_test

import (
	"strings"
	"testing"

	_ "github.com/lockstep-sim/lockstep/impl/drivers/mysql"
	_ "github.com/lockstep-sim/lockstep/impl/drivers/postgres"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func open(t *testing.T, url string) lock.Client {
	t.Helper()
	c, err := lock.Open(t.Context(), url+"?check=20ms&slice=1h&timeout=1m&dial=1m")
	want(t, err)
	t.Cleanup(func() { _ = c.Close() })
	return c
}

// lockCancelFree uses every statement of a client that might need a privilege.
func (s server) lockCancelFree(t *testing.T, url string) {
	holder, waiter := open(t, url), open(t, url)
	want(t, take(t, holder).Release(t.Context()))
	lease := take(t, holder)
	result := s.subject().Queue(t.Context(), t, waiter)
	want(t, waiter.Close())
	want(t, <-result, lock.ErrClosed)
	free(t, holder.(lock.Inspector), key)
	<-lease.Done()
}

func (s server) restrictedUser(t *testing.T) {
	s.Exec(t, "CREATE USER plain")
	addr := s.Server.(interface{ Addr() string }).Addr()
	url := either(s, "postgres+session://plain@"+addr+"/postgres", "mysql+session://plain@"+addr)
	s.lockCancelFree(t, url)
	_, err := lock.Open(t.Context(), url+"?renew=false")
	want(t, err, lock.ErrInvalid)
	if _, err := lock.Open(t.Context(), strings.Replace(url, "plain", "stranger", 1)); err == nil {
		t.Error("Open accepted an unknown user")
	}
}

func (s server) openPooler(t *testing.T) {
	s.lockCancelFree(t, "postgres+session://postgres@"+s.pgbouncer(t).Addr()+"/postgres")
}
