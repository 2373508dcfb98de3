package delivery

import (
	"cmp"
	"slices"
	"strings"

	"highwater/core/producer"
	"highwater/explain/forecast"
)

// Kind is the question that a verdict answers.
type Kind string

// The kinds, in the order of an answer.
const (
	Loss      Kind = "loss"
	Duplicate Kind = "duplicate"
	Reorder   Kind = "reorder"
	// Outage is one partition's, while some broker answers. Unreachable is that of all brokers.
	Outage      Kind = "outage"
	Unreachable Kind = "unreachable"
)

// Risk says whether a kind of damage can happen under the answer's assumptions.
type Risk string

// The risks. Rare damage needs a request that arrives after the producer has closed its connection.
const (
	Cannot Risk = "cannot"
	Rare   Risk = "rare"
	Can    Risk = "can"
)

// Verdict answers one question. Those on outages have no Risk.
type Verdict struct {
	Kind Kind
	Risk Risk
	// HasExceptions limits a Cannot to the time before a send fails, or a leader has forgotten a
	// retried batch. Either can make the producer bump its epoch.
	HasExceptions bool
	// Decides is the field on which it rests.
	Decides    string
	Value, Why forecast.Text
	// Cure has its price. It is empty if there is nothing to cure, or another verdict has it.
	Cure  forecast.Text
	Scene Scene
}

// Title names the question.
func (v Verdict) Title() forecast.Text {
	if v.Kind == Outage && v.Decides == Retries {
		return forecast.Say("delivery.title.rejected")
	}
	return forecast.Say("delivery.title." + string(v.Kind))
}

// Answer has no verdicts if the client is not Java's, or if it would not work at all.
type Answer struct {
	Headline, Explanation, Conditions forecast.Text
	Verdicts                          []Verdict
	// Main is the verdict with which the headline begins.
	Main Verdict
	// Survives is a partition's outage in milliseconds, and SurvivesUnreachable the cluster's.
	Survives, SurvivesUnreachable int64
	// Buffer is the rate of writes at which the buffer lasts while a leader is down.
	Buffer      forecast.Text
	Assumptions []forecast.Text
}

// Answer derives the verdicts from Kafka's rules, without simulating.
func (s Settings) Answer() Answer {
	c, err := s.Config()
	switch {
	case !s.isJava():
		headline := forecast.Say("delivery.other-client", "client", s.Client())
		if s.Client() == Other {
			headline = forecast.Say("delivery.unknown-client")
		}
		return Answer{Headline: headline,
			Explanation: forecast.Say("delivery.other-client-why"), Main: Verdict{Decides: Client}}
	case err != nil:
		return Answer{Headline: forecast.Say("delivery.refused"),
			Explanation: forecast.Say("delivery.refused-why", "message", err.Error())}
	case c.BufferMemory < max(int64(c.BatchSize), 1):
		return Answer{Headline: forecast.Say("delivery.no-room"),
			Explanation: forecast.Say("delivery.no-room-why"), Main: Verdict{Decides: BufferMemory}}
	case s.transactional() && int64(c.TransactionTimeoutMS) > s.number(TransactionMax):
		return Answer{Headline: forecast.Say("delivery.refused"),
			Explanation: forecast.Say("delivery.transaction-too-long",
				"timeout", int64(c.TransactionTimeoutMS), "limit", s.number(TransactionMax)),
			Main: Verdict{Decides: TransactionMax}}
	}
	outage, survives := s.outage(c)
	unreachable, survivesUnreachable := s.unreachable(c, outage, survives)
	a := Answer{
		Explanation: s.idempotence(c),
		Conditions:  s.conditions(),
		Verdicts:    []Verdict{s.loss(c), duplicate(c), reorder(c), outage, unreachable},
		Survives:    survives,
		Assumptions: s.assumptions(c),

		SurvivesUnreachable: survivesUnreachable,
	}
	if survives > 0 {
		a.Buffer = s.buffer(c)
	}
	for i, v := range a.Verdicts {
		a.Verdicts[i].Scene = sceneOf(c, v)
	}
	a.sumUp()
	if slices.Contains(ClusterSettings(), a.Main.Decides) {
		a.Explanation = a.Main.Why
	}
	return a
}

// sumUp puts the damage that ordinary failures can do into the headline, or else the outage.
func (a *Answer) sumUp() {
	var harms []string
	for _, v := range a.Verdicts {
		if harms == nil && v.Kind != Unreachable {
			a.Main = v
		}
		if v.Risk == Can {
			harms = append(harms, string(v.Kind))
		}
	}
	key := "safe"
	if a.Survives == 0 {
		key = "fragile"
	} else if a.Main.Decides == Retries {
		key = "few-retries"
	} else if a.SurvivesUnreachable == 0 {
		key = "safe-if-reachable"
	} else if a.SurvivesUnreachable < a.Survives {
		key = "safe-two-times"
	}
	key = cmp.Or(strings.Join(harms, "-"), key)
	a.Headline = forecast.Say("delivery.headline."+key, "time", a.Survives,
		"unreachable", a.SurvivesUnreachable)
}

