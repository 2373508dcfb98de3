package quantity

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/text/amount"
)

func TestReadsValuesAsPeopleWriteThem(t *testing.T) {
	for unit, cases := range map[Unit]map[string]int64{
		Time: {"3d": 3 * day, "36 hours": 36 * hour, "259200000": 3 * day, "1,5 ч": 90 * minute,
			"1h30m": 90 * minute, " 1 h 30 min ": 90 * minute, "2 Суток": 2 * day, "5 мин.": 300e3,
			"259 200 000": 3 * day, "259,200,000": 3 * day, "0.25s": 250, "1,125 с": 1125,
			"1 year": 365 * day, "-1": -1, "−1": -1, "1\u202f500\u00a0ms": 1500, "0": 0},
		Bytes: {"1 GiB": 1 << 30, "1GB": 1e9, "512m": 512 << 20, "1,5 МиБ": 3 << 19,
			"1,048,576": 1 << 20, "1.1 KiB": 1126, "25Gi": 25 << 30},
		Count: {"7": 7, "10_000": 10000, "1,500": 1500},
	} {
		for text, want := range cases {
			got, ok := unit.Parse(text)
			assert.True(t, ok, "%s %q", unit, text)
			assert.Equal(t, want, got, "%s %q", unit, text)
		}
	}
}

func TestRefusesWhatCouldBeMisread(t *testing.T) {
	for unit, texts := range map[Unit][]string{
		Time: {"", "-", "d", "3 GiB", "1,500 s", "1.5", "1 2 h", "30m 1h", "1h 30", "1..5h", "1e9",
			"3d-1h", "1/2 h", "99999999999999999999", "400000000 years", "1h.5m", "1.x5"},
		Bytes: {"3d", "1.5", "1 GiB 5 MiB", "1234 567"},
		Count: {"2.5", "3k", "0x10"},
	} {
		for _, text := range texts {
			n, ok := unit.Parse(text)
			assert.False(t, ok, "%s %q was read as %d", unit, text, n)
		}
	}
}

func TestReadsWhatItWrites(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		unit := rapid.SampledFrom([]Unit{Time, Milliseconds, Bytes, Count}).Draw(t, "unit")
		n := rapid.Int64Range(0, 1<<20).Draw(t, "n") << rapid.IntRange(0, 20).Draw(t, "shift")
		for _, text := range []string{unit.Text(n), unit.Words(amount.EN, n),
			unit.Words(amount.RU, n)} {
			got, ok := unit.Parse(text)
			require.True(t, ok, text)
			require.Equal(t, n, got, text)
		}
	})
}

func TestRoundsToWhatPeopleCountIn(t *testing.T) {
	assert.EqualValues(t, 36*hour, Time.Round(33*hour, 40*hour))
	assert.EqualValues(t, 25*hour, Time.Round(25*hour-20*minute, 25*hour+5*minute))
	assert.EqualValues(t, 3<<19, Bytes.Round(1400000, 1700000))
	assert.EqualValues(t, 350, Count.Round(333, 361))
	assert.EqualValues(t, 7, Count.Round(7, 7))
}

func TestRangeNamesItselfWhenItRefuses(t *testing.T) {
	sizes, err := Bytes.ParseRange("1MiB..1 GiB")
	require.NoError(t, err)
	n, err := sizes.Read("segment", "1,5 МиБ")
	require.NoError(t, err)
	assert.EqualValues(t, 3<<19, n)
	_, err = sizes.Read("segment", "2 GiB")
	assert.EqualError(t, err, "2 GiB is out of range; expected segment=1MiB..1GiB")
	_, err = sizes.Read("segment", "large")
	assert.EqualError(t, err, `invalid value "large"; expected segment=1MiB..1GiB`)
	for _, text := range []string{"", "1h", "2h..1h", "1h..", "1h..2 GiB"} {
		_, err := Time.ParseRange(text)
		assert.Error(t, err, text)
	}
}

func TestFindsEveryThresholdToOnePercent(t *testing.T) {
	ticks := []int64{hour, 6 * hour, day, 4 * day}
	rapid.Check(t, func(t *rapid.T) {
		first := rapid.Int64Range(hour+1, 20*hour).Draw(t, "first")
		second := rapid.Int64Range(first+first/10, 4*day).Draw(t, "second")
		found := Time.Thresholds(ticks, func(n int64) string {
			return fmt.Sprint(n >= first, n >= second)
		})
		require.Len(t, found, 2)
		for i, exact := range []int64{first, second} {
			require.True(t, found[i].Below < exact && exact <= found[i].Above, found[i])
			require.LessOrEqual(t, found[i].Above-found[i].Below, found[i].Above/100)
		}
	})
}

func TestFindsAChangeThatIsUndoneBetweenTwoValues(t *testing.T) {
	found := Count.Thresholds([]int64{0, 20},
		func(n int64) string { return fmt.Sprint(n > 7 && n < 13) })
	assert.Equal(t, []Threshold{{7, 8}, {12, 13}}, found)
}

func TestLabelsAThresholdWithItsRounderSide(t *testing.T) {
	sign, value := Threshold{Below: day, Above: day + 10*minute}.Edge(Time)
	assert.Equal(t, "> 1d", sign+" "+Time.Text(value))
	sign, value = Threshold{Below: 29900, Above: 30000}.Edge(Time)
	assert.Equal(t, "≥ 30s", sign+" "+Time.Text(value))
}
