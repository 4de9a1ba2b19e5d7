package shim

import (
	"fmt"
	"os"

	"golang.org/x/sys/unix"
)

// File is a file in memory. Unlike one in the cache, it can always be executed, nobody replaces
// it, and its path has none of the spaces and colons that LD_PRELOAD cannot express.
type File struct{ fd int }

func newFile(name string, content []byte) (File, error) {
	fd, err := unix.MemfdCreate(name, unix.MFD_CLOEXEC)
	if err != nil {
		return File{}, os.NewSyscallError("memfd_create", err)
	}
	for len(content) > 0 {
		n, err := unix.Write(fd, content)
		if err != nil {
			_ = unix.Close(fd)
			return File{}, os.NewSyscallError("write", err)
		}
		content = content[n:]
	}
	return File{fd}, nil
}

// Path returns a name under which the user's other processes can open the file.
func (f File) Path() string { return fmt.Sprintf("/proc/%d/fd/%d", os.Getpid(), f.fd) }

// Close frees the file, once no process uses it.
func (f File) Close() { _ = unix.Close(f.fd) }
