package rowstore

import (
	"database/sql/driver"
	"fmt"
	"strconv"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
)

// function is an SQL function. An arity of -1 allows any number of arguments.
type function struct {
	arity int
	call  func(r *running, args []driver.Value) driver.Value
}

// functions lists the functions of both databases that impl/sessionlock calls.
var functions = map[string]function{
	"COALESCE": {-1, coalesce},
	"CONCAT":   {-1, concat},

	"PG_BACKEND_PID":    {0, backendID},
	"PG_IS_IN_RECOVERY": {0, func(*running, []driver.Value) driver.Value { return false }},
	"CURRENT_SETTING":   {2, currentSetting},
	"SET_CONFIG":        {3, setConfig},
	"PG_ADVISORY_LOCK": {1, func(r *running, a []driver.Value) driver.Value {
		return r.lock(a[0], false, r.lockTimeout(), "")
	}},
	"PG_ADVISORY_XACT_LOCK": {1, func(r *running, a []driver.Value) driver.Value {
		return r.lock(a[0], true, r.lockTimeout(), "")
	}},
	"PG_TRY_ADVISORY_LOCK":      {1, func(r *running, a []driver.Value) driver.Value { return r.tryLock(a[0], false) }},
	"PG_TRY_ADVISORY_XACT_LOCK": {1, func(r *running, a []driver.Value) driver.Value { return r.tryLock(a[0], true) }},
	"PG_ADVISORY_UNLOCK":        {1, func(r *running, a []driver.Value) driver.Value { return r.unlock(a[0]) }},

	"CONNECTION_ID": {0, backendID},
	"GET_LOCK":      {2, getLock},
	"RELEASE_LOCK":  {1, releaseLock},
	"IS_USED_LOCK":  {1, isUsedLock},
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

// show returns the value of a setting, as PostgreSQL's SHOW does.
func show(name string) formula {
	return func(r *running) driver.Value { return currentSetting(r, []driver.Value{name}) }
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
	if seconds, _ := args[1].(int64); seconds != 0 {
		return r.lock(args[0], false, time.Duration(seconds)*time.Second, int64(1))
	}
	return r.boolean(r.tryLock(args[0], false))
}

func releaseLock(r *running, args []driver.Value) driver.Value {
	if r.session.db.holder(args[0]) == nil {
		return nil
	}
	return r.boolean(r.unlock(args[0]))
}

func isUsedLock(r *running, args []driver.Value) driver.Value {
	if b := r.session.db.holder(args[0]); b != nil {
		return b.id
	}
	return nil
}
