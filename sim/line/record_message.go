package line

import "highwater/sim/world"

// ofRecord are the arguments with which drop and delay name a message by the record that it is for.
func ofRecord() []Spec {
	return []Spec{{Name: "of", Kind: IsName}, number("send", 1, offsetMax),
		number("attempt", 1, offsetMax)}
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
	for _, spec := range ofRecord() {
		a, isGiven := l.Get(spec.Name)
		if isGiven && !isNamed {
			return c, &Error{Key: ErrTogether, Col: a.Col, Got: spec.Name,
				Want: "response of=CLIENT send=N"}
		}
		if !isGiven && isNamed && spec.Name != "attempt" {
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
	return c, nil
}

// message prints the message of a drop or a delay.
func (b *builder) message(c world.Command) *builder {
	if c.How == "" {
		return b.words(messageName(c))
	}
	return b.words(c.How).text("of", c.Who).number("send", c.First, 0).number("attempt", c.Count, 1)
}
