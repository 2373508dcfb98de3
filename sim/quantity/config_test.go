package quantity

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTheValuesOfConfigs(t *testing.T) {
	const refused = -1
	for _, c := range []struct {
		parse func(string) (int64, bool)
		texts map[string]int64
	}{
		{ParseMinutes, map[string]int64{"90": 90, "2h": 120, "90s": refused, "soon": refused}},
		{ParseHours, map[string]int64{"90": 90, "2d": 48}},
		{ParseMillionths, map[string]int64{"0,5": 500_000, "5 %": 50_000, ".0000019": 1,
			".":    refused,
			"-0.5": refused}},
	} {
		for text, want := range c.texts {
			n, ok := c.parse(text)
			assert.True(t, ok == (want != refused) && (!ok || n == want), "%s is %d", text, n)
		}
	}
	for text, want := range map[string]bool{"[compact, delete]": true, "": false,
		"compact,keep":                      false,
		"CLEANUP_POLICY_COMPACT_AND_DELETE": true} {
		_, ok := ParsePolicy(text)
		assert.Equal(t, want, ok, text)
	}
	assert.Equal(t, []string{"5", "#5"}, []string{Bare(`"5" # five`), Bare("#5")})
	for text, want := range map[string]string{"600.000": "600000", "6000.000": "", ".500": "",
		"1,5M": "1,5 months"} {
		assert.Equal(t, want, Time.OtherReading(text), text)
	}
}
