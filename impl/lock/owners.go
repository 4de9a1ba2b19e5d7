package lock

import "crypto/rand"

// Owners supplies owner ids. A simulator or a test sets it to get readable ones; it must
// never return the same id twice.
type Owners func() string

// New returns the id for one attempt. If o is nil, that is 26 random letters and digits.
func (o Owners) New() string {
	if o == nil {
		return rand.Text()
	}
	return o()
}
