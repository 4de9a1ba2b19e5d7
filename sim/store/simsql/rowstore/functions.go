package rowstore

import (
	"database/sql/driver"
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/lockstep-sim/lockstep/base/slicex"
)

// function is an SQL function.
type function struct {
	arity int    // -1 allows any number of arguments
	takes []kind // the arguments of a function about locks that the model has exactly; nil for any other
	call  func(r *running, args []driver.Value) driver.Value
}

// isExact reports whether a scenario's own SQL may call a function. Only PostgreSQL's begin with PG_.
func (db *DB) isExact(name string) bool {
	return name == "COALESCE" || functions[name].takes != nil && strings.HasPrefix(name, "PG_") != db.innodb()
}

// functions lists the functions of both databases that the packages in impl/ call.
var functions = map[string]function{
	"COALESCE": {-1, nil, coalesce},
	"CONCAT":   {-1, nil, concat},
	"NULLIF":   {2, nil, nullIf},
	"IF":       {arity: 3}, // see eval

	"PG_BACKEND_PID":            {0, nil, backendID},
	"PG_IS_IN_RECOVERY":         {0, nil, func(*running, []driver.Value) driver.Value { return false }},
	"CURRENT_SETTING":           {2, nil, currentSetting},
	"SET_CONFIG":                {3, nil, setConfig},
	"PG_ADVISORY_LOCK":          advisory(func(r *running, key driver.Value) driver.Value { return r.advisoryLock(key, false) }),
	"PG_ADVISORY_XACT_LOCK":     advisory(func(r *running, key driver.Value) driver.Value { return r.advisoryLock(key, true) }),
	"PG_TRY_ADVISORY_LOCK":      advisory(func(r *running, key driver.Value) driver.Value { return r.tryLock(key, false) }),
	"PG_TRY_ADVISORY_XACT_LOCK": advisory(func(r *running, key driver.Value) driver.Value { return r.tryLock(key, true) }),
	"PG_ADVISORY_UNLOCK":        advisory(func(r *running, key driver.Value) driver.Value { return r.unlock(key) }),

	"CONNECTION_ID": {0, nil, backendID},
	"GET_LOCK":      {2, []kind{text, integer}, getLock},
	"RELEASE_LOCK":  {1, []kind{text}, releaseLock},
	"IS_USED_LOCK":  {1, nil, isUsedLock},
}

func advisory(f func(r *running, key driver.Value) driver.Value) function {
	return function{1, []kind{integer}, func(r *running, args []driver.Value) driver.Value { return f(r, args[0]) }}
}

// advisoryLock returns PostgreSQL's void, which is an empty text.
func (r *running) advisoryLock(key driver.Value, withTx bool) driver.Value {
	r.awaitLock(key, withTx, r.lockTimeout())
	return ""
}

func nullIf(_ *running, args []driver.Value) driver.Value {
	if args[0] == args[1] {
		return nil
	}
	return args[0]
}

func coalesce(_ *running, args []driver.Value) driver.Value {
	return slicex.Find(args, func(v driver.Value) bool { return v != nil })
}

func concat(_ *running, args []driver.Value) driver.Value {
	text := ""
	for _, v := range args {
		if v == nil {
			return nil
		}
		text += fmt.Sprint(v)
	}
	return text
}

func backendID(r *running, _ []driver.Value) driver.Value { return r.session.backend.id }

func currentSetting(r *running, args []driver.Value) driver.Value {
	if value, ok := r.tx.config(fmt.Sprint(args[0])); ok {
		return value
	}
	return defaultSettings[fmt.Sprint(args[0])]
}

var defaultSettings = map[string]driver.Value{
	"transaction_isolation":         "read committed",
	"default_transaction_read_only": "off",
}

func setConfig(r *running, args []driver.Value) driver.Value {
	value, _ := args[1].(string) // NULL resets the setting
	r.tx.configs = append(r.tx.configs, config{fmt.Sprint(args[0]), value, isTrue(args[2])})
	return value
}

func (r *running) lockTimeout() time.Duration {
	value, _ := r.tx.config("lock_timeout")
	if ms, err := strconv.Atoi(value); err == nil {
		return time.Duration(ms) * time.Millisecond
	}
	return r.session.lockWait
}

func getLock(r *running, args []driver.Value) driver.Value {
	r.checkLockName(args[0])
	if seconds, _ := args[1].(int64); seconds != 0 {
		return r.db.boolean(r.awaitLock(args[0], false, time.Duration(min(seconds, math.MaxInt32))*time.Second))
	}
	return r.db.boolean(r.tryLock(args[0], false))
}

// maxLockName is the most characters that MySQL allows in the name of a lock.
const maxLockName = 64

func (r *running) checkLockName(name driver.Value) {
	if n := utf8.RuneCountInString(fmt.Sprint(name)); n == 0 || n > maxLockName {
		r.doubt("use 1 to 64 characters", "the name of its lock is empty or too long")
	}
}

func releaseLock(r *running, args []driver.Value) driver.Value {
	r.checkLockName(args[0])
	if r.session.db.holder(args[0]) == nil {
		return nil
	}
	return r.db.boolean(r.unlock(args[0]))
}

func isUsedLock(r *running, args []driver.Value) driver.Value {
	if b := r.session.db.holder(args[0]); b != nil {
		return b.id
	}
	return nil
}
