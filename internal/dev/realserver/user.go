package realserver

import (
	"os"
	"os/exec"
	"os/user"
	"slices"
	"strconv"
)

// unprivileged returns a command that runs in the server's folder and not as root,
// which PostgreSQL and PgBouncer refuse. Root hands the folder to another user.
func (s *server) unprivileged(o Owner, program string, args ...string) *exec.Cmd {
	o.Helper()
	cmd := exec.Command(program, args...)
	if os.Getuid() == 0 {
		u := otherUser(o)
		uid, _ := strconv.Atoi(u.Uid) // both are numbers wherever os.Getuid can be 0
		gid, _ := strconv.Atoi(u.Gid)
		must(o, os.Chown(s.dir, uid, gid))
		as := []string{"--reuid=" + u.Uid, "--regid=" + u.Gid, "--clear-groups", "--pdeathsig=keep"}
		cmd = exec.Command("setpriv", slices.Concat(as, cmd.Args)...)
	}
	cmd.Dir = s.dir
	return cmd
}

func otherUser(o Owner) *user.User {
	o.Helper()
	for _, name := range []string{"postgres", "nobody"} {
		if u, err := user.Lookup(name); err == nil {
			return u
		}
	}
	missing(o, "postgresql", "there is no user postgres or nobody to run as")
	return nil
}
