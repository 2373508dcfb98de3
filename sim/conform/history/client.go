package history

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/sim"
	"highwater/sim/world"
)

// client is a producer of the history.
type client struct {
	name string
	id   api.NodeID
	// open are the sends that were begun without waiting for their answers.
	open []int64
}

// batched is what every producer of a recording was set to: a batch is what one step hands it.
var batched = []metadata.Setting{
	{Key: "linger.ms", Value: "5000"}, {Key: "request.timeout.ms", Value: "20000"},
	{Key: "delivery.timeout.ms", Value: "60000"}, {Key: "max.block.ms", Value: "30000"},
	{Key: "metadata.max.age.ms", Value: "2000"}, {Key: "reconnect.backoff.max.ms", Value: "200"},
	{Key: "highwater.jitter", Value: "false"},
}

// producers are the settings behind the names of producers.
var producers = []struct{ name, settings string }{
	{"acks-all", "acks=all enable.idempotence=false"},
	{"plain", "acks=all enable.idempotence=false"},
	{"acks-1", "acks=1 enable.idempotence=false"},
	{"acks-all-5s", "acks=all enable.idempotence=false linger.ms=0 request.timeout.ms=3000 " +
		"delivery.timeout.ms=5000 max.block.ms=5000"},
	{"pipe", "acks=all enable.idempotence=false linger.ms=0 batch.size=0"},
	{"idempotent", "acks=all linger.ms=0 batch.size=0"},
	{"shop", "acks=all"},
	{"shop-restarted", "acks=all"},
	{producerOnB, "acks=all"},
}

// producerOnB writes to the second cluster, all others to the first.
const producerOnB = "shop-b"

// client finds a producer, or makes it when it is first spoken of.
func (p *player) client(name string) (*client, error) {
	for _, c := range p.clients {
		if c.name == name {
			return c, nil
		}
	}
	settings := p.h.transactional(name)
	for _, x := range producers {
		if x.name != name {
			continue
		}
		for word := range strings.FieldsSeq(x.settings) {
			k, v, _ := strings.Cut(word, "=")
			settings = append(settings, metadata.Setting{Key: k, Value: v})
		}
	}
	if len(settings) == 0 {
		return nil, fmt.Errorf("unknown producer %s: its settings are not told", name)
	}
	c := world.Command{Verb: world.MakeProducer, Who: name}
	if name == producerOnB {
		c.On = target + 1
	}
	c.Settings = append(slices.Clone(batched), settings...)
	if p.gaveUpAtOnce(name) {
		c.Settings = append(c.Settings, metadata.Setting{Key: "retries", Value: "0"})
	}
	if err := p.command(c); err != nil {
		return nil, err
	}
	made := &client{name: name, id: p.world().Producer(name).ID}
	p.clients = append(p.clients, made)
	return made, nil
}

// gaveUpAtOnce tells a producer without retries, which the recording does not say in words: an
// error that a producer would try again after reached its application.
func (p *player) gaveUpAtOnce(name string) bool {
	for i := range p.h.Steps {
		s := &p.h.Steps[i]
		if strings.HasPrefix(s.Text, name+": produce ") && len(s.Results) > 0 &&
			s.Results[0].Text == errcode.NotEnoughReplicas.Exception() {
			return true
		}
	}
	return false
}

// produce sends records as one batch and waits for the answer.
func (p *player) produce(args []string) (string, error) {
	c, sends, err := p.send(args)
	if err != nil {
		return "", err
	}
	if err := p.command(world.Command{Verb: world.FlushClient, Who: c.name}); err != nil {
		return "", err
	}
	ends, err := p.ends(c, sends)
	if err != nil {
		return "", err
	}
	got := "offsets"
	for i := range ends {
		if ends[i].Code != errcode.None {
			return ends[i].Code.Exception(), nil
		}
		got += " " + strconv.FormatInt(ends[i].B, 10)
	}
	return got, nil
}

