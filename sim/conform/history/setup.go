package history

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/metadata"
	"highwater/sim/line"
	"highwater/sim/world"
)

// setupLine is a command that makes a cluster or a topic before the first step.
type setupLine struct {
	number  int // in steps.txt; 0 if the recording does not state it
	command world.Command
}

// readHeader reads a line before the first step: kafka VERSION, or a cluster or topic command.
func (h *History) readHeader(number int, text string) error {
	words := strings.Fields(text)
	switch words[0] {
	case "kafka":
		return h.readVersion(words[1:])
	case "cluster":
		if h.clusters() == 2 {
			return errors.New("a history has at most two clusters")
		}
	case "topic":
		if h.clusters() == 0 {
			return errors.New("a topic line needs a cluster line before it")
		}
	default:
		return errors.New("neither a numbered step nor a result, nor a kafka, cluster or topic " +
			"line: " + text)
	}
	c, err := line.ParseCommand(strings.TrimSpace(text))
	h.setup = append(h.setup, setupLine{number, c})
	return err
}

// readVersion takes 4.4 or 4.4.0.
func (h *History) readVersion(words []string) error {
	if h.Version != "" {
		return errors.New("the version is stated twice")
	}
	version := strings.Join(words, " ")
	if at := strings.LastIndex(version, "."); strings.Count(version, ".") == 2 &&
		at+1 < len(version) && strings.Trim(version[at+1:], "0123456789") == "" {
		version = version[:at]
	}
	if !new(metadata.Config).Release(version) {
		return fmt.Errorf("kafka %.40q: expected a version that the cluster command takes, as "+
			"in kafka 4.4", strings.Join(words, " "))
	}
	h.Version = version
	return nil
}

// clusters counts the clusters that the header states.
func (h *History) clusters() (n int) {
	for i := range h.setup {
		if h.setup[i].command.Verb == world.MakeCluster {
			n++
		}
	}
	return n
}

// setUp makes the clusters on which a history was recorded.
func (p *player) setUp() error {
	setup := p.h.setup
	if len(setup) == 0 {
		for _, c := range p.h.unstatedSetup() {
			setup = append(setup, setupLine{command: c})
		}
	}
	for _, l := range setup {
		p.line = l.number
		if err := p.make(l.command); err != nil {
			return p.fail("%v", err)
		}
	}
	if len(p.world().Clusters) == 1 {
		return nil
	}
	p.world().Net.Distance = p.world().Net.Latency // both ran on one machine
	if p.h.hasMirrorLink() {
		p.link = &link{}
	} else {
		p.mirror = &mirror{}
	}
	return nil
}

// make carries out a command of the header.
func (p *player) make(c world.Command) error {
	if c.Verb == world.MakeTopic {
		err := p.command(c)
		if err == nil && p.world().Clusters[max(c.On-1, 0)].Image().TopicIndex(c.Topic) < 0 {
			err = fmt.Errorf("the topic %s is refused: %w", c.Topic, p.told.refused)
		}
		return err
	}
	c.Version, c.Settings = cmp.Or(c.Version, p.h.Version), slices.Concat(anyRecorder, c.Settings)
	if len(p.world().Clusters) == 1 && p.h.hasMirrorLink() {
		c.Settings = slices.Concat([]metadata.Setting{p.firstProducerID()}, c.Settings)
	}
	return p.command(c)
}

// anyRecorder are the settings that a recorded cluster has, unless its line gives other values.
var anyRecorder = []metadata.Setting{
	{Key: "auto.create.topics.enable", Value: "false"},
	{Key: "auto.leader.rebalance.enable", Value: "false"},
	{Key: "offsets.topic.num.partitions", Value: "1"},
	{Key: "transaction.state.log.num.partitions", Value: "1"},
}

// recorder are the settings of the recorder's clusters that are not Kafka's defaults.
var recorder = []metadata.Setting{
	{Key: "broker.session.timeout.ms", Value: "12000"},
	{Key: "broker.heartbeat.interval.ms", Value: "1000"},
	{Key: "replica.lag.time.max.ms", Value: "8000"},
	{Key: "producer.id.expiration.check.interval.ms", Value: "1000"},
	{Key: "transaction.abort.timed.out.transaction.cleanup.interval.ms", Value: "1000"},
	{Key: "log.cleaner.backoff.ms", Value: "3600000"},
	{Key: "log.cleaner.min.cleanable.ratio", Value: "1.0"},
	{Key: "log.message.timestamp.after.max.ms", Value: "9223372036854775807"},
}

// unstatedSetup is for a recording that states no cluster. Such recordings are stored data, so the
// rules that go by the folder's name must neither change nor grow.
func (h *History) unstatedSetup() []world.Command {
	cluster := func(brokers int64, more ...metadata.Setting) world.Command {
		return world.Command{Verb: world.MakeCluster, Count: brokers, Seed: 1,
			Span: api.Millisecond, Settings: slices.Concat(recorder, more)}
	}
	var more []metadata.Setting
	if strings.HasPrefix(h.Name, "C") {
		more = append(more, metadata.Setting{Key: "replica.lag.time.max.ms", Value: "15000"})
	}
	if strings.Contains(h.Name, "-tv1") {
		more = append(more, metadata.Setting{Key: "transaction.version", Value: "1"})
	}
	switch {
	case h.hasMirrorLink():
		mirrors := metadata.Setting{Key: "mirror.version", Value: "1"}
		return []world.Command{cluster(2, mirrors), cluster(1, mirrors)}
	case strings.HasPrefix(h.Name, "D"):
		return []world.Command{cluster(1), cluster(1)}
	case strings.HasPrefix(h.Name, "E"):
		more = tiered
	case !strings.HasPrefix(h.Name, "B") && !strings.HasPrefix(h.Name, "C"):
		return []world.Command{cluster(3, more...)}
	}
	return []world.Command{cluster(3, more...), {Verb: world.MakeTopic, Topic: state, Parts: 1,
		Factor: 3, Settings: []metadata.Setting{{Key: "cleanup.policy", Value: "compact"},
			{Key: "min.insync.replicas", Value: "2"},
			{Key: "unclean.leader.election.enable", Value: "false"}}}}
}
