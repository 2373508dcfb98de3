package quantity

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestEveryUnitHasItsSize(t *testing.T) {
	var tested, known []string
	for size, words := range map[int64]string{
		1:                     "B byte bytes Б байт байта байтов",
		1000:                  "kB кБ",
		1_000_000:             "MB МБ",
		1_000_000_000:         "GB ГБ",
		1_000_000_000_000:     "TB ТБ",
		1_000_000_000_000_000: "PB ПБ",
		1024:                  "k Ki KiB КиБ",
		1_048_576:             "m Mi MiB МиБ",
		1_073_741_824:         "g Gi GiB ГиБ",
		1_099_511_627_776:     "t Ti TiB ТиБ",
		1_125_899_906_842_624: "Pi PiB ПиБ",
		125:                   "kbit кбит",
		125_000:               "Mbit Мбит",
		125_000_000:           "Gbit Гбит",
	} {
		for word := range strings.FieldsSeq(words) {
			got, ok := Bytes.Parse("3 " + word)
			assert.True(t, ok, word)
			assert.Equal(t, 3*size, got, word)
			tested = append(tested, strings.ToLower(word))
		}
	}
	for _, s := range sizeSpellings {
		known = append(known, strings.Fields(s.words)...)
	}
	assert.ElementsMatch(t, known, tested)
}

func TestOtherReadings(t *testing.T) {
	for text, want := range map[string]string{
		"60.000": "60000", "1.500 s": "1500 s", "6M": "6 months", "6 М": "6 months",
		"6m": "", "6 MIN": "", "0.500 s": "", "1.001 s": "", "1.5 h": "", "6000.000": "", "": "",
	} {
		assert.Equal(t, want, Time.OtherReading(text), text)
	}
	assert.Empty(t, Bytes.OtherReading("6M"))
}
