package forecast

import (
	"slices"
	"strings"

	"highwater/sim/quantity"
)

var (
	// noneSpellings switch off a limit. For a delay they could as well mean 0.
	noneSpellings = []string{"none", "never", "нет", "никогда"}
	delays        = []string{DeleteRetention, MinLag, FileDeleteDelay, SegmentJitter}

	messageSpellings = []string{"messages", "message", "msgs", "msg", "records", "record", "events",
		"event", "сообщений", "сообщения", "сообщение", "сообщ.", "сообщ", "записей"}
	perSpellings = strings.NewReplacer(" per ", "/", " a ", "/", " every ", "/", " в ", "/",
		" за ", "/")
	switchSpellings = []string{"false", "true"}
)

// bare is a value without what may surround it.
func bare(text string) string { return strings.TrimLeft(quantity.Bare(text), "~≈") }

// parse reads a value and checks its range. A limit beyond that range is as good as none.
func (f *Field) parse(text string) (int64, bool) {
	text = strings.ToLower(bare(text))
	n, ok := f.Unit.parse(text)
	none := slices.Contains(noneSpellings, text) && !slices.Contains(delays, f.Name)
	isBeyondRange := ok && (n == Unlimited || n > f.Max)
	if f.Optional && (none || quantity.IsUnlimited(text) || isBeyondRange) {
		return Unlimited, true
	}
	return n, ok && n >= f.Min && n <= f.Max
}

func (u Unit) parse(text string) (int64, bool) {
	switch u {
	case Milliseconds:
		return quantity.Milliseconds.Parse(text)
	case Minutes:
		return quantity.ParseMinutes(text)
	case BytesPerDay:
		return parseRate(text)
	case Millionths:
		return quantity.ParseMillionths(text)
	case MessagesPerDay:
		return parseMessages(text)
	case Count:
		return quantity.Count.Parse(text)
	case Switch:
		i := slices.Index(switchSpellings, text)
		return int64(i), i >= 0
	case PolicyBits:
		return parsePolicy(text)
	}
	return quantity.Bytes.Parse(text)
}

// cutRate splits a rate into its amount and its period.
func cutRate(text string) (amount, period string, found bool) {
	amount, period, found = strings.Cut(perSpellings.Replace(text), "/")
	return strings.TrimSpace(amount), period, found
}

// parsePeriod reads s, hour or 10 min.
func parsePeriod(text string) (int64, bool) {
	if _, unitless := quantity.Count.Parse(text); unitless {
		return 0, false
	}
	ms, ok := quantity.Time.Parse(text)
	if !ok {
		ms, ok = quantity.Time.Parse("1 " + text)
	}
	return ms, ok && ms > 0
}

// parseRate reads 5 MB/s, 1 KiB per hour, 1 kB/10 min or 0, as bytes per day.
func parseRate(text string) (int64, bool) {
	size, period, found := cutRate(text)
	bytes, ok := quantity.Bytes.Parse(size)
	if !ok || bytes < 0 || !found {
		return 0, ok && bytes == 0
	}
	ms, ok := parsePeriod(period)
	perDay := mulDiv(bytes, day, ms)
	return perDay, ok && (perDay > 0 || bytes == 0)
}

func cutMessageWord(amount string) (number string, found bool) {
	for _, word := range messageSpellings {
		number, found = strings.CutSuffix(amount, word)
		if found {
			break
		}
	}
	return strings.TrimSpace(number), found
}

func countsMessages(rate string) bool {
	amount, _, _ := cutRate(strings.ToLower(rate))
	_, found := cutMessageWord(amount)
	return found
}

// parseMessages reads 200, 0.5, 10k or 5 msg/min, as messages per day. The default period is 1 s.
func parseMessages(text string) (int64, bool) {
	amount, period, found := cutRate(text)
	if !found {
		period = "s"
	}
	number, _ := cutMessageWord(amount)
	number, thousands := strings.CutSuffix(number, "k")
	millionths, ok := quantity.ParseMillionths(number)
	if whole, isWhole := quantity.Count.Parse(number); isWhole {
		millionths, ok = mulDiv(whole, million, 1), whole >= 0
	}
	if thousands {
		millionths = mulDiv(millionths, 1000, 1)
	}
	ms, isPeriod := parsePeriod(period)
	perDay := mulDiv(millionths, day, mulDiv(ms, million, 1))
	isCount := ok && millionths < endless && !strings.Contains(number, "%")
	roundsToZero := perDay <= 0 && millionths != 0
	return perDay, isCount && isPeriod && !roundsToZero
}

func parsePolicy(text string) (int64, bool) {
	var p Policy
	words, ok := quantity.ParsePolicy(text)
	if slices.Contains(words, "delete") {
		p |= Delete
	}
	if slices.Contains(words, "compact") {
		p |= Compact
	}
	return int64(p), ok
}
