package interval

import (
	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/eventview"
)

// firstWrites has an open interval from the first write to each partition.
func (h history) firstWrites() (all []Interval) {
	written := map[api.TP]bool{}
	for moment, e := range h.events() {
		tp := api.TP{Topic: e.Topic, Partition: e.Part}
		if e.Kind == event.Appended && !written[tp] {
			written[tp] = true
			all = append(all, Interval{From: moment, start: e})
		}
	}
	return all
}

// ages has the time since the first write of the run.
func (h history) ages(Name) []Interval {
	all := h.firstWrites()
	return all[:min(len(all), 1)]
}

// compactions last from a partition's first write until the cleaner first removes a record from it.
func (h history) compactions(Name) (all []Interval) {
	for _, v := range h.firstWrites() {
		for moment, e := range h.events() {
			if e.Kind == event.RecordRemoved && e.Topic == v.start.Topic && e.Part == v.start.Part {
				v.To = moment
				all = append(all, v)
				break
			}
		}
	}
	return all
}

// retentions last for retention.ms from a partition's first write, if its policy deletes by age.
func (h history) retentions(Name) (all []Interval) {
	const longestMS = int64(100 * 365 * api.Day / api.Millisecond) // more stands for no limit
	for _, v := range h.firstWrites() {
		config := h.trace.World(h.retentionStep(v)).Topics()[v.start.Topic].Config
		if !config.Delete || config.RetentionMs < 0 || config.RetentionMs > longestMS {
			continue
		}
		v.Config = "retention.ms"
		v.Configured = api.Span(config.RetentionMs) * api.Millisecond
		v.To = Moment{At: v.From.At.Add(v.Configured), Step: v.From.Step}
		all = append(all, v)
	}
	return all
}

// retentionStep is the step whose settings decide how long a first write is kept. Kafka applies a
// new retention.ms to old records too, so it is the one that deletes them, or else the stop.
func (h history) retentionStep(write Interval) int {
	for moment, e := range h.events() {
		isOfItsLog := e.Topic == write.start.Topic && e.Part == write.start.Part
		isBeforeStop := write.From.Step < moment.Step && moment.Step <= h.stop
		if isOfItsLog && isBeforeStop && deletesRecords(e) {
			return moment.Step
		}
	}
	return max(h.stop, write.From.Step)
}

// deletesRecords is false for a segment that only leaves a broker's disk, and stays in the store.
func deletesRecords(e *event.Event) bool {
	return e.Kind == event.RemoteRemoved ||
		e.Kind == event.SegmentRemoved && !eventview.RemovesLocalCopy(e)
}
