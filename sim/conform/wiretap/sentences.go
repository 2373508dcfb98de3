package wiretap

import (
	"fmt"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/metadata"
	"highwater/sim/world"
)

// sentence is a form of a line, with {} where it varies, and what to do about it.
type sentence struct {
	form string
	do   func(p *player, args []string) error
}

const givenForm = "wire  ←{} conn{} InitProducerId {}"

// sentences are all that the player knows.
var sentences = []sentence{
	{requestForm, (*player).request},
	{answerForm, (*player).answer},
	{"wire  →{} conn{} InitProducerId", (*player).remark},
	{givenForm, (*player).given},
	{"wire  conn{} to {} opened by {}", (*player).opened},
	{"wire  conn{} to {} closed by the {}", (*player).connection},
	{"wire  the answer to #{}", (*player).remark}, // findExchanges has read it
	{"wire  #{} waits on the way", (*player).remark},
	{"done send={} {}", (*player).done},
	{"send {} {} = {}", (*player).send},
	{"topic {} partitions={} replicas={} {{}}", (*player).makeTopic},
	{"topic {} partitions={} replicas={} {{}} created", (*player).makeTopic},
	{"producer {} {}", (*player).producer},
	{"alter {} [{}, {}]", (*player).alter},
	{"isr: [{}] stopped (SIGSTOP), in sync {}", changeISR("out")},
	{"isr: {} goes on (SIGCONT), in sync {}", changeISR("in")},
	{"followers stopped, still in sync: {}", (*player).stopped},
	{"followers go on", (*player).goOn},
	{"all {} have gone to {}; the connection breaks", (*player).broken},
	{"the connection is closed before any of the requests has reached the broker",
		(*player).remark},
	{letIn, (*player).letIn},
	{"the process dies (halt){}", (*player).dies},
	{"close()", (*player).closes},
	{"raw {} → {}", (*player).raw},
	{"requests in flight {}", (*player).inFlight},
	{"metric {} {}", (*player).metric},
	{"offsets {} earliest={} latest={}", (*player).offsets},
	{"{} s later the send is {}", (*player).isDone},
	{"consumer {} read_uncommitted read {}", (*player).consumer},
	{"log {}", (*player).log},
	{"state {}: {}", (*player).state},
	{"dump {}", (*player).dump},
	{"it took {} s", (*player).leave},
	{"the first send took {} s", (*player).leave},
}

// remark is a line that says nothing to do and nothing to see.
func (p *player) remark([]string) error { return nil }

func (p *player) makeTopic(args []string) error {
	parts, err := strconv.Atoi(args[1])
	if err != nil {
		return err
	}
	factor, err := strconv.Atoi(args[2])
	if err != nil {
		return err
	}
	c := world.Command{Verb: world.MakeTopic, Topic: args[0], Parts: int32(parts),
		Factor: int32(factor)}
	for word := range strings.FieldsSeq(args[3]) {
		k, v, _ := strings.Cut(strings.TrimSuffix(word, ","), "=")
		c.Settings = append(c.Settings, metadata.Setting{Key: k, Value: v})
	}
	return p.do(c)
}

func (p *player) alter(args []string) error {
	return p.do(world.Command{Verb: world.Alter, Topic: args[0],
		Settings: []metadata.Setting{{Key: args[1], Value: args[2]}}})
}

// changeISR takes followers out of the in-sync replicas, or lets them in: the recording tells when
// the leader had noticed that they were stopped, or went on.
func changeISR(how string) func(*player, []string) error {
	return func(p *player, args []string) error {
		for word := range strings.SplitSeq(args[0], ", ") {
			id, err := strconv.Atoi(word)
			if err != nil {
				return err
			}
			c := world.Command{Verb: world.SetISR, Part: -1, How: how}
			c.Node = api.Broker(0, int32(id))
			if err := p.do(c); err != nil {
				return err
			}
		}
		p.compare("in sync "+args[1], fmt.Sprintf("in sync %d", len(p.world().Partition(0, 0).ISR)))
		return nil
	}
}

// stopped takes the processor from the followers of the first partition.
func (p *player) stopped([]string) error {
	first := p.world().Partition(0, 0)
	for _, id := range metadata.Without(first.Replicas, first.Leader) {
		if err := p.do(world.Command{Verb: world.PauseBroker, Node: id}); err != nil {
			return err
		}
	}
	return nil
}

// goOn gives it back to those that do not have it.
func (p *player) goOn([]string) error {
	for _, b := range p.world().Brokers() {
		if !b.Paused {
			continue
		}
		if err := p.do(world.Command{Verb: world.ResumeBroker, Node: b.ID}); err != nil {
			return err
		}
	}
	return nil
}

// raw hands the leader a batch made by hand: pid=1006 epoch=0 seq=1 count=3.
func (p *player) raw(args []string) error {
	c := world.Command{Verb: world.RawBatch, Topic: p.topic(), PID: -1, Epoch: -1, Seq: -1,
		Count: 1}
	for word := range strings.FieldsSeq(args[0]) {
		k, v, _ := strings.Cut(word, "=")
		n, err := strconv.ParseInt(v, 10, 64)
		switch {
		case err != nil:
		case k == "pid" && n >= 0:
			p.names.meet(word, n)
			c.PID, _ = p.names.number(word)
		case k == "epoch":
			c.Epoch = int16(n)
		case k == "seq":
			c.Seq = int32(n)
		case k == "count":
			c.Count = n
		}
	}
	if err := p.do(c); err != nil {
		return err
	}
	got := ""
	for i := range p.last {
		switch e := &p.last[i]; e.Kind {
		case event.Appended, event.Duplicate:
			got = verdict(e.Code, e.From)
		case event.Refused:
			got = verdict(e.Code, -1)
		}
	}
	p.compare(args[1], got)
	return nil
}
