package sim

import (
	"fmt"
	"slices"
	"strings"

	"highwater/sim/line"
	"highwater/sim/world"
)

// addMirror creates a cluster like the first one, and mirrors the first one's topics and groups.
// With MirrorMaker 2, the new cluster also gets topics of its own, for the producers to move to.
func (s *step) addMirror(c *world.Command) error {
	var topics, ownTopics []string
	for i := range s.topics() {
		if t := &s.topics()[i]; t.Exists() && !t.Internal() {
			topics = append(topics, t.Name)
			ownTopics = append(ownTopics, fmt.Sprintf("topic %s partitions=%d replicas=%d on=2",
				t.Name, len(t.Parts), min(len(t.Parts[0].Replicas), len(s.home().InService()))))
		}
	}
	if len(s.w.Clusters) > 1 {
		return &line.Error{Key: line.ErrExists, Got: "cluster 2"}
	}
	if len(topics) == 0 {
		return &line.Error{Key: line.ErrFirst, Want: "topic orders"}
	}
	settings := strings.TrimPrefix(line.Format(world.Command{Verb: c.Verb, Settings: c.Settings}),
		"add-mirror")
	commands := []string{
		fmt.Sprintf("cluster brokers=%d latency=%s mirror.version=1", len(s.home().InService()),
			s.w.Net.Latency) + s.sharedSettings(),
		"mirror a-to-b create from=1 on=2 groups=(.*)" + settings,
		"mirror a-to-b start topics=(" + strings.Join(topics, ", ") + ")",
	}
	if c.How == "mirrormaker" {
		commands = append(append(commands[:1], ownTopics...),
			"mirrormaker a-to-b from=1 on=2 topics=("+strings.Join(topics, ", ")+")"+settings)
	}
	trial := step{w: s.w.Clone(), sent: new(int64)} // a command that fails must change nothing
	if err := trial.commands(commands); err != nil {
		return err
	}
	return s.commands(commands)
}

// commands carries out several commands within one step.
func (s *step) commands(texts []string) error {
	for _, text := range texts {
		parsed, err := line.Parse(text)
		if err != nil {
			return err
		}
		c, err := parsed.Command()
		if err == nil {
			err = s.locate(&c)
		}
		if err == nil {
			err = s.command(&c)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// sharedSettings are those that a standby takes from the first cluster, so that clients are treated
// alike after a failover.
func (s *step) sharedSettings() (arguments string) {
	shared := []string{"auto.create.topics.enable", "auto.leader.rebalance.enable",
		"offsets.topic.num.partitions", "transaction.state.log.num.partitions"}
	for _, x := range s.home().Config.Settings {
		if slices.Contains(shared, x.Key) {
			arguments += " " + x.Key + "=" + x.Value
		}
	}
	return arguments
}
