package verbs

import "github.com/lockstep-sim/lockstep/base/i18n"

// The verbs of the example services, in the order of the reference.
var (
	Like = add(Verb{
		Name: "like", Traits: Service | NeedsLock,
		Summary: "impl/apps/likes counts a like, protected as the parameter `defence` says; every like has the same user, " +
			"post and request",
		Example:     "like",
		Plan:        i18n.New("add a like", "点赞"),
		Begins:      Forms{{"wants to like the post", "准备给帖子点赞"}, {"likes", "点赞"}},
		Succeeds:    Forms{{"has liked the post", "点赞成功"}, {"ok", "完成"}},
		Doing:       i18n.New("adds a like", "正在点赞"),
		ChineseNoun: "点赞",
	})
	LockAndLike = add(Verb{
		Name: "lock-and-like", Traits: Service | Wraps,
		Summary: "the service takes the lock itself and counts a like in a transaction; the parameter `order` says how " +
			"the two nest",
		Example: "lock-and-like",
		Plan:    i18n.New("lock and add a like", "加锁并点赞"),
		Doing:   i18n.New("adds a like", "正在点赞"),
	})
	Press = add(Verb{
		Name: "press", Traits: Service | Wraps,
		Args:    []Arg{{Name: "POST", Type: TypeText}, {Name: "D", Type: TypeDuration}},
		Options: []Arg{{Name: "by", Type: TypeText}},
		Summary: "a user likes a post under lock.Guard, which takes D. `by` names the user; the default is the client. " +
			"The parameter `key-per` chooses the lock key",
		Example: "press 7 20ms by=ann",
		Plan:    i18n.New("add a like", "点赞"),
		Doing:   i18n.New("adds a like", "正在点赞"),
	})
	Enter = add(Verb{
		Name: "enter", Traits: Service | NeedsLock,
		Args:  []Arg{{Name: "TEXT", Type: TypeText}},
		Flags: []string{"once"},
		Summary: "add a row with TEXT to the ledger table. With `once`, the same transaction stores TEXT as an " +
			"idempotency key, so a repeat changes nothing",
		Example: "enter fee-june-2 once",
		Plan:    i18n.New("enter %s", "记下 %s"),
		Doing:   i18n.New("makes its entry", "正在写入记录"),
	})
	Fetch = add(Verb{
		Name: "fetch", Traits: Service | Wraps,
		Args: []Arg{
			{Name: "NAME", Type: TypeResource},
			{Name: "NAME", Type: TypeResource},
			{Name: "D", Type: TypeDuration},
		},
		Flags: []string{"no-lock", "no-recheck"},
		Summary: "impl/apps/cache fills a cache, the first resource, from the second. If the cache is not 0, the step ends " +
			"as `already`. Otherwise it takes the lock, looks again, and copies the value in a query that takes " +
			"D. The flags omit the lock, or the second look",
		Example: "fetch stock stock 100ms",
		Plan:    i18n.New("fetch the value", "取值"),
		Doing:   i18n.New("fetches the value", "正在取值"),
	})
	Book = add(Verb{
		Name: "book", Traits: Service | Wraps,
		Args:  []Arg{{Name: "NAME", Type: TypeResource}, {Name: "D", Type: TypeDuration}},
		Flags: []string{"by-lock"},
		Summary: "impl/apps/seats holds the only seat for `ttl` and sells it; the payment takes D and adds 1 to the " +
			"resource. With `by-lock`, the client holds the seat by taking the lock instead of writing the seat's " +
			"row",
		Example: "book stock 12m",
		Plan:    i18n.New("book the seat", "订座"),
		Doing:   i18n.New("books the seat", "正在订座"),
	})
	Buy = add(Verb{
		Name: "buy", Traits: Service,
		Args: []Arg{{Name: "NAME", Type: TypeResource}},
		Options: []Arg{
			{Name: "work", Type: TypeDuration},
			{Name: "wait", Type: TypeDuration},
			{Name: "retry", Type: TypeDuration},
		},
		Either: []string{"work", "retry"},
		Flags:  []string{"nowait", "in-one", "one-answer"},
		Summary: "buy one item in a transaction that locks the stock's row. `wait` limits the wait for the row " +
			"(default 3s); `nowait` fails at once. `work` delays the commit. `retry` is the pause between " +
			"attempts on a busy row. `in-one` uses a single conditional statement. `one-answer` hides why a " +
			"purchase failed",
		Example:     "buy stock retry=50ms nowait",
		Plan:        i18n.New("buy one", "买一件"),
		Begins:      Forms{{"wants to buy one %s", "要购买一件 %s"}, {"wants one %s", "购买 %s"}, {"buys", "购买"}},
		Succeeds:    Forms{{"has bought one %s", "买到了一件 %s"}, {"has bought one", "买到了"}, {"ok", "买到了"}},
		Doing:       i18n.New("buys", "正在购买"),
		ChineseNoun: "购买",
	})
	BuyEither = add(Verb{
		Name: "buy-either", Traits: Service,
		Args:  []Arg{{Name: "NAME", Type: TypeResource}, {Name: "NAME", Type: TypeResource}},
		Flags: []string{"no-savepoint"},
		Summary: "buy one item from the first of two stocks that is neither locked nor empty, in one transaction; " +
			"`no-savepoint` omits the savepoint before each attempt",
		Example: "buy-either stock stock",
		Plan:    i18n.New("buy one or the other", "二选一购买"),
		Doing:   i18n.New("buys", "正在购买"),
	})
	Move = add(Verb{
		Name: "move", Traits: Service,
		Args:    []Arg{{Name: "NAME", Type: TypeResource}, {Name: "NAME", Type: TypeResource}},
		Options: []Arg{{Name: "wait", Type: TypeDuration}},
		Flags:   []string{"call-order"},
		Summary: "move one item between two stocks, locking the rows in name order; `call-order` locks them in the " +
			"order given",
		Example: "move stock stock",
		Plan:    i18n.New("move stock", "调拨库存"),
		Doing:   i18n.New("moves stock", "正在调拨库存"),
	})
	TakeCoupons = add(Verb{
		Name: "take-coupons", Traits: Service,
		Args:    []Arg{{Name: "N", Type: TypeInteger}},
		Options: []Arg{{Name: "wait", Type: TypeDuration}},
		Flags:   []string{"nowait", "skip-locked"},
		Summary: "take up to N free coupons, oldest first; `skip-locked` skips those that another transaction has " +
			"locked",
		Example: "take-coupons 1 skip-locked",
		Plan:    i18n.New("take a coupon", "领优惠券"),
	})
	Claim = add(Verb{
		Name: "claim", Traits: Service,
		Options: []Arg{onLock},
		Summary: "select the lock's row with FOR UPDATE; if it is missing, insert it with the client's name",
		Example: "claim",
		Plan:    i18n.New("claim a job", "领取任务"),
		Doing:   i18n.New("claims a job", "正在领取任务"),
	})
)
