package timestrip

import (
	"slices"

	"highwater/core/amount"
	"highwater/internal/model/forecast"
)

// OfAnswer draws the typical ranges of an answer about a reader's topic, against the limit that
// people expect. A bar is solid up to the least value, and dashed up to the greatest.
func OfAnswer(a forecast.Answer, lang amount.Lang) *Strip {
	const endless = 4 // how far a range without an end runs past the others
	end := max(a.Limit, 1)
	for _, typical := range a.Typical {
		end = max(end, typical.Max)
	}
	last := Tick{At: 1, Label: a.Unit.About(end).In(lang)}
	if slices.ContainsFunc(a.Typical, func(typical forecast.Answer) bool { return typical.Never }) {
		end *= endless
		last.Label = "∞"
	}
	at := func(n int64) float32 { return float32(n) / float32(end) }
	s := &Strip{Ticks: []Tick{last}}
	if a.LimitSetting != "" {
		limit := Tick{At: at(a.Limit), Label: a.LimitSetting + " " + a.LimitWords.In(lang)}
		s.Ticks = []Tick{limit, last}
	}
	isCeiling := a.LimitSetting != "" && a.Kind != forecast.TombstoneGone
	for _, typical := range a.Typical {
		least, most := at(typical.Min), at(typical.Max)
		if typical.Never {
			most = 1
		}
		decides := forecast.Say("topic.decides", "name", typical.Setting)
		lane := Lane{Name: typical.Lane.In(lang) + ": " + typical.Value.In(lang),
			Details: []string{decides.In(lang)}, Limit: at(a.Limit),
			Bars: []Bar{{To: least, Look: Elapsed}, {From: least, To: most, Look: Foreseen}}}
		if isCeiling && most > lane.Limit {
			lane.Bars = append(lane.Bars, Bar{From: lane.Limit, To: most, Look: Overhang})
		}
		s.Lanes = append(s.Lanes, lane)
	}
	return s
}
