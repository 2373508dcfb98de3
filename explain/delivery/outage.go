package delivery

import (
	"highwater/core/connection"
	"highwater/core/producer"
	"highwater/explain/forecast"
)

// Times in milliseconds.
const (
	second = 1000
	minute = 60 * second
	// lastAttempt is set aside for connecting, fetching metadata and writing after the outage.
	lastAttempt = second
)

// rebootstrap is the strategy with which a client that reaches no broker forgets its metadata.
const rebootstrap = "rebootstrap"

// Jitter changes a growing pause by up to a fifth. These are percentages.
const (
	shortestPause = 80
	usualPause    = 100
	longestPause  = 120
)

// pause precedes a retry, of which the first is number 0.
func pause(c producer.Config, retry int32, percent int64) int64 {
	ms := connection.ExponentialMS(c.RetryBackoffMS, c.RetryBackoffMaxMS, retry)
	if c.RetryBackoffMaxMS <= c.RetryBackoffMS {
		return ms
	}
	return min(ms*percent/100, c.RetryBackoffMaxMS)
}

// pauses is the time that a number of retries takes if each is rejected at once.
func pauses(c producer.Config, retries int32, percent int64) (sum int64) {
	const doublings = 32 // after which any pause has reached its maximum
	for retry := range min(retries, doublings) {
		sum += pause(c, retry, percent)
	}
	return sum + int64(max(retries-doublings, 0))*pause(c, doublings, percent)
}

// beforeDeadline is the longest outage after which a record is still written in time. The record
// may have lingered before it. After it, the producer may wait to reconnect, and then to retry or
// to ask for the new leader.
func beforeDeadline(c producer.Config, deadline int64) int64 {
	waits := c.LingerMS + c.ReconnectBackoffMaxMS + c.RetryBackoffMaxMS + lastAttempt
	return roundDown(max(deadline-waits, 0))
}

func roundDown(ms int64) int64 {
	for _, step := range []int64{60 * minute, minute, second, 100} {
		if ms >= 10*step {
			return ms - ms%step
		}
	}
	return ms
}

// deadline is how long a record may wait, and the setting that says so.
func (s Settings) deadline(c producer.Config) (name string, ms int64) {
	if limit := int64(c.TransactionTimeoutMS); s.transactional() && limit < c.DeliveryTimeoutMS {
		return TransactionTimeout, limit
	}
	if s.before(Java21) {
		return RequestTimeout, c.DeliveryTimeoutMS
	}
	return DeliveryTimeout, c.DeliveryTimeoutMS
}

// outage returns the verdict, and the time for which a partition can refuse writes or connections
// without a failed send.
func (s Settings) outage(c producer.Config) (v Verdict, survives int64) {
	name, deadline := s.deadline(c)
	v = Verdict{Kind: Outage, Decides: name}
	survives = beforeDeadline(c, deadline)
	args := []any{"name", v.Decides, "deadline", deadline, "n", int64(c.Retries)}
	switch retrying := pauses(c, c.Retries, shortestPause); {
	case c.Acks == 0:
		v.Decides, survives = Acks, 0
		v.Why = forecast.Say("delivery.outage.unnoticed")
	case c.Retries == 0:
		v.Decides, survives = Retries, 0
		v.Why = forecast.Say("delivery.outage.no-retries", args...)
	case retrying < survives:
		v.Decides, survives = Retries, roundDown(retrying)
		v.Why = forecast.Say("delivery.outage.retries", args...)
	case v.Decides == TransactionTimeout:
		v.Why = forecast.Say("delivery.outage.transaction", args...)
		v.Cure = forecast.Say("delivery.cure.transaction")
	default:
		v.Why = forecast.Say("delivery.outage.deadline", args...)
		v.Cure = forecast.Say("delivery.cure.deadline", args...)
	}
	if v.Decides == Retries {
		v.Cure = forecast.Say("delivery.cure.retries")
	}
	v.Value = outageWords(survives)
	return v, survives
}

// unreachable is outage for a cluster of which no broker answers. After a rebootstrap, which can
// come at once, send() has no metadata and waits for it only for max.block.ms.
func (s Settings) unreachable(c producer.Config, leader Verdict, survives int64) (Verdict, int64) {
	v := Verdict{Kind: Unreachable, Decides: leader.Decides, Value: leader.Value,
		Why: forecast.Say("delivery.unreachable.same")}
	if leader.Decides == Retries && c.Retries > 0 { // waiting for a connection uses up none
		name, deadline := s.deadline(c)
		survives = beforeDeadline(c, deadline)
		v.Decides = name
		v.Value = outageWords(survives)
		v.Why = forecast.Say("delivery.unreachable.waits", "name", name, "deadline", deadline)
	}
	forgets := !s.before(Java37) && s.outside(Recovery) == rebootstrap
	blocked := beforeDeadline(c, c.MaxBlockMS)
	if !forgets || blocked >= survives {
		return v, survives
	}
	v.Decides = MaxBlock
	v.Value = outageWords(blocked)
	v.Why = forecast.Say("delivery.unreachable.forgets", "block", c.MaxBlockMS)
	return v.curedBy("block"), blocked
}

func outageWords(survives int64) forecast.Text {
	if survives == 0 {
		return forecast.Say("delivery.no-outage")
	}
	return forecast.Say("delivery.up-to", "time", survives)
}

// buffer says at which rate of writes the buffer lasts for as long as a record can wait.
func (s Settings) buffer(c producer.Config) forecast.Text {
	const year = 365 * 24 * 60 * minute
	_, deadline := s.deadline(c)
	outage := beforeDeadline(c, deadline)
	key := "delivery.buffer"
	if c.MaxBlockMS > year {
		key = "delivery.buffer-blocks"
	}
	return forecast.Say(key, "rate", c.BufferMemory*second/outage, "time", outage,
		"block", c.MaxBlockMS)
}
