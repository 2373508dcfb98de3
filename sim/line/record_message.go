package line

import (
	"highwater/core/api"
	"highwater/sim/world"
)

// ofRecord are the arguments with which drop and delay name a message by what it is for: a
// producer's by its record, and a member's by its API.
func ofRecord() []Spec {
	var apis []string
	for _, kind := range api.ConsumerRequests {
		apis = append(apis, kind.String())
	}
	return []Spec{{Name: "of", Kind: IsName}, number("send", 1, offsetMax),
		number("attempt", 1, offsetMax), choice("api", apis...)}
}

func isOfRecord(message string) bool { return message == "request" || message == "response" }

// messageFault reads a drop or a delay. A message in flight takes none of a record's arguments.
func (l Line) messageFault(c world.Command) (world.Command, error) {
	c.Verb = world.DropMessage
	if l.Verb == "delay" {
		c.Verb, c.Span = world.DelayMessage, l.span("by", 0)
	}
	message, _ := l.Get("message")
	isNamed := isOfRecord(l.Value("message"))
	_, isOfMember := l.Get("api")
	for _, spec := range ofRecord() {
		a, isGiven := l.Get(spec.Name)
		isOfProducer := spec.Name == "send" || spec.Name == "attempt"
		if isGiven && isOfProducer && isOfMember {
			return c, &Error{Key: ErrTogether, Col: a.Col, Got: spec.Name,
				Want: "response of=CLIENT api=OffsetCommit"}
		}
		if isGiven && !isNamed {
			return c, &Error{Key: ErrTogether, Col: a.Col, Got: spec.Name,
				Want: "response of=CLIENT send=N"}
		}
		if !isGiven && isNamed && (spec.Name == "of" || spec.Name == "send" && !isOfMember) {
			return c, &Error{Key: ErrMissing, Col: message.Col, Got: spec.Name,
				Want: "response of=CLIENT send=N"}
		}
	}
	if !isNamed {
		return c, nil
	}
	if by, isDelay := l.Get("by"); isDelay && c.Span <= 0 {
		return c, &Error{Key: ErrRange, Col: by.Col, Got: by.Text(), Want: "by > 0"}
	}
	c.How, c.Who = l.Value("message"), l.Value("of")
	c.First, c.Count = l.Number("send", 0), l.Number("attempt", 1)
	for _, kind := range api.ConsumerRequests {
		if kind.String() == l.Value("api") {
			c.API = kind
		}
	}
	return c, nil
}

// message prints the message of a drop or a delay.
func (b *builder) message(c world.Command) *builder {
	if c.How == "" {
		return b.words(messageName(c))
	}
	if c.API != api.Produce {
		return b.words(c.How).text("of", c.Who).text("api", c.API.String())
	}
	return b.words(c.How).text("of", c.Who).number("send", c.First, 0).number("attempt", c.Count, 1)
}
