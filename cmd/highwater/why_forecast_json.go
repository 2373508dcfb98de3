package main

import (
	"strings"

	"highwater/explain/forecast"
	"highwater/ops/pastedtopic"
)

// forecastReport is the output of `highwater why` without a directory.
type forecastReport struct {
	Schema      int              `json:"schema"`
	Topic       string           `json:"topic"`
	Partitions  int64            `json:"partitions"`
	Replicas    int64            `json:"replicas"`
	Answers     []forecastAnswer `json:"answers"`
	Skipped     []string         `json:"skipped"`
	Assumptions []string         `json:"assumptions"`
	Warnings    []string         `json:"warnings"`
	Scale       int64            `json:"scale"`
	Coarsened   bool             `json:"coarsened"`
	NotModelled []string         `json:"notModelled"`
	Settings    *settingsReport  `json:"settings"`
}

type forecastAnswer struct {
	Kind forecast.Kind `json:"kind"`
	Unit forecast.Unit `json:"unit"`
	// Basis says what the embedded range is: "guarantee", "typical" or "withheld".
	Basis string `json:"basis"`
	forecastRange
	LimitSetting    string          `json:"limitSetting"`
	Limit           int64           `json:"limit"`
	Guarantee       *forecastRange  `json:"guarantee,omitempty"`
	Typical         []forecastRange `json:"typical"`
	TypicalWithheld string          `json:"typicalWithheld,omitempty"`
}

type forecastRange struct {
	Workload    string   `json:"workload,omitempty"`
	Min         int64    `json:"min"`
	Max         int64    `json:"max"`
	Never       bool     `json:"never"`
	Tolerance   int64    `json:"tolerance"`
	Setting     string   `json:"setting"`
	Value       string   `json:"value"`
	Total       string   `json:"total,omitempty"`
	Why         string   `json:"why"`
	Assumptions []string `json:"assumptions"`
}

// noNumber stands for a limit or an end of a range that does not exist.
const noNumber = -1

func newForecastReport(reading pastedtopic.Reading, result forecast.Result) *forecastReport {
	r := &forecastReport{Schema: jsonSchema, Topic: reading.Topic.String(), Skipped: []string{},
		Partitions:  reading.Topic.Value(forecast.Partitions),
		Replicas:    reading.Topic.Value(forecast.Replicas),
		Assumptions: english(result.Assumptions), Scale: result.Scale, Coarsened: result.Coarsened,
		NotModelled: append([]string{}, reading.NotModelled...)}
	for _, q := range result.Questions {
		if q.Skipped.EN != "" {
			r.Skipped = append(r.Skipped, q.Skipped.EN)
		}
		for _, a := range q.Answers {
			r.Answers = append(r.Answers, newForecastAnswer(a))
		}
	}
	return r
}

func newForecastAnswer(a forecast.Answer) forecastAnswer {
	guarantee := newForecastRange(a)
	out := forecastAnswer{Kind: a.Kind, Unit: a.Unit, Basis: "guarantee", forecastRange: guarantee,
		LimitSetting: a.LimitSetting, Limit: a.Limit, Guarantee: &guarantee,
		Typical: []forecastRange{}, TypicalWithheld: a.NoTypical.EN}
	if a.LimitSetting == "" {
		out.Limit = noNumber
	}
	for _, typical := range a.Typical {
		out.Typical = append(out.Typical, newForecastRange(typical))
		if a.Kind == forecast.PartitionSize && typical.Workload == "given" {
			// No setting bounds the peak of a size, so scripts get the one at their rate.
			out.Basis, out.forecastRange = "typical", newForecastRange(typical)
		}
	}
	if a.Withheld {
		out.Basis, out.Guarantee = "withheld", nil
	}
	return out
}

func newForecastRange(a forecast.Answer) forecastRange {
	switch {
	case a.Withheld, a.Forever, a.Never && a.Workload != "":
		a.Min, a.Max = noNumber, noNumber
	case a.Never:
		a.Max = noNumber
	}
	// A script that knows only "never" must not take a withheld -1 for a short deadline.
	return forecastRange{Workload: a.Workload, Min: a.Min, Max: a.Max, Never: a.Never || a.Withheld,
		Tolerance: a.Tolerance, Setting: a.Setting, Value: plainSpaces.Replace(a.Value.EN),
		Total: plainSpaces.Replace(a.Total.EN), Why: plainSpaces.Replace(a.Why.EN),
		Assumptions: english(a.Assumptions)}
}

var plainSpaces = strings.NewReplacer("\u00a0", " ", "\u202f", " ")

// english leaves out the empty texts.
func english(texts []forecast.Text) []string {
	list := []string{}
	for _, t := range texts {
		if t.EN != "" {
			list = append(list, plainSpaces.Replace(t.EN))
		}
	}
	return list
}
