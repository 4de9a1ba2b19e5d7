package testbed

import (
	"context"
	"strconv"

	"github.com/lockstep-sim/lockstep/impl/fencing"
	fencinganti "github.com/lockstep-sim/lockstep/impl/fencing/antipattern"
	"github.com/lockstep-sim/lockstep/sim/store/resource"
)

type appender interface {
	Append(context.Context, fencing.Entry) error
}

// logs builds a client's log writer, by the value of the parameter resource.
var logs = map[string]func(name string, b *resource.Bucket) appender{
	"log":             func(name string, b *resource.Bucket) appender { return resource.NewFencedLog(name, b) },
	"log-overwriting": func(_ string, b *resource.Bucket) appender { return &fencinganti.OverwritingLog{Store: b} },
	"log-retrying":    func(_ string, b *resource.Bucket) appender { return &fencinganti.RetryingLog{Store: b} },
}

// logRegister is a resource that is kept as a log: a write appends an entry, and a read
// returns the last one.
type logRegister struct {
	bucket  *resource.Bucket
	log     appender
	initial int64 // the value of the empty log
	read    bool  // the client has read the log; until then, its entries are based on no earlier one
}

// service returns the client's handle on a resource that is a separate service.
func (c *Client) service(name string, initial int64) register {
	conn := c.x.resources[name].Client(c.Proc)
	newLog, ok := logs[c.x.cfg.resource]
	if !ok {
		return conn
	}
	b := &resource.Bucket{Client: conn}
	return &logRegister{bucket: b, log: newLog(name, b), initial: initial}
}

func (l *logRegister) Read(ctx context.Context, _ resource.Writer) (int64, error) {
	l.read = true
	switch n, last, err := l.bucket.Last(ctx); {
	case err != nil:
		return 0, err
	case n == 0:
		return l.initial, nil
	default:
		return strconv.ParseInt(string(last.Data), 10, 64)
	}
}

func (l *logRegister) Write(ctx context.Context, u resource.Update, w resource.Writer) error {
	entry := fencing.Entry{Data: strconv.AppendInt(nil, u.Value, 10)}
	l.bucket.Grant = grantOf(w)
	if l.read {
		l.bucket.From = u.From
	}
	if w != nil {
		entry.Token, _ = w.Token()
	}
	return l.log.Append(ctx, entry)
}

func (*logRegister) Add(context.Context, int64, resource.Writer) (int64, error) {
	return 0, cannot("a log cannot add to a value: use write, which appends an entry")
}
