package kafkacli

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/filter"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/mirrormaker"
	"highwater/sim/line"
	"highwater/sim/world"
	"highwater/text/sorting"
)

var topicsTool = tool{"kafka-topics", []action{
	{"--list [--topic=PATTERN] [--exclude-internal]", listTopics},
	{"--describe [--topic=PATTERN] [--exclude-internal] [--if-exists] " +
		"[--under-replicated-partitions] [--under-min-isr-partitions] [--at-min-isr-partitions] " +
		"[--unavailable-partitions] [--topics-with-overrides]", describeTopics},
	{"--create --topic=NAME [--partitions=N] [--replication-factor=N] " +
		"[--replica-assignment=1:2,2:3] [--config=KEY=VALUE]... [--if-not-exists]", createTopic},
	{"--alter --topic=PATTERN --partitions=N [--if-exists]", addPartitions},
	{"--delete --topic=PATTERN [--if-exists]", deleteTopics},
}}

// matchingTopics returns the indexes of the topics that --topic selects, sorted by name.
func (r *request) matchingTopics() (found []int32, err error) {
	pattern := r.value("--topic")
	selects, err := filter.New(cmp.Or(pattern, ".*"), "")
	if err != nil {
		return nil, &line.Error{Key: line.ErrChoice, Got: pattern}
	}
	topics := r.image().Topics
	for i := range topics {
		internal := slices.Contains([]string{metadata.ConsumerOffsets, metadata.TransactionState,
			mirror.Topic}, topics[i].Name)
		if topics[i].Exists() && selects.Takes(topics[i].Name) &&
			!(internal && r.has("--exclude-internal")) {
			found = append(found, int32(i))
		}
	}
	if len(found) == 0 && pattern != "" && !r.has("--if-exists") && !r.has("--list") {
		return nil, r.noTopic(pattern)
	}
	sorting.Stable(found, func(a, b int32) int {
		return cmp.Compare(topics[a].Name, topics[b].Name)
	})
	return found, nil
}

func (r *request) noTopic(name string) error {
	var names []string
	for _, t := range r.image().Topics {
		if t.Exists() {
			names = append(names, t.Name)
		}
	}
	return &line.Error{Key: line.ErrNoTopic, Got: name, Hint: line.Nearest(name, names)}
}

func (r *request) topic(name string) (int32, error) {
	if i := r.image().TopicIndex(name); i >= 0 {
		return i, nil
	}
	return 0, r.noTopic(name)
}

// forTopics calls f for each topic that --topic selects.
func (r *request) forTopics(f func(index int32, t *metadata.Topic) error) error {
	found, err := r.matchingTopics()
	for i := 0; i < len(found) && err == nil; i++ {
		err = f(found[i], &r.image().Topics[found[i]])
	}
	return err
}

func listTopics(r *request) error {
	return r.forTopics(func(_ int32, t *metadata.Topic) error {
		r.printf("%s", t.Name)
		return nil
	})
}

var partitionFilters = []string{"--under-replicated-partitions", "--under-min-isr-partitions",
	"--at-min-isr-partitions", "--unavailable-partitions"}

// describeTopics is TopicCommand.describeTopic.
func describeTopics(r *request) error {
	filtered, overrides := slices.ContainsFunc(partitionFilters, r.has),
		r.has("--topics-with-overrides")
	for _, name := range partitionFilters {
		if _, err := r.atMostOne("--topics-with-overrides", name); err != nil {
			return err
		}
	}
	return r.forTopics(func(index int32, t *metadata.Topic) error {
		if err := r.askController(); err != nil { // for the reassignments
			return err
		}
		if configs := r.nonDefaultConfigs(t); !filtered && (!overrides || configs != "") {
			first := &t.Parts[t.FirstPartition()]
			r.printf("Topic: %s\tTopicId: %s\tPartitionCount: %d\tReplicationFactor: %d\t"+
				"Configs: %s", t.Name, r.topicID(index, t), len(t.Parts),
				len(first.Replicas)-len(first.Adding), configs)
		}
		for i, p := range t.Partitions() {
			if !overrides && (!filtered || r.passesFilter(t, p)) {
				r.printPartition(t.Name, int(i), p)
			}
		}
		return nil
	})
}

// topicID is the same in a mirror as in its source, and differs between other namesakes.
func (r *request) topicID(index int32, t *metadata.Topic) string {
	origin := r.at
	if m := r.image().Mirror(t.Mirror); m != nil {
		origin = min(origin, m.Source) // after a failback, each is the other's source
	}
	return uuid(origin, index, t.Name)
}

