package quantity

import (
	"fmt"
	"strings"

	"highwater/sim/line"
	"highwater/text/amount"
)

// Range is the values that a parameter or a setting accepts. The zero Range has no unit.
type Range struct {
	Unit      Unit
	Low, High int64
}

// ParseRange reads LOW..HIGH.
func (u Unit) ParseRange(text string) (Range, error) {
	lowText, highText, _ := strings.Cut(text, "..")
	low, isLow := u.Parse(lowText)
	high, isHigh := u.Parse(highText)
	if !isLow || !isHigh || low >= high {
		return Range{}, fmt.Errorf("range=%.40s: expected LOW..HIGH in the unit %s, "+
			"with LOW below HIGH", text, u)
	}
	return Range{Unit: u, Low: low, High: high}, nil
}

// Has reports whether a value is in the range.
func (r Range) Has(n int64) bool { return r.Low <= n && n <= r.High }

// String writes the range as it can be typed in any language: 1h..30d, 1MiB..1GiB.
func (r Range) String() string { return r.Unit.short(r.Low) + ".." + r.Unit.short(r.High) }

func (u Unit) short(n int64) string {
	switch {
	case u.IsTime() && n >= 0:
		return Time.Text(n)
	case u == Bytes:
		return strings.NewReplacer(amount.NBSP, "", amount.Thin, "").Replace(u.Words(amount.EN, n))
	}
	return Count.Text(n)
}

// Read parses the value of a name. Its error gives the range.
func (r Range) Read(name, text string) (int64, error) {
	n, ok := r.Unit.Parse(text)
	if ok && r.Has(n) {
		return n, nil
	}
	err := &line.Error{Key: line.ErrRange, Got: text, Want: name + "=" + r.String()}
	if !ok {
		err.Key, err.Got = line.ErrChoice, strings.ToValidUTF8(text[:min(len(text), textMax)], "")
	}
	return 0, err
}