func verdict(kind Kind, risk Risk, decides, reason string) Verdict {
	return Verdict{Kind: kind, Risk: risk, Decides: decides,
		Value: forecast.Say("delivery.risk." + string(risk)),
		Why:   forecast.Say("delivery.why." + reason)}
}

func (v Verdict) curedBy(cure string) Verdict {
	v.Cure = forecast.Say("delivery.cure." + cure)
	return v
}

func (s Settings) loss(c producer.Config) Verdict {
	switch c.Acks {
	case 0:
		return verdict(Loss, Can, Acks, "no-response").curedBy("acks")
	case 1:
		return verdict(Loss, Can, Acks, "leader-only").curedBy("acks")
	}
	switch {
	case s.number(Replicas) == 1:
		return verdict(Loss, Can, Replicas, "one-replica").curedBy("replicas")
	case s.number(MinISR) == 1:
		return verdict(Loss, Can, MinISR, "one-in-sync").curedBy("min-isr")
	case s.outside(Unclean) == "true":
		return verdict(Loss, Can, Unclean, "unclean").curedBy("clean")
	}
	return verdict(Loss, Cannot, Acks, "replicated")
}

// conditions name those settings of the topic that are only assumed.
func (s Settings) conditions() forecast.Text {
	var guesses []string
	for _, name := range []string{Replicas, MinISR, Unclean} {
		if !s.has(name) && s.number(Replicas) > 1 {
			guesses = append(guesses, "`"+name+"="+s.outside(name)+"`")
		}
	}
	application := forecast.Say("delivery.conditions")
	if guesses == nil {
		return application
	}
	return forecast.Say("delivery.conditions-topic", "settings", strings.Join(guesses, ", "),
		"rest", application)
}

// Deciding names the fields on which the headline rests. One that names no harm rests on all: each
// can shorten the outage, or keep the client from starting.
func (s Settings) Deciding() (names []string) {
	switch main := s.Answer().Main; {
	case main.Kind == Outage:
		for _, f := range fields {
			names = append(names, f.Name)
		}
	case main.Kind != Loss && main.Risk == Can:
		names = []string{Replicas, MinISR, Unclean}
	}
	return append(names, Acks, Idempotence, Retries, InFlight)
}

func duplicate(c producer.Config) Verdict {
	switch {
	case c.EnableIdempotence:
		v := verdict(Duplicate, Cannot, Idempotence, "recognised")
		v.Value, v.HasExceptions = forecast.Say("delivery.exceptions"), true
		return v
	case c.Acks == 0:
		return verdict(Duplicate, Cannot, Acks, "nothing-to-retry")
	case c.Retries == 0:
		return verdict(Duplicate, Cannot, Retries, "sent-once")
	}
	return verdict(Duplicate, Can, Idempotence, "retried").curedBy("idempotence")
}

func reorder(c producer.Config) Verdict {
	switch {
	case c.EnableIdempotence:
		return verdict(Reorder, Cannot, Idempotence, "numbered")
	case c.Acks == 0 || c.Retries == 0:
		return verdict(Reorder, Rare, Idempotence, "late").curedBy("idempotence")
	case c.MaxInFlight == 1:
		return verdict(Reorder, Rare, InFlight, "one-in-flight")
	}
	return verdict(Reorder, Can, InFlight, "overtaken").curedBy("order")
}

// idempotence says whether it is on, and why.
func (s Settings) idempotence(c producer.Config) forecast.Text {
	cause := InFlight
	switch {
	case c.EnableIdempotence && (s.has(Idempotence) || s.transactional()):
		return forecast.Say("delivery.idempotence-on")
	case c.EnableIdempotence:
		return forecast.Say("delivery.idempotence-default")
	case s.has(Idempotence):
		return forecast.Say("delivery.idempotence-off")
	case s.before(Java30):
		return forecast.Say("delivery.idempotence-old")
	case c.Acks != -1:
		cause = Acks
	case c.Retries == 0:
		cause = Retries
	}
	return forecast.Say("delivery.idempotence-silent", "setting", cause+"="+s.Given(cause))
}

func (s Settings) assumptions(c producer.Config) (list []forecast.Text) {
	add := func(applies bool, name string) {
		if applies {
			list = append(list, forecast.Say("delivery.assumes."+name))
		}
	}
	add(true, "topic")
	add(!s.has(MinISR), "min-isr")
	add(true, "application")
	add(c.EnableIdempotence, "known")
	add(s.transactional(), "committed")
	add(true, "outage")
	add(s.before(Java21), "old")
	return list
}

// CannotWork reports whether a Java producer with these settings does not start, or cannot send.
func (s Settings) CannotWork() bool { return s.isJava() && s.Answer().Verdicts == nil }
