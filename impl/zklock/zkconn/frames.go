package zkconn

import "encoding/binary"

// A frame is a length (4 bytes) and its content. After the handshake, the content of a
// request begins with an xid and a kind (4 bytes each), and that of an answer with the
// request's xid, a zxid (8 bytes) and an error code (4).

// xid numbers a request.
type xid int32

// Two xids are reserved.
const (
	eventXid xid = -1
	pingXid  xid = -2
)

// Kinds of requests.
const (
	create     = 1
	setAuth    = 100
	setWatches = 101
)

// headerSize covers the session in a handshake, and the header of any answer.
const headerSize = 16

// xidOf returns the xid in the content of a frame, or 0 if that is too short.
func xidOf(content []byte) xid {
	if len(content) < 4 {
		return 0
	}
	return xid(binary.BigEndian.Uint32(content))
}

// frames follows a stream of frames and keeps the content of the latest.
type frames struct {
	head     []byte
	left     int // bytes missing from content
	complete int
	content  []byte
}

// between reports whether the next byte begins a frame after the first.
func (f *frames) between() bool { return f.complete > 0 && f.left == 0 && len(f.head) == 0 }

func (f *frames) follow(b []byte) {
	for len(b) > 0 {
		if f.left == 0 {
			n := min(len(b), 4-len(f.head))
			f.head = append(f.head, b[:n]...)
			b = b[n:]
			if len(f.head) == 4 {
				f.left = int(binary.BigEndian.Uint32(f.head))
				f.head, f.content = f.head[:0], f.content[:0]
			}
			continue
		}
		n := min(len(b), f.left)
		f.content = append(f.content, b[:n]...)
		b, f.left = b[n:], f.left-n
		if f.left == 0 {
			f.complete++
		}
	}
}
