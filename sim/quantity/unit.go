package quantity

import (
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/text/amount"
)

// Unit says what a number measures, and how a command spells it.
type Unit string

// The units. Time and Milliseconds both count milliseconds.
const (
	Time         Unit = "time" // as a duration: 1h30m
	Milliseconds Unit = "ms"   // as a number, like Kafka's configs
	Bytes        Unit = "bytes"
	Count        Unit = "count"
)

// IsTime reports whether the unit counts milliseconds.
func (u Unit) IsTime() bool { return u == Time || u == Milliseconds }

// OfConfig is the unit of a Kafka config, by the ending of its name.
func OfConfig(key string) Unit {
	switch {
	case strings.HasSuffix(key, ".ms"):
		return Milliseconds
	case strings.HasSuffix(key, ".bytes"), strings.HasSuffix(key, ".size"),
		strings.HasSuffix(key, ".memory"):
		return Bytes
	}
	return Count
}

// Text spells a value for a command.
func (u Unit) Text(n int64) string {
	if u == Time {
		return (api.Span(n) * api.Millisecond).String()
	}
	return strconv.FormatInt(n, 10)
}

// Words writes a value for a reader, exactly. Parse reads it back.
func (u Unit) Words(lang amount.Lang, n int64) string {
	switch {
	case n <= 0 || u == Count:
		return amount.Number(n)
	case u.IsTime():
		return amount.Duration(lang, n)
	}
	for _, size := range sizeNames {
		if tenths := n % size.bytes * 10; n >= size.bytes && tenths%size.bytes == 0 &&
			n/size.bytes < 10_000 {
			return withTenths(lang, n/size.bytes, tenths/size.bytes) + amount.NBSP + size.in(lang)
		}
	}
	return amount.Bytes(lang, n)
}

type sizeName struct {
	bytes  int64
	en, ru string
}

var sizeNames = []sizeName{
	{1 << 40, "TiB", "ТиБ"}, {1e12, "TB", "ТБ"}, {1 << 30, "GiB", "ГиБ"}, {1e9, "GB", "ГБ"},
	{1 << 20, "MiB", "МиБ"}, {1e6, "MB", "МБ"}, {1 << 10, "KiB", "КиБ"}, {1e3, "kB", "кБ"},
}

func (s sizeName) in(lang amount.Lang) string {
	if lang == amount.RU {
		return s.ru
	}
	return s.en
}

func withTenths(lang amount.Lang, whole, tenths int64) string {
	switch {
	case tenths == 0:
		return amount.Number(whole)
	case lang == amount.RU:
		return amount.Number(whole) + "," + amount.Number(tenths)
	}
	return amount.Number(whole) + "." + amount.Number(tenths)
}

// Round returns the roundest value from low to high, both at least 0: a multiple of the largest
// step that people count in which has one there.
func (u Unit) Round(low, high int64) int64 {
	for _, step := range u.steps() {
		if first, last := (low+step-1)/step, high/step; first <= last {
			return (first + last + 1) / 2 * step
		}
	}
	return low
}

// steps descend to 1.
func (u Unit) steps() (steps []int64) {
	switch {
	case u.IsTime():
		return []int64{30 * day, day, 12 * hour, 6 * hour, hour, 30 * minute, 10 * minute,
			5 * minute, minute, 10 * second, 5 * second, second, 500, 100, 50, 10, 5, 1}
	case u == Bytes:
		for step := int64(1 << 40); step > 0; step /= 2 {
			steps = append(steps, step)
		}
		return steps
	}
	for step := int64(1e12); step > 1; step /= 10 {
		steps = append(steps, step, step/2)
	}
	return append(steps, 1)
}
