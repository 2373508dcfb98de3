package delivery

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"highwater/explain/forecast"
	"highwater/sim/quantity"
	"highwater/text/amount"
)

// The names of the fields. All but Client and Transactional are Kafka's configs.
const (
	Client             = "client"
	Acks               = "acks"
	Idempotence        = "enable.idempotence"
	Retries            = "retries"
	InFlight           = "max.in.flight.requests.per.connection"
	DeliveryTimeout    = "delivery.timeout.ms"
	RequestTimeout     = "request.timeout.ms"
	Backoff            = "retry.backoff.ms"
	BackoffMax         = "retry.backoff.max.ms"
	ReconnectMax       = "reconnect.backoff.max.ms"
	Linger             = "linger.ms"
	BufferMemory       = "buffer.memory"
	MaxBlock           = "max.block.ms"
	BatchSize          = "batch.size"
	Compression        = "compression.type"
	Transactional      = "transactional"
	TransactionTimeout = "transaction.timeout.ms"
	Recovery           = "metadata.recovery.strategy"
)

// The names of the fields that are configs of the topic or the broker.
const (
	Replicas       = "replication.factor"
	MinISR         = "min.insync.replicas"
	Unclean        = "unclean.leader.election.enable"
	TransactionMax = "transaction.max.timeout.ms"
)

// ClusterSettings are the fields that a topic or a broker has, and not the client.
func ClusterSettings() []string { return []string{Replicas, MinISR, Unclean, TransactionMax} }

// The values of Client. Java's releases are grouped by their defaults and rules.
const (
	Java40 = "Java-4.x"
	Java37 = "Java-3.7-3.9"
	Java30 = "Java-3.0-3.6"
	Java21 = "Java-2.1-2.8"
	Java10 = "Java-1.0-2.0"

	Librdkafka  = "librdkafka"
	DotNet      = ".NET"
	KafkaPython = "kafka-python"
	Sarama      = "Sarama"
	KafkaJS     = "KafkaJS"
	KafkaGo     = "kafka-go"
	RubyKafka   = "ruby-kafka"
	Scala       = "Scala-0.8"
	Other       = "other"
)

// javaClients begins with the newest.
var javaClients = []string{Java40, Java37, Java30, Java21, Java10}

// Field is one input. It has Choices or a Range.
type Field struct {
	Name    string
	Choices []string
	Range   quantity.Range
	// Advanced marks a field that a form folds away.
	Advanced bool
}

var (
	intTime  = quantity.Range{Unit: quantity.Milliseconds, High: math.MaxInt32}
	brokers  = quantity.Range{Unit: quantity.Count, Low: 1, High: math.MaxInt32}
	longTime = quantity.Range{Unit: quantity.Milliseconds, High: math.MaxInt64}
)

var fields = [...]Field{
	{Name: Client, Choices: slices.Concat(javaClients,
		[]string{Librdkafka, DotNet, KafkaPython, Sarama, KafkaJS, KafkaGo, RubyKafka,
			Scala, Other})},
	{Name: Acks, Choices: []string{"all", "1", "0"}},
	{Name: Idempotence, Choices: []string{"true", "false"}},
	{Name: Retries, Range: quantity.Range{Unit: quantity.Count, High: math.MaxInt32}},
	{Name: InFlight, Range: quantity.Range{Unit: quantity.Count, Low: 1, High: math.MaxInt32}},
	{Name: DeliveryTimeout, Range: intTime},
	{Name: RequestTimeout, Range: intTime},
	{Name: Backoff, Range: intTime, Advanced: true},
	{Name: BackoffMax, Range: intTime, Advanced: true},
	{Name: ReconnectMax, Range: intTime, Advanced: true},
	{Name: Linger, Range: intTime, Advanced: true},
	{Name: BufferMemory, Range: quantity.Range{Unit: quantity.Bytes, High: 1 << 40},
		Advanced: true},
	{Name: MaxBlock, Range: longTime, Advanced: true},
	{Name: BatchSize, Range: quantity.Range{Unit: quantity.Bytes, High: math.MaxInt32},
		Advanced: true},
	{Name: Compression, Choices: []string{"none", "gzip", "snappy", "lz4", "zstd"}, Advanced: true},
	{Name: Transactional, Choices: []string{"false", "true"}, Advanced: true},
	{Name: TransactionTimeout, Range: intTime, Advanced: true},
	{Name: Recovery, Choices: []string{rebootstrap, "none"}, Advanced: true},
	{Name: Replicas, Range: brokers},
	{Name: MinISR, Range: brokers},
	{Name: Unclean, Choices: []string{"false", "true"}, Advanced: true},
	{Name: TransactionMax, Range: intTime, Advanced: true},
}

// Fields lists the inputs in the order of a form.
func Fields() []Field { return slices.Clone(fields[:]) }

func index(name string) int {
	return slices.IndexFunc(fields[:], func(f Field) bool { return f.Name == name })
}

// IsConfig reports whether the simulated producer has a config of the field's name.
func (f Field) IsConfig() bool {
	return f.hasKafkasName() && f.Name != Recovery && !slices.Contains(ClusterSettings(), f.Name)
}

func (f Field) hasKafkasName() bool { return f.Name != Client && f.Name != Transactional }

// RefusesCase reports whether the Java client throws for a value that is right but for its case.
func RefusesCase(name, value string) bool {
	lower := strings.ToLower(value)
	return (name == Acks || name == Compression) && value != lower &&
		slices.Contains(fields[index(name)].Choices, lower)
}

// Title is the name of a config, and plain words for any other field.
func (f Field) Title() forecast.Text {
	if f.hasKafkasName() {
		return forecast.Text{EN: f.Name, RU: f.Name}
	}
	return forecast.Say("delivery.field." + f.Name)
}

// Takes says which values the field takes.
func (f Field) Takes() forecast.Text {
	if list := strings.Join(f.Choices, ", "); list != "" {
		return forecast.Text{EN: list, RU: list}
	}
	return forecast.Say("delivery.takes."+string(f.Range.Unit),
		"low", f.Range.Low, "high", f.Range.High)
}

// Read spells a value as Kafka does. Its error never quotes the text.
func (f Field) Read(text string) (string, error) {
	text = quantity.Bare(text)
	if f.Name == Acks && text == "-1" {
		text = "all"
	}
	for _, choice := range f.Choices {
		if strings.EqualFold(choice, text) {
			return choice, nil
		}
	}
	unit := f.Range.Unit
	n, ok := unit.Parse(text)
	if quantity.IsUnlimited(text) {
		n, ok = f.Range.High, true
	}
	switch {
	case f.Choices != nil || !ok || !f.Range.Has(n):
		return "", f.refusal("delivery.bad-value")
	case unit.OtherReading(text) != "":
		return "", f.refusal("delivery.ambiguous")
	}
	return unit.Text(n), nil
}

// Words is a result of Read, for a reader.
func (f Field) Words(text string, lang amount.Lang) string {
	n, err := strconv.ParseInt(text, 10, 64)
	switch {
	case f.Choices != nil || err != nil:
		return text
	case n == math.MaxInt64:
		return "∞"
	}
	return f.Range.Unit.Words(lang, n)
}

func (f Field) refusal(key string) error {
	return &forecast.Error{Field: f.Name,
		Text: forecast.Say(key, "name", f.Title(), "takes", f.Takes())}
}
