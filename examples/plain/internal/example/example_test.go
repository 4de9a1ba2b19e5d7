package example

import (
	"os/exec"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
)

const done = "The counter is 3, after 3 workers.\n"

func goCommand(t *testing.T, args ...string) (string, error) {
	cmd := exec.CommandContext(t.Context(), "go", args...)
	cmd.Dir = "../../../.."
	out, err := cmd.CombinedOutput()
	return string(out), err
}

func TestExamples_embeddedServers(t *testing.T) {
	sweep.Only(t)
	for _, name := range []string{"redis", "table", "zookeeper", "etcd", "consul"} {
		out, err := goCommand(t, "run", "./examples/plain/"+name)
		if err != nil || strings.Count(out, "has the lock with token") != 3 || !strings.HasSuffix(out, done) {
			t.Errorf("%s: %v\n%s", name, err, out)
		}
	}
	out, err := goCommand(t, "run", "./examples/plain/row")
	if err != nil || strings.Count(out, "stand-in") != 1 || !strings.HasSuffix(out, done) {
		t.Errorf("row without an address: %v\n%s", err, out)
	}
}

func TestExamples_realServers(t *testing.T) {
	postgres := realserver.Postgres(t).DSN()
	for name, address := range map[string]string{"redis": realserver.Redis(t).Addr(), "table": postgres, "row": postgres} {
		if out, err := goCommand(t, "run", "./examples/plain/"+name, address); err != nil || !strings.HasSuffix(out, done) {
			t.Errorf("%s: %v\n%s", name, err, out)
		}
	}
}

func TestExamples_buildOneBackend(t *testing.T) {
	sweep.Only(t)
	clients := map[string]string{
		"redis": "redis/go-redis", "table": "jackc/pgx", "row": "jackc/pgx",
		"zookeeper": "go-zookeeper/zk", "etcd": "go.etcd.io/etcd", "consul": "hashicorp/consul",
	}
	for name, own := range clients {
		imports, err := goCommand(t, "list", "-deps", "./examples/plain/"+name)
		if err != nil {
			t.Fatalf("%v\n%s", err, imports)
		}
		if name != "table" && strings.Contains(imports, "modernc.org/sqlite") {
			t.Errorf("%s builds SQLite", name)
		}
		for _, client := range clients {
			if got := strings.Contains(imports, client); got != (client == own) {
				t.Errorf("%s builds %s: %v", name, client, got)
			}
		}
	}
}
