package page

import (
	"bytes"
	"fmt"
	"iter"
)

// leastSaving is the number of bytes that listing a string must save. Less is better left to gzip.
const leastSaving = 80

// pack shortens the JSON of an object by listing each repeated string once, in a new field
// "texts". The value "~3" stands for the string at index 3. Renewals and headlines repeat
// the same sentences so often that this saves a third of a long run's data.
func pack(object []byte) []byte {
	counts := map[string]int{}
	for from, to := range stringValues(object) {
		counts[string(object[from:to])]++
	}
	var packed bytes.Buffer
	var texts [][]byte
	indexes, copied := map[string]int{}, 0
	for from, to := range stringValues(object) {
		text := object[from:to]
		if saved := (counts[string(text)] - 1) * (len(text) - len(`"~123"`)); text[1] != '~' && saved < leastSaving {
			continue
		}
		index, known := indexes[string(text)]
		if !known {
			index, indexes[string(text)], texts = len(texts), len(texts), append(texts, text)
		}
		fmt.Fprintf(&packed, `%s"~%d"`, object[copied:from], index)
		copied = to
	}
	fmt.Fprintf(&packed, `%s,"texts":[%s]}`, object[copied:len(object)-1], bytes.Join(texts, []byte(",")))
	return packed.Bytes()
}

// stringValues yields the bounds of each string in compact JSON that is no key, with its quotes.
func stringValues(data []byte) iter.Seq2[int, int] {
	return func(yield func(from, to int) bool) {
		for i := 0; i < len(data); i++ {
			if data[i] != '"' {
				continue
			}
			from := i
			for i++; data[i] != '"'; i++ {
				if data[i] == '\\' {
					i++
				}
			}
			if data[i+1] != ':' && !yield(from, i+1) {
				return
			}
		}
	}
}
