package form

import (
	"slices"
	"strings"

	"highwater/book/link"
	"highwater/explain/drill"
	"highwater/explain/forecast"
	"highwater/text/amount"
)

// MirrorValues are the settings of MirrorMaker 2. The workload is typed in the drill itself.
type MirrorValues struct{ workload drill.Workload }

// With implements Values.
func (v MirrorValues) With(entries []forecast.Entry) (Values, error) {
	workload, err := v.workload.With(entries)
	return MirrorValues{workload: workload}, err
}

// Workload is the values.
func (v MirrorValues) Workload() drill.Workload { return v.workload }

// Entries implements Values.
func (v MirrorValues) Entries() (entries []forecast.Entry) {
	for _, f := range drill.Fields() {
		if text := v.workload.Text(f.Name); text != (drill.Workload{}).Text(f.Name) {
			entries = append(entries, forecast.Entry{Name: f.Name, Text: text})
		}
	}
	return entries
}

// Answer says what follows from the settings under any workload, and leaves numbers to the drill.
func (v MirrorValues) Answer(lang amount.Lang) *Answer {
	w := v.workload
	say := func(key string) string {
		return forecast.Say("box.mirror."+key, "sync", w.Words(drill.SyncInterval, lang),
			"checkpoint", w.Words(drill.CheckpointInterval, lang),
			"lag", w.Words(drill.OffsetLagMax, lang),
			"flush", w.Words(drill.FlushInterval, lang)).In(lang)
	}
	part := func(title, value string) Part {
		return Part{Title: say(title), Value: say(value), Lines: []string{say(value + "-why")}}
	}
	groups := "sync-" + w.Text(drill.SyncGroups)
	scene := link.To("sandbox").With("variant", "drill").With("set.workload", w.String())
	a := &Answer{Title: say("title"), Headline: say(groups), Explanation: say(groups + "-why"),
		Conditions: say("conditions"), Decides: drill.SyncGroups,
		Basis: forecast.Say("box.basis.mirror").In(lang),
		Scene: &Scene{Label: forecast.Say("box.see").In(lang), Note: say("scene"),
			Link: scene.Readable()},
		Parts: []Part{part("missing", "lag"), part("crash", "duplicates"),
			part("name", strings.ToLower(w.Text(drill.Policy)))}}
	ofWorkload := func(f drill.Field) bool { return !f.OfMaker && f.Name != drill.OffsetReset }
	for _, f := range slices.DeleteFunc(drill.Fields(), ofWorkload) {
		a.Fields = append(a.Fields, Field{Name: f.Name, Label: f.Title(lang), Verb: DrillVerb,
			Value: w.Words(f.Name, lang), Hint: f.Takes(lang), Choices: f.Choices})
	}
	return a
}
