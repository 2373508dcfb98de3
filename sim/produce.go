package sim

import (
	"cmp"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/record"
	"highwater/sim/line"
	"highwater/sim/world"
)

const (
	// drainLimit is how long a burst waits for the answers after its last send has returned.
	drainLimit = 10 * api.Minute
	// burstLimit is how long a burst may take from its first record to its last: all that falls due
	// in it is a part of its one step.
	burstLimit = 30 * api.Day
	// bytesMax is how many bytes of values one line may send, sentMax how many bytes all lines of a
	// history may: its worlds are kept, and a shared link must not fill the memory of a page.
	bytesMax = 64 << 20
	sentMax  = 256 << 20
	// recordBytes is about what a record takes besides its key and value.
	recordBytes = 64
)

// produce sends records. Produce lets time run until all of them are answered and is one step;
// Send only makes the calls.
func (s *step) produce(c *world.Command) error {
	p, topic, err := s.target(c)
	if err != nil {
		return err
	}
	n := int64(len(c.Records))
	if n == 0 {
		n = c.Count
	}
	if c.Size > 0 && n*c.Size > bytesMax {
		return &line.Error{Key: line.ErrManyBytes, Got: itoa(n * c.Size), Form: line.FormMost,
			High: bytesMax}
	}
	if most := burstLimit / api.Span(max(n, 1)); c.Span > most {
		return &line.Error{Key: line.ErrRange, Got: c.Span.String(), Form: line.FormSpan,
			Want: most.String()}
	}
	if err := s.room(weight(c, n)); err != nil {
		return err
	}
	s.askForTopic(p.ID, c.Topic, topic)
	s.warm(p.ID, s.topicAsKnown(p.ID, topic))
	s.quiet = c.Verb == world.Produce
	id := p.ID
	start := s.w.Now
	for i := range n {
		s.runUntil(start.Add(api.Span(i) * c.Span))
		r := makeRecord(c, i)
		if sent, keys := s.client(id).Sent, c.KeyNames; len(keys) > 0 {
			number := sent + max(c.First, 1)
			r.Key, r.Value = []byte(keys[sent%int64(len(keys))]), []byte("#"+itoa(number))
		}
		s.call(id, api.TP{Topic: s.topicAsKnown(id, topic), Partition: c.Part}, r)
	}
	if s.quiet {
		s.drain(id)
	}
	return nil
}

// room takes the bytes that records need out of what a history may send.
func (s *step) room(bytes int64) error {
	sent := *s.sent + bytes
	if sent > sentMax {
		return &line.Error{Key: line.ErrManySent, Got: itoa(sent), Form: line.FormMost,
			High: sentMax}
	}
	*s.sent = sent
	return nil
}

// weight is about how many bytes the n records of a command take.
func weight(c *world.Command, n int64) int64 {
	total := n * (recordBytes + int64(len(c.Key)+len(c.Value)) + max(c.Size, 0))
	for _, key := range c.KeyNames {
		total += n * int64(len(key))
	}
	for i := range c.Records {
		total += int64(len(c.Records[i].Key) + len(c.Records[i].Value))
	}
	return total
}

// target finds the client and the topic, and checks the partition.
func (s *step) target(c *world.Command) (*world.Producer, int32, error) {
	p := s.w.Producer(c.Who)
	if p == nil || p.Client.Closed {
		return nil, 0, s.noClient(c.Who)
	}
	topic, err := s.clientTopic(c.Topic, c.Part, true)
	return p, topic, cmp.Or(err, s.checkPartitioner(p, c))
}

// checkPartitioner refuses records whose partition the application's own code would choose.
func (s *step) checkPartitioner(p *world.Producer, c *world.Command) error {
	topic, config := s.home().Image().TopicIndex(c.Topic), &p.Client.Config
	if !config.HasOwnPartitioner() || c.Part >= 0 || s.home().Partition(topic, 1) == nil {
		return nil
	}
	return &line.Error{Key: line.ErrSetting, Got: "partitioner.class=" + config.Partitioner +
		" is not modelled: give the partition= that it would choose"}
}