// startToProduce sends records and does not wait.
func (p *player) startToProduce(args []string) (string, error) {
	if p.overtaken(args[1]) {
		p.late = args
		return "", nil
	}
	return p.begun(args)
}

// overtaken tells whether records that are not waited for reached a topic after those of the next
// step, which another producer sent: the offsets of both say so.
func (p *player) overtaken(topic string) bool {
	i := slices.IndexFunc(p.h.Steps, func(s Step) bool { return s.Line > p.line })
	if i < 0 || len(p.h.Steps[i].Results) == 0 {
		return false
	}
	next := &p.h.Steps[i]
	args, ok := Match("{}: produce one batch to {}: {}", next.Text)
	offset, known := Match("offsets {}", next.Results[0].Text)
	if !ok || args[1] != topic || !known {
		return false
	}
	for _, r := range next.Results[1:] {
		if late, ok := Match("{}: offset {}", r.Text); ok {
			was, _ := strconv.ParseInt(strings.Fields(offset[0])[0], 10, 64)
			is, _ := strconv.ParseInt(strings.Fields(late[1])[0], 10, 64)
			return is > was
		}
	}
	return false
}

// begun sends records whose answers are not waited for.
func (p *player) begun(args []string) (string, error) {
	c, sends, err := p.send(args)
	if err == nil {
		c.open = sends
		err = p.pass(settles)
	}
	return "", err
}

// send calls send for each record: k0=a ts=+10, k1=b ts=+20.
func (p *player) send(args []string) (*client, []int64, error) {
	c, err := p.client(args[0])
	if err != nil {
		return nil, nil, err
	}
	cmd := world.Command{Verb: world.Send, Who: c.name, Topic: args[1], Part: 0, Size: -1}
	for text := range strings.SplitSeq(args[2], ", ") {
		kv, ts, ok := strings.Cut(text, " ts=+")
		ms, err := strconv.ParseInt(ts, 10, 64)
		if !ok || err != nil {
			return nil, nil, fmt.Errorf("%q is not a record with its time", text)
		}
		if ms == 10*(p.clock+1) {
			p.clock++
		}
		cmd.Records = append(cmd.Records, keyValues(kv)...)
		cmd.Times = append(cmd.Times, ms)
	}
	p.times = append(p.times, cmd.Times...)
	first := int64(p.world().Producer(c.name).Client.NextSend)
	var sends []int64
	for i := range cmd.Records {
		sends = append(sends, first+int64(i))
	}
	return c, sends, p.command(cmd)
}

// ends waits until sends have come to an end, and tells which.
func (p *player) ends(c *client, sends []int64) ([]event.Event, error) {
	var found []event.Event
	err := p.until(func() bool {
		found = found[:0]
		for _, id := range sends {
			if e := p.end(c, id); e != nil {
				found = append(found, *e)
			}
		}
		return len(found) == len(sends)
	})
	if err == nil && len(found) < len(sends) {
		err = fmt.Errorf("%s got no answer in %s", c.name, patience)
	}
	return found, err
}

// end is how a send ended; nil if it has not.
func (p *player) end(c *client, send int64) *event.Event {
	for i := range p.told.sends {
		if e := &p.told.sends[i]; e.Node == c.id && e.A == send {
			return e
		}
	}
	return nil
}

// verdict hands a raw batch over and tells what the broker said.
func (p *player) verdict(c world.Command) (string, error) {
	made, err := sim.Do(p.run, c)
	if err != nil {
		return "", err
	}
	p.told.take(made.Events)
	for i := range made.Events {
		switch e := &made.Events[i]; e.Kind {
		case event.Appended, event.Duplicate:
			return "NONE offset " + strconv.FormatInt(e.From, 10), p.pass(settles)
		case event.Refused:
			return e.Code.String(), nil
		}
	}
	return "", fmt.Errorf("no verdict on %s", c.Topic)
}
