// Package memo caches pure functions of a text. The runs of a search send the same few
// messages again and again, and parsing them each time would dominate their cost.
package memo

import lru "github.com/hashicorp/golang-lru/v2"

// size is the number of results that one cache keeps.
const size = 2048

// Of returns f with a cache of its latest results, which is safe for concurrent use.
// f must depend on its argument alone, and callers must not change its results.
func Of[T any](f func(string) T) func(string) T {
	results, _ := lru.New[string, T](size) // fails only for a size below 1
	return func(text string) T {
		if result, ok := results.Get(text); ok {
			return result
		}
		result := f(text)
		results.Add(text, result)
		return result
	}
}
