package lessons

import (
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
		"zookeeper-loop.go": "lessons/cardcode_test.go",
	}
	for name, shown := range cardFunctions {
		source := strings.ReplaceAll(readText(t, repository, compiled[name]), "\t", "  ")
		if !strings.Contains(source, shown) {
			t.Errorf("%s lacks the code that the cards show as %s", compiled[name], name)
		}
	}
}

// lock is the code of the card code-zookeeper.
func lock(conn *zk.Conn, dir string) (node string, err error) {
	node, err = conn.Create(dir+"/lock-", nil,
		zk.FlagEphemeralSequential, zk.WorldACL(zk.PermAll))
	if err != nil {
		return "", err
	}
	for {
		queue, _, err := conn.Children(dir)
		if err != nil {
			return "", err
		}
		slices.Sort(queue)
		place := slices.Index(queue, path.Base(node))
		if place < 0 {
			return "", errors.New("our node is gone")
		} else if place == 0 {
			return node, nil
		}
		_, _, changed, err := conn.GetW(dir + "/" + queue[place-1])
		if err == nil {
			<-changed
		} else if err != zk.ErrNoNode {
			return "", err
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
	held, err := lock(a, "/job")
	if err != nil {
		t.Fatal(err)
	}
	_, _, joined, err := a.ChildrenW("/job")
	if err != nil {
		t.Fatal(err)
	}
	done := make(chan error, 1)
	go func() {
		_, err := lock(b, "/job")
		if stillHeld, _, _ := b.Exists(held); stillHeld {
			err = errors.New("B has the lock before A has released it")
		}
		done <- err
	}()
	<-joined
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
}
