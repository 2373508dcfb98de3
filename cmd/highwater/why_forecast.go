package main

import (
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"highwater/explain/forecast"
	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/pastedtopic"
	"highwater/sim/quantity"
	"highwater/text/amount"
	"highwater/viz/form"
)

// workloadFields are also the names of their flags.
var workloadFields = []string{forecast.Messages, forecast.Rate, forecast.RecordSize,
	forecast.Partitions, forecast.Replicas, forecast.LiveData}

func (a *asking) workloadFlags(f *flag.FlagSet) {
	for _, name := range workloadFields {
		f.Func(name, "", func(text string) error {
			a.workload = append(a.workload, forecast.Entry{Name: name, Text: text})
			return nil
		})
	}
}

// givenFlag returns one of the named flags that is on the command line, or "".
func givenFlag(f *flag.FlagSet, names ...string) (given string) {
	f.Visit(func(x *flag.Flag) {
		if slices.Contains(names, x.Name) {
			given = x.Name
		}
	})
	return given
}

func refuseFlags(f *flag.FlagSet, reason string, names ...string) error {
	if name := givenFlag(f, names...); name != "" {
		return fmt.Errorf("-%s %s", name, reason)
	}
	return nil
}

// forecast is `highwater why` without a directory.
func (a *asking) forecast(out io.Writer) (int, error) {
	reading, warnings, err := a.readTopic()
	if err != nil {
		return exitUsage, err
	}
	result, err := reading.Topic.Forecast()
	if err != nil {
		return exitUsage, err
	}
	report := newForecastReport(reading, result)
	report.Warnings = english(append(warnings, result.Warning))
	report.Settings = a.forecastSettings(reading)
	if a.json {
		err = printJSON(out, report)
	} else {
		_, err = fmt.Fprintln(out, strings.Join(report.lines(result), "\n"))
	}
	if err != nil {
		return exitUsage, err
	}
	return exitOK, nil
}

// readTopic also returns a warning for each flag whose value is ambiguous.
func (a *asking) readTopic() (reading pastedtopic.Reading, warnings []forecast.Text, err error) {
	q, err := a.request()
	if err != nil {
		return reading, nil, err
	}
	q.Topic = a.topic
	for i, pair := range q.Overrides { // kafkaconfig would reject what is ambiguous
		key, value, _ := strings.Cut(pair, "=")
		unit := quantity.OfConfig(key)
		if n, ok := unit.Parse(value); ok && unit.OtherReading(value) != "" {
			q.Overrides[i] = key + "=" + strconv.FormatInt(n, 10)
			warnings = append(warnings, forecast.Say("forecast.ambiguous", "name", key,
				"typed", value, "read", unit.Words(amount.EN, n),
				"other", unit.OtherReading(value)))
		}
	}
	reading, err = pastedtopic.Read(q, forecast.Topic{})
	if _, ok := errors.AsType[*kafkaconfig.TopicError](err); ok {
		err = fmt.Errorf("%w; pass -topic NAME to choose one", err)
	}
	if reading.HasNoPolicy {
		warnings = append(warnings, forecast.Say("box.note.empty-policy"))
	}
	for _, entry := range a.workload {
		err = cmp.Or(err, reading.Topic.Set(entry.Name, entry.Text))
		if ambiguity, ok := entry.Ambiguity(); ok {
			warnings = append(warnings, ambiguity.Warning)
		}
	}
	return reading, warnings, err
}

// forecastSettings lists the settings that matter for the topic's policy as used.
func (a *asking) forecastSettings(r pastedtopic.Reading) *settingsReport {
	report := a.report(r.Resolved, 0)
	report.Used = nil
	for _, f := range forecast.Fields() {
		i := slices.IndexFunc(r.Settings,
			func(s kafkaconfig.Setting) bool { return s.Key == f.Name })
		if i >= 0 && f.Matters(r.Topic.Policy()) && (!f.Rare || r.Topic.Has(f.Name)) {
			report.Used = append(report.Used, r.Settings[i])
		}
	}
	report.Irrelevant = slices.DeleteFunc(report.Irrelevant, func(key string) bool {
		s := r.Resolved.Get(key)
		return slices.Contains(report.Used, s) || slices.Contains(r.NotModelled, key+"="+s.Value)
	})
	return report
}

func (r *forecastReport) lines(result forecast.Result) []string {
	var lines []string
	for _, warning := range r.Warnings {
		lines = append(lines, inspect.Fold("", "Warning: "+warning)...)
	}
	if len(r.NotModelled) > 0 {
		note := forecast.Say("forecast.not-modelled", "items", strings.Join(r.NotModelled, ", "))
		lines = append(lines, inspect.Fold("", note.EN)...)
	}
	lines = append(lines, forecast.Say("forecast.guaranteed").EN)
	for _, section := range form.Answers(result, amount.EN, "") {
		lines = append(lines, section.Title)
		for _, text := range section.Lines {
			lines = append(lines, settingsRow(plainSpaces.Replace(text))...)
		}
	}
	lines = append(lines,
		"Set the workload with -messages, -record, -partitions, -replicas and -live.")
	return append(lines, r.Settings.lines()...)
}
