package lock

import (
	"context"
	"reflect"
)

// Guard returns a function that runs fn under a lock. A [KeyTemplate] derives the key from
// the argument:
//
//	like, err := lock.Guard(locker, "post:like:{post}:{user}", insertLike)
//
// The function calls fn as [Do] does, and returns its result with the errors of Do. To limit
// the wait, pass a Locker from [Within].
//
// Guard returns [ErrInvalid] if the template does not fit T. The function returns it, before
// it locks anything, if an argument lacks a field.
func Guard[T, R any](
	l Locker, template string, fn func(context.Context, T) (R, error), opts ...Option,
) (func(context.Context, T) (R, error), error) {
	t, err := ParseKeyTemplate(template)
	if err != nil {
		return nil, err
	}
	if err := t.checkType(reflect.TypeFor[T]()); err != nil {
		return nil, err
	}
	return func(ctx context.Context, arg T) (result R, err error) {
		key, err := t.Key(arg)
		if err != nil {
			return result, err
		}
		err = Do(ctx, l, key, func(ctx context.Context) (err error) {
			result, err = fn(ctx, arg)
			return err
		}, opts...)
		return result, err
	}, nil
}
