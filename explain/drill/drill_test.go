package drill

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"highwater/core/api"
	"highwater/explain/forecast"
	"highwater/text/amount"
)

func workload(t require.TestingT, text string) Workload {
	w, err := Parse(text)
	require.NoError(t, err)
	return w
}

func TestValuesAreReadAsPeopleWriteThem(t *testing.T) {
	for entry, want := range map[forecast.Entry]string{
		{Name: Bandwidth, Text: "1 Gbit/s"}: "125000000",
		{Name: Bandwidth, Text: "100 Mbps"}: "12500000",
		{Name: Bandwidth, Text: "100 Mb/s"}: "12500000",
		{Name: Bandwidth, Text: "100 MB/s"}: "100000000",
		{Name: Bandwidth, Text: "1,5 МБ/с"}: "1500000",
		{Name: Rate, Text: "100,000/s"}:     "100000",
		{Name: Peak, Text: "250 %"}:         "250",
	} {
		w, err := Workload{}.With([]forecast.Entry{entry})
		require.NoError(t, err, entry)
		assert.Equal(t, want, w.Text(entry.Name), entry)
	}
}

func TestABadValueIsToldItsRange(t *testing.T) {
	for text, want := range map[string]string{
		"rate:0":                     "Records a second: .* from 1 to 10.000.000",
		"rate:many":                  "from 1 to",
		"rate:2.000":                 "two ways",
		"peak-length:30":             "from 1.s to 24.h",
		"tool:rsync":                 "MirrorMaker2, KIP-1279",
		"speed:1":                    "no such field",
		"rate:1000000/bandwidth:100": "at least",
	} {
		_, err := Parse(text)
		require.Error(t, err, text)
		assert.Regexp(t, want, err.Error())
	}
}

// anyWorkload draws each value from its whole range.
func anyWorkload(t *rapid.T) (w Workload) {
	for i, f := range fields {
		high := max(f.Range.High, int64(len(f.Choices)-1))
		w.changes[i] = rapid.Int64Range(f.Range.Low, high).Draw(t, f.Name) - f.Default
	}
	w.changes[index(Bandwidth)] += max(w.leastBandwidth(w.Scale())-w.value(Bandwidth), 0)
	return w
}

func TestAWorkloadSurvivesItsLinkAndItsForm(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w := anyWorkload(t)
		assert.Equal(t, w, workload(t, w.String()))
		var entries []forecast.Entry
		for _, f := range fields {
			entries = append(entries,
				forecast.Entry{Name: f.Name, Text: w.Words(f.Name, amount.RU)})
		}
		typed, err := Workload{}.With(entries)
		require.NoError(t, err)
		assert.Equal(t, w, typed)
	})
}

// What a link cannot carry of a peak is left over, and so is what is on the way.
func TestTheEstimateIsThePeakLessWhatTheLinkCarries(t *testing.T) {
	const secondsOnTheWay = 0.35
	rapid.Check(t, func(t *rapid.T) {
		w := anyWorkload(t)
		e, err := w.Estimate()
		require.NoError(t, err)
		sent := float64(w.value(Rate)*w.value(Peak)) / percent
		carried := min(float64(w.value(Bandwidth))/float64(w.value(RecordSize)), sent)
		left := (sent - carried) * float64(w.value(PeakLength)) / secondMS
		assert.InDelta(t, left, e.Records, float64(e.RecordsError)+carried*secondsOnTheWay, w)
		assert.InDelta(t, left/sent, float64(e.Time)/float64(api.Second),
			float64(e.TimeError)/float64(api.Second)+secondsOnTheWay, w)
	})
}

func TestTheVerdictComparesWithTheTarget(t *testing.T) {
	for text, want := range map[string]string{
		"default":                      "exceeds the RPO",
		"rpo:1m":                       "within the RPO",
		"bandwidth:1GB/peak-length:1d": "within the RPO",
		"peak-length:2h/rpo:1h":        "too close",
		"bandwidth:900kB/rpo:1d":       "outgrow any RPO",
	} {
		e, err := workload(t, text).Estimate()
		require.NoError(t, err)
		assert.Contains(t, e.Verdict().EN, want, text)
	}
}

func BenchmarkEstimate(b *testing.B) {
	for _, tool := range []string{MirrorMaker, Mirror} {
		w := workload(b, "rate:100000/bandwidth:1Gbit/peak-length:10m/tool:"+tool)
		b.Run(tool, func(b *testing.B) {
			for b.Loop() {
				_, err := w.Estimate()
				require.NoError(b, err)
			}
		})
	}
}
