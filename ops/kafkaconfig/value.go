package kafkaconfig

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"highwater/sim/quantity"
)

// kafkaValue spells a value as Kafka takes it. It reads what the fields of a form read, such as
// 5GB or `86400000 # 1 day`, and leaves the rest for Kafka's own validation.
func kafkaValue(key, text string) (string, error) {
	text = quantity.Bare(text)
	switch {
	case strings.HasSuffix(key, keyPolicy):
		if policies, ok := quantity.ParsePolicy(text); ok {
			return keepSpacing(text, strings.Join(policies, ",")), nil
		}
	case strings.HasSuffix(key, "ratio"):
		if n, ok := quantity.ParseMillionths(text); ok && strings.ContainsAny(text, ",%") {
			return strconv.FormatFloat(float64(n)/1e6, 'f', -1, 64), nil
		}
	case !quantity.IsUnlimited(text):
		return kafkaNumber(key, text)
	case strings.HasPrefix(canonical(key), "retention."):
		return "-1", nil
	case strings.HasSuffix(key, ".ms"):
		return strconv.FormatInt(math.MaxInt64, 10), nil
	}
	return text, nil
}

// keepSpacing prefers the given list if only its spaces differ, which Kafka ignores.
func keepSpacing(given, respelt string) string {
	if strings.ReplaceAll(given, " ", "") == respelt {
		return given
	}
	return respelt
}

func kafkaNumber(key, text string) (string, error) {
	unit := quantity.OfConfig(key)
	parse := unit.Parse
	switch {
	case strings.HasSuffix(key, ".minutes"):
		unit, parse = quantity.Time, quantity.ParseMinutes
	case strings.HasSuffix(key, ".hours"):
		unit, parse = quantity.Time, quantity.ParseHours
	}
	n, ok := parse(text)
	if _, err := strconv.ParseInt(text, 10, 64); err == nil || !ok {
		return text, nil
	}
	if other := unit.OtherReading(text); other != "" {
		return "", fmt.Errorf("ambiguous: write %d or %s", n, other)
	}
	return strconv.FormatInt(n, 10), nil
}
