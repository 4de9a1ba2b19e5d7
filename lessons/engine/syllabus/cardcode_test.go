package syllabus

import (
	"cmp"
	"errors"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"

	embedded "github.com/lockstep-sim/lockstep/impl/embedded/zk"
)

func TestCardFunctions_equalCompiledCode(t *testing.T) {
	compiled := map[string]string{
		"with-lock.go":      "examples/redislock/card_test.go",
		"zookeeper-loop.go": "lessons/engine/syllabus/cardcode_test.go",
	}
	for name, shown := range cardFunctions {
		source := strings.ReplaceAll(readText(t, repository, compiled[name]), "\t", "  ")
		if !strings.Contains(source, shown) {
			t.Errorf("%s lacks the code that the cards show as %s", compiled[name], name)
		}
	}
}

// awaitTurn is the code of the card code-zookeeper.
func awaitTurn(conn *zk.Conn, dir, node string) error {
	for {
		queue, _, err := conn.Children(dir)
		slices.Sort(queue)
		i := slices.Index(queue, path.Base(node))
		if err != nil || i < 0 {
			return cmp.Or(err, zk.ErrNoNode)
		} else if i == 0 {
			return nil
		}
		if _, _, gone, err := conn.GetW(dir + "/" + queue[i-1]); err == nil {
			<-gone
		} else if err != zk.ErrNoNode {
			return err
		}
	}
}

func TestCardFunctions_zookeeperLoop(t *testing.T) {
	server, err := embedded.Listen(embedded.Options{})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { server.Close() })
	connect := func() *zk.Conn {
		conn, _, err := zk.Connect([]string{server.Addr()}, 30*time.Second, zk.WithLogInfo(false))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(conn.Close)
		return conn
	}
	a, b := connect(), connect()
	if _, err := a.Create("/job", nil, zk.FlagPersistent, zk.WorldACL(zk.PermAll)); err != nil {
		t.Fatal(err)
	}
	join := func(conn *zk.Conn) string {
		node, err := conn.Create("/job/lock-", nil, zk.FlagEphemeralSequential, zk.WorldACL(zk.PermAll))
		if err != nil {
			t.Fatal(err)
		}
		return node
	}
	held, waiting := join(a), join(b)
	if err := awaitTurn(a, "/job", held); err != nil {
		t.Fatal(err)
	}
	done := make(chan error, 1)
	go func() {
		err := awaitTurn(b, "/job", waiting)
		if stillHeld, _, _ := b.Exists(held); stillHeld {
			err = errors.New("B has the lock before A has released it")
		}
		done <- err
	}()
	for range 20 { // round trips, in which a wrong B would get through
		if _, _, err := a.Exists(held); err != nil {
			t.Fatal(err)
		}
	}
	if err := a.Delete(held, -1); err != nil {
		t.Fatal(err)
	}
	if err := <-done; err != nil {
		t.Error(err)
	}
	if err := awaitTurn(a, "/job", held); err == nil {
		t.Error("A has the lock, although its node is gone")
	}
}
