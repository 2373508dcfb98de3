package history

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/metadata"
	"highwater/sim/world"
)

// createTopic makes a topic with one partition and tells who leads it.
func (p *player) createTopic(args []string) (string, error) {
	ids, err := p.brokers(args[1])
	if err != nil {
		return "", err
	}
	c := world.Command{Verb: world.MakeTopic, Topic: args[0], Parts: 1, Factor: int32(len(ids)),
		Replicas: ids, Settings: settings(args[2])}
	p.topics = append(p.topics, args[0])
	if err := p.command(c); err != nil {
		return "", err
	}
	if err = p.pass(settles); err != nil {
		return "", err
	}
	made := p.partition(args[0])
	if made == nil {
		return "", fmt.Errorf("the topic %s is refused here: [%s]", args[0], args[2])
	}
	return "leader " + made.Leader.String(), nil
}

// settings reads name, value, name, value.
func settings(list string) []metadata.Setting {
	var out []metadata.Setting
	words := strings.Split(list, ", ")
	for i := 0; i+1 < len(words); i += 2 {
		out = append(out, metadata.Setting{Key: words[i], Value: words[i+1]})
	}
	return out
}

// life is a command that says no more than which broker.
func (p *player) life(verb world.Verb, name string) (string, error) {
	id, err := p.broker(name)
	if err != nil {
		return "", err
	}
	return "", p.command(world.Command{Verb: verb, Node: id})
}

// stop stops a broker that has been left alone long enough to have heard the high watermark.
func (p *player) stop(args []string) (string, error) {
	if err := p.pass(settles); err != nil {
		return "", err
	}
	return p.life(world.StopBroker, args[0])
}

// kill notes which topics the broker leads: a wait for a leader after it is about them.
func (p *player) kill(args []string) (string, error) {
	for _, topic := range append(slices.Clone(p.topics), state) {
		q := p.partition(topic)
		if q != nil && q.Leader.String() == args[0] {
			p.orphans = append(p.orphans, topic)
		}
	}
	return p.life(world.KillBroker, args[0])
}

// wipe deletes the directory of the first topic's partition on a broker that is down.
func (p *player) wipe(args []string) (string, error) {
	topic, err := p.first()
	if err != nil {
		return "", err
	}
	id, err := p.broker(args[0])
	if err != nil {
		return "", err
	}
	return "", p.command(world.Command{Verb: world.WipeLog, Node: id, Topic: topic, Part: 0})
}

// start begins a broker's process, which takes its time to register.
func (p *player) start(args []string) (string, error) {
	id, err := p.broker(args[0])
	if err != nil {
		return "", err
	}
	if err := p.pass(p.boot(id)); err != nil {
		return "", err
	}
	p.starts[id]++
	return p.life(world.StartBroker, args[0])
}

func (p *player) pause(args []string) (string, error) {
	if _, err := p.each(world.PauseBroker, args[0]); err != nil {
		return "", err
	}
	return p.wait(args[1:])
}

func (p *player) resume(args []string) (string, error) {
	return p.each(world.ResumeBroker, args[0])
}

func (p *player) each(verb world.Verb, list string) (string, error) {
	ids, err := p.brokers(list)
	for _, id := range ids {
		if err == nil {
			err = p.command(world.Command{Verb: verb, Node: id})
		}
	}
	return "", err
}

func (p *player) wait(args []string) (string, error) {
	ms, err := strconv.ParseInt(args[0], 10, 64)
	if err != nil {
		return "", err
	}
	return "", p.pass(api.Span(ms) * api.Millisecond)
}

// remark is a sentence that says nothing to do.
func (p *player) remark([]string) (string, error) { return "", nil }

// lead moves the leadership of the first topic: the broker is put first in the assignment, then
// the preferred leader is elected.
func (p *player) lead(args []string) (string, error) {
	topic, err := p.first()
	if err != nil {
		return "", err
	}
	return p.leadTopic([]string{topic, args[0]})
}

// leadTopic moves the leadership of a topic.
func (p *player) leadTopic(args []string) (string, error) {
	topic := args[0]
	if p.world().TopicIndex(topic) < 0 {
		return "", fmt.Errorf("there is no topic %s", topic)
	}
	id, err := p.broker("b" + args[1])
	if err != nil {
		return "", err
	}
	if p.partition(topic).Leader == id {
		return "", nil
	}
	order := append([]api.NodeID{id}, metadata.Without(p.partition(topic).Replicas, id)...)
	c := world.Command{Verb: world.Reassign, Topic: topic, Part: 0, Replicas: order}
	if err := p.command(c); err != nil {
		return "", err
	}
	if err := p.pass(settles); err != nil {
		return "", err
	}
	c = world.Command{Verb: world.Elect, Topic: topic, Part: 0, How: "preferred", Count: 1}
	if err := p.command(c); err != nil {
		return "", err
	}
	return "", p.pass(settles)
}

// reassign changes the replicas of a topic's partition.
func (p *player) reassign(args []string) (string, error) {
	ids, err := p.brokers(args[1])
	if err != nil {
		return "", err
	}
	return "", p.command(world.Command{Verb: world.Reassign, Topic: args[0], Replicas: ids})
}

// first is the topic that a sentence is about which names none.
func (p *player) first() (string, error) {
	if len(p.topics) == 0 {
		return "", errors.New("there is no topic yet")
	}
	return p.topics[0], nil
}

// rawFirst is the producer id before X1.
const rawFirst = 5_000_000

// raw hands a broker a batch of one record with a made-up producer id. It gets the next explicit
// timestamp, which the sentence does not tell.
func (p *player) raw(args []string) (string, error) {
	topic, err := p.first()
	if err != nil {
		return "", err
	}
	id, err := p.broker(args[0])
	if err != nil {
		return "", err
	}
	var pid, epoch, seq int64
	numbers := strings.Join(args[1:4], " ")
	if _, err := fmt.Sscanf(numbers, "X%d %d %d", &pid, &epoch, &seq); err != nil {
		return "", fmt.Errorf("%q: %w", numbers, err)
	}
	p.clock++
	c := world.Command{Verb: world.RawBatch, Topic: topic, Part: 0, Node: id,
		PID: rawFirst + pid, Epoch: int16(epoch), Seq: int32(seq), Records: keyValues(args[4]),
		Times: []int64{10 * p.clock}}
	p.times = append(p.times, c.Times...)
	return p.verdict(c)
}

// keyValues reads K=v, or K=null for a tombstone.
func keyValues(text string) []world.KeyValue {
	k, v, _ := strings.Cut(text, "=")
	return []world.KeyValue{{Key: k, Value: v, Null: v == "null"}}
}

// sorted prints ids as a set.
func sorted(ids []api.NodeID) string { return bracketed(slices.Sorted(slices.Values(ids))) }

// bracketed prints [1, 2].
func bracketed(ids []api.NodeID) string { return "[" + joined(ids, ", ") + "]" }

func joined(ids []api.NodeID, by string) string {
	words := make([]string, 0, len(ids))
	for _, id := range ids {
		words = append(words, strconv.Itoa(int(id.Local())))
	}
	return strings.Join(words, by)
}
