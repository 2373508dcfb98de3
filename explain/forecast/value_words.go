package forecast

import (
	"slices"
	"strconv"
	"strings"

	"highwater/sim/quantity"
	"highwater/text/amount"
)

// String spells the policy as Kafka does.
func (p Policy) String() string {
	return [...]string{"", "delete", "compact", "compact,delete"}[p&CompactDelete]
}

// Choices are all values of a field that has only a few, or else nil.
func (f Field) Choices() []string {
	switch f.Unit {
	case PolicyBits:
		return []string{Delete.String(), Compact.String(), CompactDelete.String()}
	case Switch:
		return slices.Clone(switchSpellings)
	}
	return nil
}

// Range says which values the field takes.
func (f Field) Range() Text {
	low, high := f.Unit.words(f.Min), f.Unit.words(f.Max)
	switch choices := f.Choices(); {
	case choices != nil:
		last := len(choices) - 1
		return Say("forecast.range-choice", "others", strings.Join(choices[:last], ", "),
			"last", choices[last])
	case f.Unit == BytesPerDay:
		return Say("forecast.range-rate", "high", high)
	case f.Unit == MessagesPerDay:
		return Say("forecast.range-messages", "high", high)
	case f.Optional:
		return Say("forecast.range-optional", "low", low, "high", high)
	}
	return Say("forecast.range", "low", low, "high", high)
}

// words writes a value exactly.
func (u Unit) words(n int64) Text {
	switch {
	case u == Switch:
		return verbatim(switchSpellings[n])
	case n == Unlimited:
		return Say("forecast.unlimited")
	case n == 0:
		return verbatim("0")
	case u == PolicyBits:
		return verbatim(Policy(n).String())
	case u == Millionths:
		return Text{ratioText(n), strings.Replace(ratioText(n), ".", ",", 1)}
	case u == Minutes:
		return Milliseconds.words(n * minute)
	case u == BytesPerDay:
		bytes, period := splitRate(n)
		return Say("forecast.per."+period, "amount", Bytes.words(bytes))
	case u == MessagesPerDay:
		count, period := splitRate(n)
		return Say("forecast.per."+period, "amount", Say("forecast.messages", "n", count))
	}
	return inBoth(func(lang amount.Lang) string { return quantity.Unit(u).Words(lang, n) })
}

// linkText writes a value exactly, in ASCII without spaces or commas.
func (u Unit) linkText(n int64) string {
	switch {
	case u == Switch:
		return switchSpellings[n]
	case n <= 0:
		return strconv.FormatInt(n, 10)
	case u == PolicyBits:
		return strings.Replace(Policy(n).String(), ",", "_", 1)
	case u == Millionths:
		return ratioText(n)
	case u == Milliseconds:
		return quantity.Time.Text(n)
	case u == BytesPerDay, u == MessagesPerDay:
		count, period := splitRate(n)
		return strconv.FormatInt(count, 10) + "/" + period
	}
	return strconv.FormatInt(n, 10)
}

func ratioText(ppm int64) string {
	digits := strconv.FormatInt(10*million+ppm, 10)[1:]
	return strings.TrimSuffix(strings.TrimRight(digits[:1]+"."+digits[1:], "0"), ".")
}

var ratePeriods = []struct {
	ms   int64
	name string
}{
	{minute, "min"}, {hour, "h"}, {day, "day"},
}

// splitRate picks seconds if the rate is whole in them, or else the period with the fewest digits.
func splitRate(perDay int64) (bytes int64, period string) {
	if perDay%(day/second) == 0 {
		return perDay / (day / second), "s"
	}
	fewest := 0
	for _, p := range ratePeriods {
		n := perDay / (day / p.ms)
		digits := len(strings.TrimRight(quantity.Bytes.Words(amount.EN, n), "kKMGTiB"))
		if perDay%(day/p.ms) == 0 && (fewest == 0 || digits < fewest) {
			bytes, period, fewest = n, p.name, digits
		}
	}
	return bytes, period
}

// About writes a measured time or size to about three digits.
func (u Unit) About(n int64) Text {
	if u == Bytes {
		return inBoth(func(lang amount.Lang) string { return amount.Size(lang, n) })
	}
	const stepsMin = 48
	for _, step := range []int64{day, hour, minute, second, second / 10} {
		if n >= stepsMin*step {
			return u.words((n + step/2) / step * step)
		}
	}
	return u.words(n)
}
