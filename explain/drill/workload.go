package drill

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/explain/forecast"
	"highwater/sim/quantity"
	"highwater/text/amount"
)

// The names of the fields.
const (
	Tool        = "tool"
	Rate        = "rate"
	RecordSize  = "record"
	Bandwidth   = "bandwidth"
	Peak        = "peak"
	PeakLength  = "peak-length"
	RPO         = "rpo"
	OffsetReset = "auto.offset.reset"

	SyncGroups         = "sync.group.offsets.enabled"
	SyncInterval       = "sync.group.offsets.interval.seconds"
	CheckpointInterval = "emit.checkpoints.interval.seconds"
	OffsetLagMax       = "offset.lag.max"
	FlushInterval      = "offset.flush.interval.ms"
	Policy             = "replication.policy.class"
)

// The values of Tool.
const (
	MirrorMaker = "MirrorMaker2"
	Mirror      = "KIP-1279"
)

const (
	secondMS   = 1000
	daySeconds = 86_400
	percent    = 100

	policyPackage = "org.apache.kafka.connect.mirror."
	policySuffix  = "ReplicationPolicy"
	// unchanged is the text of the default workload.
	unchanged = "default"
)

// Field is one input. It has Choices, of which the first is the default, or a Range.
type Field struct {
	Name    string
	Choices []string
	Range   quantity.Range
	Default int64
	// OfMaker marks a setting of MirrorMaker 2, and Advanced a field that a form folds away.
	OfMaker, Advanced bool
}

func between(unit quantity.Unit, low, high int64) quantity.Range {
	return quantity.Range{Unit: unit, Low: low, High: high}
}

// Links leave out default values, so a default must never change.
var fields = [...]Field{
	{Name: Tool, Choices: []string{MirrorMaker, Mirror}},
	{Name: Rate, Default: 1000, Range: between(quantity.Count, 1, 10e6)},
	{Name: RecordSize, Default: 1000, Range: between(quantity.Bytes, 10, 10e6)},
	{Name: Bandwidth, Default: 2e6, Range: between(quantity.Bytes, 100, 1e12)},
	{Name: Peak, Default: 400, Range: between(quantity.Count, percent, 20*percent)},
	{Name: PeakLength, Default: 20 * secondMS,
		Range: between(quantity.Time, secondMS, daySeconds*secondMS)},
	{Name: RPO, Default: 5 * secondMS,
		Range: between(quantity.Time, secondMS, daySeconds*secondMS)},
	{Name: SyncGroups, Choices: []string{"false", "true"}, OfMaker: true},
	{Name: OffsetReset, Choices: []string{"latest", "earliest"}, Advanced: true},
	{Name: SyncInterval, Default: 60, Range: between(quantity.Count, 1, daySeconds),
		OfMaker: true, Advanced: true},
	{Name: CheckpointInterval, Default: 60, Range: between(quantity.Count, 1, daySeconds),
		OfMaker: true, Advanced: true},
	{Name: OffsetLagMax, Default: 100, Range: between(quantity.Count, 0, 1e9),
		OfMaker: true, Advanced: true},
	{Name: FlushInterval, Default: 60 * secondMS,
		Range:   between(quantity.Milliseconds, 100, daySeconds*secondMS),
		OfMaker: true, Advanced: true},
	{Name: Policy, Choices: []string{"Default", "Identity"}, OfMaker: true, Advanced: true},
}

// Fields lists the inputs in the order of a form.
func Fields() []Field { return slices.Clone(fields[:]) }

// Title is the name of a Kafka setting, and plain words for any other field.
func (f Field) Title(lang amount.Lang) string {
	if strings.Contains(f.Name, ".") {
		return f.Name
	}
	return forecast.Say("drill.field." + f.Name).In(lang)
}

// Takes says which values the field takes.
func (f Field) Takes(lang amount.Lang) string {
	if f.Choices != nil {
		return strings.Join(f.Choices, ", ")
	}
	return forecast.Say("drill.range", "low", f.Range.Unit.Words(lang, f.Range.Low),
		"high", f.Range.Unit.Words(lang, f.Range.High)).In(lang)
}