func (r *request) passesFilter(t *metadata.Topic, p *metadata.Partition) bool {
	inSync, least := len(p.ISR), int(t.Config.MinInSyncReplicas)
	isUnavailable := p.Leader == 0
	switch {
	case r.has("--under-replicated-partitions") && inSync < len(p.Replicas)-len(p.Adding),
		r.has("--under-min-isr-partitions") && (isUnavailable || inSync < least),
		r.has("--at-min-isr-partitions") && inSync == least,
		r.has("--unavailable-partitions") && isUnavailable:
		return true
	}
	return false
}

func (r *request) printPartition(topic string, number int, p *metadata.Partition) {
	leader, moving := "none", ""
	if p.Leader != 0 {
		leader = brokerList([]api.NodeID{p.Leader})
	}
	if len(p.Adding)+len(p.Removing) > 0 {
		moving = "\tAdding Replicas: " + brokerList(p.Adding) +
			"\tRemoving Replicas: " + brokerList(p.Removing)
	}
	r.printf("\tTopic: %s\tPartition: %d\tLeader: %s\tReplicas: %s\tIsr: %s%s\tElr: %s\t"+
		"LastKnownElr: %s", topic, number, leader, brokerList(p.Replicas), brokerList(p.ISR),
		moving, brokerList(p.ELR), brokerList(p.LastELR))
}

func brokerList(ids []api.NodeID) string {
	var list []string
	for _, id := range ids {
		list = append(list, strconv.Itoa(int(id.Local())))
	}
	return strings.Join(list, ",")
}

// nonDefaultConfigs lists what kafka-configs --all shows with another source than Kafka's default,
// in the order of the admin client's hash table.
func (r *request) nonDefaultConfigs(t *metadata.Topic) string {
	var list []string
	for _, text := range r.image().Describe(r.cluster().Config, t, r.anyBroker(), true)[1:] {
		if !strings.HasSuffix(text, "synonyms={}") && !strings.Contains(text, "{DEFAULT_CONFIG") {
			setting, _, _ := strings.Cut(strings.TrimSpace(text), " sensitive=")
			list = append(list, setting)
		}
	}
	bucket := func(setting string) int {
		key, _, _ := strings.Cut(setting, "=")
		return mirrormaker.Bucket(key, 64)
	}
	sorting.Stable(list, func(a, b string) int { return bucket(a) - bucket(b) })
	return strings.Join(list, ",")
}

func createTopic(r *request) (err error) {
	c := world.Command{Verb: world.MakeTopic, Topic: r.value("--topic")}
	c.Parts, c.OnePartition, err = r.count("--partitions", line.PartitionsMax)
	if err != nil {
		return err
	}
	c.Factor, c.OneReplica, err = r.count("--replication-factor", line.BrokersMax)
	if err != nil {
		return err
	}
	if r.has("--replica-assignment") {
		if err := r.readAssignment(&c); err != nil {
			return err
		}
	}
	c.Settings, err = keyValues(r.values["--config"])
	if err != nil {
		return err
	}
	if r.has("--if-not-exists") && r.image().TopicIndex(c.Topic) >= 0 {
		return nil
	}
	if strings.ContainsAny(c.Topic, "._") {
		r.printf("WARNING: Due to limitations in metric names, topics with a period ('.') or " +
			"underscore ('_') could collide. To avoid issues it is best to use either, but not " +
			"both.")
	}
	r.printf("Created topic %s.", c.Topic)
	return r.give(c)
}

// count reads --partitions or --replication-factor as world.Command holds them.
func (r *request) count(name string, most int64) (n int32, exactlyOne bool, err error) {
	if !r.has(name) {
		return 1, false, nil
	}
	if _, err := r.atMostOne("--replica-assignment", name); err != nil {
		return 0, false, err
	}
	value, err := number(r.value(name), 1, most)
	return int32(value), value == 1, err
}

func (r *request) readAssignment(c *world.Command) error {
	text := r.value("--replica-assignment")
	partitions := strings.Split(text, ",")
	c.Factor = int32(strings.Count(partitions[0], ":") + 1)
	for _, partition := range partitions {
		if strings.Count(partition, ":")+1 != int(c.Factor) {
			return &line.Error{Key: line.ErrChoice, Got: text, Want: "1:2,2:3"}
		}
		for word := range strings.SplitSeq(partition, ":") {
			id, err := r.broker(strings.TrimSpace(word))
			if err != nil {
				return err
			}
			c.Replicas = append(c.Replicas, id)
		}
	}
	return nil
}

func addPartitions(r *request) error {
	n, _, err := r.count("--partitions", line.PartitionsMax)
	if err != nil {
		return err
	}
	return r.forTopics(func(_ int32, t *metadata.Topic) error {
		return r.give(world.Command{Verb: world.Alter, Topic: t.Name, Parts: n})
	})
}

func deleteTopics(r *request) error {
	return r.forTopics(func(_ int32, t *metadata.Topic) error {
		return r.give(world.Command{Verb: world.DeleteTopic, Topic: t.Name})
	})
}