// call sends a new record.
func (s *step) call(id api.NodeID, tp api.TP, r record.Record) {
	p := s.client(id)
	p.Sent++
	p.Sends.Take(s.w.Now, p.Client.NextSend, tp, &r)
	s.hand(id, tp, r)
}

// hand is one call of KafkaProducer.send with the turns of the sender thread that follow at once.
func (s *step) hand(id api.NodeID, tp api.TP, r record.Record) {
	p := s.client(id)
	s.endIdling(p)
	s.work += 4 + int64(len(r.Value))/1000
	send, e := p.Client.Send(s.w.Now, tp, r)
	s.observeSend(id, int64(send), tp, &r)
	s.apply(id, e)
	s.clientActs(id)
}

// drain lets time run until every batch of the client is final.
func (s *step) drain(id api.NodeID) {
	s.draining = id
	limit := s.w.Now.Add(drainLimit)
	for s.fell < fallsMax && !answered(&s.client(id).Client) {
		at, ok := s.nextAt()
		if !ok || at > limit {
			return
		}
		blocked := len(s.client(id).Client.Calls)
		s.runUntil(at)
		if len(s.client(id).Client.Calls) < blocked { // each send may block for max.block.ms
			limit = s.w.Now.Add(drainLimit)
		}
	}
}

// makeRecord is the i-th record that a command asks for, counted from 0.
func makeRecord(c *world.Command, i int64) record.Record {
	r := record.Record{Timestamp: -1}
	if len(c.Times) > 0 {
		r.Timestamp = api.Start.MS() + c.Times[i]
	}
	if len(c.Records) > 0 {
		kv := &c.Records[i]
		if !kv.NoKey {
			r.Key = []byte(kv.Key)
		}
		if !kv.Null {
			r.Value = []byte(kv.Value)
		}
		return r
	}
	n := c.First + i
	if c.HasKey {
		r.Key = []byte(expand(c.Key, n))
	}
	switch {
	case c.Null:
	case c.Size >= 0:
		r.Value = fill(c.Fill, c.Size, n)
	default:
		r.Value = []byte(expand(c.Value, n))
	}
	return r
}

// expand replaces %d and %03d by a number.
func expand(pattern string, n int64) string {
	at := strings.IndexByte(pattern, '%')
	if at < 0 {
		return pattern
	}
	width, rest := 0, pattern[at+1:]
	for len(rest) > 0 && rest[0] >= '0' && rest[0] <= '9' && width < 10 {
		width = width*10 + int(rest[0]-'0')
		rest = rest[1:]
	}
	if len(rest) == 0 || rest[0] != 'd' {
		return pattern
	}
	digits := strconv.FormatInt(n, 10)
	if short := min(width, 20) - len(digits); short > 0 {
		digits = strings.Repeat("0", short) + digits
	}
	return pattern[:at] + digits + expand(rest[1:], n)
}

// fill makes a value of a size. Equal numbers give equal values.
func fill(kind world.Fill, size, n int64) []byte {
	out := make([]byte, size)
	rand := api.Rand(uint64(n) * 2654435761)
	switch kind {
	case world.FillJSON:
		text := `{"order":` + itoa(n) + `,"customer":"c-` + itoa(rand.Below(400)) +
			`","status":"` + [...]string{"created", "paid", "shipped", "returned"}[rand.Below(4)] +
			`","total":` + itoa(100+rand.Below(90_000)) + `,"currency":"EUR","lines":[`
		for i := int64(1); int64(len(text)) < size; i++ {
			text += `{"sku":"sku-` + itoa(1000+rand.Below(300)) + `","quantity":` +
				itoa(1+rand.Below(5)) + `,"price":` + itoa(100+rand.Below(9_900)) + `},`
		}
		copy(out, text)
	case world.FillUniform:
		done := copy(out, `{"order":`+itoa(n)+`,"status":"paid","currency":"EUR","lines":[`)
		for done < len(out) {
			done += copy(out[done:], `{"sku":"sku-1000","quantity":1,"price":990},`)
		}
	case world.FillNoise:
		for i := range out {
			out[i] = byte(rand.Next())
		}
	default:
		for done := copy(out, "x"); done < len(out); {
			done += copy(out[done:], out[:done])
		}
	}
	return out
}
