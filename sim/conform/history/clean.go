package history

import (
	"fmt"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/sim/world"
)

// ratio is what a topic's min.cleanable.dirty.ratio is set to for a pass; otherwise the cleaners
// sleep.
const ratio = "min.cleanable.dirty.ratio"

// clean makes one pass of the cleaner on each of some brokers, and nowhere else.
func (p *player) clean(args []string) (string, error) {
	topic, err := p.first()
	if err != nil {
		return "", err
	}
	ids, err := p.brokers(strings.TrimPrefix(args[0], "b")) // one broker may stand as b1
	if err != nil {
		return "", err
	}
	if len(args) > 1 {
		if err := p.reach(args[1]); err != nil {
			return "", err
		}
	}
	set := func(value string) error {
		return p.command(world.Command{Verb: world.Alter, Topic: topic,
			Settings: []metadata.Setting{{Key: ratio, Value: value}}})
	}
	if err := set("0.0"); err != nil {
		return "", err
	}
	var told []string
	for _, id := range ids {
		before := p.log(id, topic).CleanerCheckpoint
		c := world.Command{Verb: world.Clean, Node: id, Topic: topic, Part: 0}
		if err := p.command(c); err != nil {
			return "", err
		}
		told = append(told, id.String()+cleaned(before, p.log(id, topic).CleanerCheckpoint))
	}
	return strings.Join(told, ", "), set("1.0")
}

// reach lets time pass up to the moment of a pass, t0~14080 in ms: a horizon may be over by then.
func (p *player) reach(text string) error {
	ms, err := strconv.ParseInt(strings.TrimPrefix(text, "t0~"), 10, 64)
	if err != nil {
		return nil // it is told in other words
	}
	left := api.Start.Add(api.Span(ms)*api.Millisecond).Since() - p.world().Now.Since()
	if left <= 0 {
		return nil
	}
	return p.pass(left)
}

func cleaned(before, after int64) string {
	switch {
	case before != after:
		return fmt.Sprintf(" cleaned to %d", after)
	case before < 0:
		return " did nothing, cleaner checkpoint null"
	}
	return fmt.Sprintf(" did nothing, cleaner checkpoint %d", before)
}

func (p *player) log(id api.NodeID, topic string) *log.Log {
	return p.world().Broker(id).Replica(p.topicIndex(topic), 0).Log
}
