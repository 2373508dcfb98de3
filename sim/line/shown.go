package line

import (
	"math"
	"strconv"

	"highwater/sim/world"
)

// shown reads the numbers that a command's new brokers or partitions are shown with.
func (l Line) shown(c world.Command, err error) (world.Command, error) {
	a, ok := l.Get("shown")
	if err != nil || !ok || a.empty() {
		return c, err
	}
	if count := max(c.Count, int64(c.Parts)); int64(len(a.Vals)) > count {
		return c, &Error{Key: ErrManyValues, Col: a.Col, Form: FormMost, High: count}
	}
	least := int64(0) // they ascend, so no two are equal
	for _, text := range a.Vals {
		n, err := strconv.ParseInt(text, 10, 32)
		if err != nil || n < least {
			return c, &Error{Key: ErrNumber, Col: a.Col, Got: clip(text), Form: FormNumber,
				Low: least, High: math.MaxInt32}
		}
		c.Shown, least = append(c.Shown, int(n)), n+1
	}
	return c, nil
}

func (b *builder) shown(c world.Command) {
	var numbers []string
	for _, n := range c.Shown {
		numbers = append(numbers, strconv.Itoa(n))
	}
	b.list("shown", numbers)
}
