package delivery

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"

	"highwater/core/producer"
	"highwater/explain/forecast"
	"highwater/text/amount"
)

// Settings are the values that a producer is given. Kafka treats a given value differently from
// the same default. The zero value is a Java 4.x producer that is given nothing.
type Settings struct {
	given [len(fields)]string
}

// Of returns the settings of a simulated producer, as far as they differ from the defaults.
func Of(c producer.Config) (s Settings) {
	for i, f := range fields {
		value, _ := c.Get(f.Name)
		if standard, _ := producer.DefaultConfig().Get(f.Name); value != standard {
			s.given[i] = value
		}
	}
	if c.TransactionalID != "" {
		s.given[index(Transactional)] = "true"
	}
	return s
}

// With returns the settings with other values, as people write them. An empty text restores the
// default. An error is a *forecast.Error.
func (s Settings) With(entries []forecast.Entry) (_ Settings, err error) {
	for _, e := range entries {
		switch i := index(e.Name); {
		case i < 0:
			return s, unknownField()
		case strings.TrimSpace(e.Text) == "":
			s.given[i] = ""
		default:
			s.given[i], err = fields[i].Read(e.Text)
			if err != nil {
				return s, err
			}
		}
	}
	return s, nil
}

func unknownField() error {
	var names []string
	for _, f := range fields {
		names = append(names, f.Name)
	}
	text := forecast.Say("delivery.unknown", "names", strings.Join(names, ", "))
	return &forecast.Error{Text: text}
}

// Entries lists the given values, as Kafka spells them.
func (s Settings) Entries() (entries []forecast.Entry) {
	for i, f := range fields {
		if s.given[i] != "" {
			entries = append(entries, forecast.Entry{Name: f.Name, Text: s.given[i]})
		}
	}
	return entries
}

// Given is the value that a field was given, or "".
func (s Settings) Given(name string) string { return s.given[index(name)] }

func (s Settings) has(name string) bool { return s.Given(name) != "" }

// Client is the given one, or else the newest Java client.
func (s Settings) Client() string { return cmp.Or(s.Given(Client), Java40) }

func (s Settings) isJava() bool { return slices.Contains(javaClients, s.Client()) }

func (s Settings) before(release string) bool {
	return slices.Index(javaClients, s.Client()) > slices.Index(javaClients, release)
}

func (s Settings) transactional() bool { return s.Given(Transactional) == "true" }

// Matters reports whether the client has a field, and its value is known.
func (s Settings) Matters(f Field) bool {
	switch {
	case !s.isJava():
		return s.has(f.Name)
	case f.Name == BackoffMax, f.Name == Recovery:
		return !s.before(Java37)
	case f.Name == DeliveryTimeout:
		return !s.before(Java21)
	}
	return f.Name != TransactionTimeout && f.Name != TransactionMax || s.transactional()
}

// Words is the value in effect, for a reader. With reads it back.
func (s Settings) Words(f Field, lang amount.Lang) string {
	if !f.IsConfig() {
		return f.Words(s.outside(f.Name), lang)
	}
	c, _ := s.Config() // a refused config still has its values
	inEffect, _ := c.Get(f.Name)
	return f.Words(cmp.Or(s.Given(f.Name), inEffect), lang)
}

// assumed are the values of the fields that the simulated producer lacks, unless they are given.
// The first two are a common choice, and not Kafka's defaults.
var assumed = map[string]string{Replicas: "3", MinISR: "2", Unclean: "false",
	TransactionMax: "900000", Client: Java40, Transactional: "false", Recovery: rebootstrap}

// outside is the value in effect of such a field.
func (s Settings) outside(name string) string {
	if name == Recovery && s.before(Java40) { // KIP-899 added it, and KIP-1102 made it the default
		return cmp.Or(s.Given(name), "none")
	}
	return cmp.Or(s.Given(name), assumed[name])
}

func (s Settings) number(name string) int64 {
	n, _ := strconv.ParseInt(s.outside(name), 10, 64) // With has checked it
	return n
}

// Config is what the client works with. An error is its ConfigException.
func (s Settings) Config() (c producer.Config, err error) {
	c = s.defaults()
	for i, f := range fields {
		if f.IsConfig() && s.given[i] != "" && s.Matters(f) {
			c, err = c.With(f.Name, s.given[i])
			if err != nil {
				return c, err
			}
		}
	}
	tooMany := c.MaxInFlight > producer.MaxInFlightForIdempotence
	if s.before(Java40) && tooMany && !s.has(Idempotence) {
		c.EnableIdempotence = false // an error only from 4.0
	}
	if s.before(Java37) {
		c.RetryBackoffMaxMS = c.RetryBackoffMS // the pause grows only with KIP-580
	}
	c, _, err = c.Validate()
	// KafkaProducer.configureDeliveryTimeout raises the timeout no further.
	c.DeliveryTimeoutMS = min(c.DeliveryTimeoutMS, math.MaxInt32)
	return c, err
}

// defaults undoes KIP-1030, KIP-679 and KIP-91 for the releases before them. There, asking for
// idempotence also brings acks=all and retries.
func (s Settings) defaults() producer.Config {
	c := producer.DefaultConfig()
	if s.transactional() {
		c.TransactionalID = Transactional
	}
	if s.before(Java40) {
		c.LingerMS = 0
	}
	if s.before(Java21) {
		c.DeliveryTimeoutMS = 0 // Validate raises it to request.timeout.ms, which expired batches
	}
	if s.before(Java30) && s.Given(Idempotence) != "true" && !s.transactional() {
		c.EnableIdempotence = false
		c.Acks = 1
		if s.before(Java21) {
			c.Retries = 0
		}
	}
	return c
}
