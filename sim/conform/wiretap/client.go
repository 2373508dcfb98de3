package wiretap

import (
	"fmt"
	"strconv"
	"strings"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/world"
)

// client is the producer that the application holds at the moment, with what was heard of it.
type client struct {
	name string
	// sends are its calls of send: what the recording calls them, in order.
	sends []string
	// ends are how they ended; told is how many of them a line has told.
	ends []event.Event
	told int
	// ids are the producer ids that it was given, asked the lines that tell of ids, asks its last
	// request for one. moved says that the one before was refused, and that it asked elsewhere.
	ids   []identity
	asked []int
	asks  request
	moved bool
	// closing is what closes its connections next: the application, or the one who broke them.
	closing world.Verb
	// sent, retried, failed and split are its metrics, drained the records of each batch.
	sent, retried, failed, split int64
	drained                      map[int64]int64
}

func (c *client) hear(e *event.Event) {
	switch e.Kind {
	case event.SendDone:
		c.ends = append(c.ends, *e)
		if e.Code != errcode.None {
			c.failed++
		}
	case event.ClientDrained:
		c.sent += e.B
		c.drained[e.From] = e.B
	case event.ClientRetry:
		c.retried += c.drained[e.From]
	case event.ClientSplit:
		c.split++
	case event.ClientEpoch:
		if e.Why == why.ProducerIDGiven {
			c.ids = append(c.ids, identity{c.asks, e.A, e.B})
		}
	}
}

// producer makes a producer, in place of the one before it. If the proxy did not take notes yet,
// its records go in the batches that lie in the log.
func (p *player) producer(args []string) error {
	p.nothingMore()
	made := world.Command{Verb: world.MakeProducer, Who: args[0]}
	if p.client.name != "" {
		made.Verb = world.RestartClient
	}
	for word := range strings.FieldsSeq(args[1] + " highwater.cold=true highwater.jitter=false") {
		k, v, _ := strings.Cut(word, "=")
		made.Settings = append(made.Settings, metadata.Setting{Key: k, Value: v})
	}
	wire, next := p.r.next(p.at, "wire "), p.r.next(p.at+1, "producer ")
	p.proxy.blind = wire < 0 || next >= 0 && wire > next
	if p.proxy.blind && p.r.has("dump ") {
		made.Settings = append(made.Settings, metadata.Setting{Key: "linger.ms", Value: "5000"})
	}
	p.client = client{name: args[0], drained: map[int64]int64{}}
	return p.do(made)
}

// send lets the application call send.
func (p *player) send(args []string) error {
	c := world.Command{Verb: world.Send, Who: p.client.name, Topic: p.topic(), Size: -1,
		Records: []world.KeyValue{{Key: args[1], Value: args[2]}}}
	if topic, part, ok := p.goesTo(args); ok {
		c.Topic, c.Part = topic, part
	} else if err := p.outOfReach(&c); err != nil {
		return err
	}
	if len(p.client.sends) == 0 {
		p.firsts = append(p.firsts, args[1]+"="+args[2])
	}
	p.client.sends = append(p.client.sends, args[0])
	err := p.do(c)
	if p.proxy.blind && p.r.has("dump ") && err == nil {
		err = p.fillUnseen()
	}
	return err
}

// fillUnseen sends what the client holds when it is as much as lies in a batch of the log: which
// records went together, the proxy did not note.
func (p *player) fillUnseen() error {
	p.proxy.unseen++
	end := fmt.Sprintf(" lastOffset: %d ", p.proxy.unseen-1)
	for i := p.r.next(0, "dump "); !strings.Contains(p.r.lines[i].text, end); i++ {
		if i+1 == len(p.r.lines) || !strings.HasPrefix(p.r.lines[i+1].text, "dump ") {
			return nil
		}
	}
	returned := func() bool { return len(p.world().Producer(p.client.name).Client.Calls) == 0 }
	if err := p.wait(returned); err != nil {
		return err
	}
	if err := p.do(world.Command{Verb: world.FlushClient, Who: p.client.name}); err != nil {
		return err
	}
	return p.wait(p.client.idle)
}

// idle tells that every send has come to its end.
func (c *client) idle() bool { return len(c.ends) == len(c.sends) }

// goesTo tells the partition of a record from the request that it begins; without one it is the
// first. It is not known of a record that never went though nothing made it linger.
func (p *player) goesTo(args []string) (topic string, part int32, ok bool) {
	record := " B " + args[1] + "=" + args[2]
	for _, x := range p.r.exchanges {
		if x.asked > p.at && strings.HasSuffix(x.text, record) {
			name, _, _ := strings.Cut(x.text, " ")
			topic, part = partition(name)
			return topic, part, true
		}
	}
	waits := p.world().Producer(p.client.name).Client.Config.LingerMS > 0 ||
		p.r.next(p.at, "done send="+args[0]+" ") >= 0
	return p.topic(), 0, waits || len(p.world().Topics()[0].Parts) == 1
}

// outOfReach is for a record that stayed with its client for no reason that the recording tells:
// its partition is the last one, whose leader does not answer.
func (p *player) outOfReach(c *world.Command) error {
	topic := p.world().TopicIndex(c.Topic)
	c.Part = int32(len(p.world().Topics()[topic].Parts)) - 1
	leader := p.world().Partition(topic, c.Part).Leader
	return p.do(world.Command{Verb: world.CutLink, Who: c.Who, Peer: leader.String()})
}

// partition reads order_events-0.
func partition(name string) (topic string, part int32) {
	at := strings.LastIndexByte(name, '-')
	n, err := strconv.ParseInt(name[at+1:], 10, 31)
	if at < 0 || err != nil {
		return name, 0
	}
	return name[:at], int32(n)
}

// topic is the one that the recording is about.
func (p *player) topic() string { return p.world().Topics()[0].Name }

// done is how a send ended. Of an exception only the class counts.
func (p *player) done([]string) error {
	c := &p.client
	if err := p.wait(func() bool { return len(c.ends) > c.told }); err != nil {
		return err
	}
	got := ""
	if c.told < len(c.ends) {
		e := &c.ends[c.told]
		c.told++
		got = "done send=" + c.sends[e.A-1] + " "
		if e.Code == errcode.None {
			got += fmt.Sprintf("offset=%d", e.B)
		} else {
			got += e.Code.Exception()
		}
	}
	want := p.here().text
	if class, _, ok := strings.Cut(want, ": "); ok {
		want = class
		p.report.Masked++
	}
	p.compare(want, got)
	return nil
}