// perSecond removes the period from a rate. Mbps and Mb/s count bits.
var perSecond = strings.NewReplacer("Bps", "B", "bps", "bit", "b/s", "bit", "/s", "", "/с", "")

func (f Field) parse(text string) (int64, bool) {
	text = strings.TrimSpace(text)
	switch f.Name {
	case Rate, Bandwidth:
		text = perSecond.Replace(text)
	case Peak:
		text = strings.TrimSuffix(text, "%")
	case Policy:
		text = strings.TrimPrefix(text, "io.strimzi.kafka.connect.mirror.") // its former copy
		text = strings.TrimSuffix(strings.TrimPrefix(text, policyPackage), policySuffix)
	}
	if f.Choices != nil {
		i := slices.IndexFunc(f.Choices, func(c string) bool { return strings.EqualFold(c, text) })
		return int64(i), i >= 0
	}
	n, ok := f.Range.Unit.Parse(text)
	return n, ok && f.Range.Has(n)
}

// Workload is the values of the fields. The zero value has the defaults.
type Workload struct {
	changes [len(fields)]int64 // differences from the defaults
}

func index(name string) int {
	return slices.IndexFunc(fields[:], func(f Field) bool { return f.Name == name })
}

func (w Workload) value(name string) int64 {
	return fields[index(name)].Default + w.changes[index(name)]
}

// Text is a field's value for a command.
func (w Workload) Text(name string) string {
	if choices := fields[index(name)].Choices; choices != nil {
		return choices[w.value(name)]
	}
	return strconv.FormatInt(w.value(name), 10)
}

// Words is a field's value for a reader. With reads it back.
func (w Workload) Words(name string, lang amount.Lang) string {
	if f := fields[index(name)]; f.Choices == nil {
		return f.Range.Unit.Words(lang, w.value(name))
	}
	return w.Text(name)
}

// UsesMaker reports whether the tool is MirrorMaker 2.
func (w Workload) UsesMaker() bool { return w.Text(Tool) == MirrorMaker }

// Matters reports whether a field applies to the workload's tool.
func (w Workload) Matters(f Field) bool { return w.UsesMaker() || !f.OfMaker }

// With returns the workload with other values, as people write them. An error is a
// *forecast.Error. It gives the range, and never quotes a refused text.
func (w Workload) With(entries []forecast.Entry) (Workload, error) {
	for _, e := range entries {
		i := index(e.Name)
		if i < 0 {
			return w, unknownField()
		}
		f := fields[i]
		n, ok := f.parse(e.Text)
		if !ok {
			return w, refusal("drill.bad-value", "name", inBoth(f.Title), "range", inBoth(f.Takes))
		}
		if f.Range.Unit.OtherReading(e.Text) != "" {
			return w, refusal("drill.ambiguous", "name", inBoth(f.Title))
		}
		w.changes[i] = n - f.Default
	}
	if least := w.leastBandwidth(w.Scale()); w.value(Bandwidth) < least {
		return w, refusal("drill.narrow", "least", least)
	}
	return w, nil
}

func unknownField() error {
	var names []string
	for _, f := range fields {
		names = append(names, f.Name)
	}
	return refusal("drill.unknown", "names", strings.Join(names, ", "))
}

func refusal(key string, args ...any) error {
	return &forecast.Error{Text: forecast.Say(key, args...)}
}

func inBoth(words func(amount.Lang) string) forecast.Text {
	return forecast.Text{EN: words(amount.EN), RU: words(amount.RU)}
}

// String lists the values that differ from the defaults, as one word: tool:KIP-1279/rate:5000.
func (w Workload) String() string {
	var pairs []string
	for i, f := range fields {
		if w.changes[i] != 0 {
			pairs = append(pairs, f.Name+":"+w.Text(f.Name))
		}
	}
	return cmp.Or(strings.Join(pairs, "/"), unchanged)
}

// Parse reads what String writes.
func Parse(text string) (Workload, error) {
	var entries []forecast.Entry
	for pair := range strings.SplitSeq(text, "/") {
		name, value, _ := strings.Cut(pair, ":")
		if pair != unchanged && pair != "" {
			entries = append(entries, forecast.Entry{Name: name, Text: value})
		}
	}
	return Workload{}.With(entries)
}
