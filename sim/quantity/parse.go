package quantity

import (
	"math"
	"math/big"
	"strconv"
	"strings"
	"unicode"

	"highwater/text/amount"
)

// Times in milliseconds.
const (
	second = 1000
	minute = 60 * second
	hour   = 60 * minute
	day    = 24 * hour
)

// textMax is the length in bytes past which a text is no quantity.
const textMax = 80

// spelling lists the words for one multiple of a unit, in lower case.
type spelling struct {
	factor int64
	words  string
}

// A single letter is a power of two, as in the JVM's options.
var sizeSpellings = []spelling{
	{1, "b byte bytes б байт байта байтов"},
	{1e3, "kb кб"}, {1e6, "mb мб"}, {1e9, "gb гб"}, {1e12, "tb тб"}, {1e15, "pb пб"},
	{1 << 10, "k ki kib киб"}, {1 << 20, "m mi mib миб"}, {1 << 30, "g gi gib гиб"},
	{1 << 40, "t ti tib тиб"}, {1 << 50, "pi pib пиб"},
	{125, "kbit кбит"}, {125_000, "mbit мбит"}, {125_000_000, "gbit гбит"},
}

var sizeFactors = factorsByWord(sizeSpellings)

func factorsByWord(spellings []spelling) map[string]int64 {
	factors := map[string]int64{}
	for _, s := range spellings {
		for word := range strings.FieldsSeq(s.words) {
			factors[word] = s.factor
		}
	}
	return factors
}

// Parse reads a value: 3d, 1h 30min, 1,5 ч, 259 200 000 or 1 GiB. A number alone counts
// milliseconds, bytes or items. It fails on a fraction of a millisecond or of an item, and on a
// number such as 1,500 before an English unit, where a Russian reader means one and a half.
func (u Unit) Parse(text string) (n int64, ok bool) {
	n, ok = u.parsePlain(text)
	if ok {
		return n, true
	}
	text = strings.ToLower(strings.TrimSpace(text))
	text = strings.ReplaceAll(text, ", ", ",") // a printed command has a space after each comma
	text, negative := strings.CutPrefix(strings.Replace(text, "−", "-", 1), "-")
	if text == "" || len(text) > textMax {
		return 0, false
	}
	sum, previous := new(big.Rat), int64(0)
	for text != "" {
		var digits, word string
		digits, text = cutWhile(text, func(r rune) bool { return !unicode.IsLetter(r) })
		word, text = cutWhile(text, unicode.IsLetter)
		text = strings.TrimLeftFunc(text, unicode.IsSpace)
		if text == "." || strings.HasPrefix(text, ". ") { // an abbreviation
			text = text[1:]
		}
		number, factor := parseNumber(digits, word), u.factor(word)
		follows := u.IsTime() && word != "" && factor < previous
		if number == nil || factor == 0 || previous > 0 && !follows {
			return 0, false
		}
		sum.Add(sum, number.Mul(number, big.NewRat(factor, 1)))
		previous = factor
	}
	whole := new(big.Int).Quo(sum.Num(), sum.Denom())
	if negative {
		whole.Neg(whole)
	}
	exact := sum.IsInt() || u == Bytes && previous > 1 // 1.1 GiB is no whole number of bytes
	return whole.Int64(), whole.IsInt64() && exact
}

// parsePlain is the short way for what lessons and links write: digits and at most one unit.
func (u Unit) parsePlain(text string) (n int64, ok bool) {
	digits, word := cutWhile(text, func(r rune) bool { return '0' <= r && r <= '9' })
	factor := u.factor(strings.ToLower(word))
	n, err := strconv.ParseInt(digits, 10, 64)
	if err != nil || factor == 0 || n > math.MaxInt64/factor || len(text) > textMax {
		return 0, false
	}
	return n * factor, true
}

func cutWhile(text string, keeps func(rune) bool) (kept, rest string) {
	rest = strings.TrimLeftFunc(text, keeps)
	return text[:len(text)-len(rest)], rest
}

// factor is the multiple of the unit that a word names, or 0.
func (u Unit) factor(word string) int64 {
	switch {
	case word == "":
		return 1
	case u.IsTime():
		return amount.UnitMS(word)
	case u == Bytes:
		return sizeFactors[word]
	}
	return 0
}

// parseNumber reads the digits before a unit, with groups and a fraction, or returns nil.
func parseNumber(text, unit string) *big.Rat {
	russian := strings.ContainsFunc(unit, func(r rune) bool { return r > unicode.MaxASCII })
	text = strings.TrimSpace(text)
	if before, after, found := strings.Cut(text, ","); found && !strings.ContainsAny(after, ",.") {
		groups := len(after) == 3 && before != "0" && !russian
		if groups && unit != "" {
			return nil
		}
		if !groups {
			text = before + "." + after
		}
	}
	whole, fraction, _ := strings.Cut(text, ".")
	groups := strings.FieldsFunc(whole,
		func(r rune) bool { return unicode.IsSpace(r) || r == ',' || r == '_' })
	if len(groups) == 0 {
		return nil
	}
	for i, group := range groups {
		if i > 0 && (len(group) != 3 || len(groups[0]) > 3) {
			return nil
		}
	}
	whole = strings.Join(groups, "")
	if strings.Trim(whole+fraction, "0123456789") != "" {
		return nil
	}
	number, _ := new(big.Rat).SetString(whole + "." + fraction + "0")
	return number
}
