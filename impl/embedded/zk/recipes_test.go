package zk_test

import (
	"os"
	"os/exec"
	"strings"
	"testing"
	"testing/synctest"

	client "github.com/go-zookeeper/zk"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func TestRecipes_curator(t *testing.T) {
	realserver.Slow(t)
	t.Parallel()
	_, err := exec.LookPath("javac") // java needs the compiler to run a source file
	realserver.Need(t, "default-jdk-headless", err)
	var jars []string
	for _, name := range []string{"curator-recipes", "curator-framework", "curator-client", "guava", "slf4j-api", "slf4j-nop", "zookeeper", "zookeeper-jute"} {
		jar := "/usr/share/java/" + name + ".jar"
		_, err := os.Stat(jar)
		realserver.Need(t, "libcurator-recipes-java", err)
		jars = append(jars, jar)
	}
	const want = "connect mutex semaphore-mutex session-end read-write semaphore multi-lock leader-latch leader-selector barrier double-barrier cache"
	runRecipes(t, want, "java", "-Xmx192m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", strings.Join(jars, ":"), "testdata/Recipes.java")
}

func TestRecipes_kazoo(t *testing.T) {
	realserver.Slow(t)
	t.Parallel()
	const python = "/usr/bin/python3" // the interpreter that sees Debian's packages
	realserver.Need(t, "python3-kazoo", exec.CommandContext(t.Context(), python, "-I", "-c", "import kazoo").Run())
	runRecipes(t, "mutex session_end read_write semaphore election barrier double_barrier", python, "-I", "testdata/recipes.py")
}

func TestRecipes_goZooKeeperLock(t *testing.T) {
	inBubble(t, zk.Options{}, func(t *testing.T, srv *zk.Server) {
		var conns [3]*client.Conn
		var locks [3]*client.Lock
		granted := make(chan int, len(locks))
		for i := range locks {
			conns[i], _ = connect(t, srv.NewLink(), longTimeout)
			synctest.Wait() // see skipUnderRace
			locks[i] = client.NewLock(conns[i], "/lock/deep", client.WorldACL(client.PermAll))
			go func() {
				if err := locks[i].Lock(); err != nil {
					t.Error(err)
				}
				granted <- i
			}()
			synctest.Wait()
		}
		wantOnly := func(i int) {
			t.Helper()
			synctest.Wait()
			if n := len(granted); n != 1 || <-granted != i {
				t.Fatalf("%d grants, want one to client %d", n, i)
			}
		}
		wantOnly(0)
		if err := locks[0].Unlock(); err != nil {
			t.Fatal(err)
		}
		wantOnly(1)
		conns[1].Close()
		wantOnly(2)
	})
}

// runRecipes runs a program with the address of an embedded server as its last
// argument. The program must print the recipes named in want.
func runRecipes(t *testing.T, want, program string, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), program, append(args, listen(t, zk.Options{}).Addr())...)
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	if got := strings.Join(strings.Fields(string(out)), " "); err != nil || got != want {
		t.Errorf("%s: %v\npassed: %s\n  want: %s", program, err, got, want)
	}
}
