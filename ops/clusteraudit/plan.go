package clusteraudit

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// legalTopic is Kafka's rule. It also makes a name safe to use in a path.
var legalTopic = regexp.MustCompile(`^[\w.-]{1,249}$`)

// TopicPattern selects the compacted topics whose whole name it matches, and the topic that it
// names exactly whatever its cleanup.policy.
type TopicPattern struct {
	text  string
	whole *regexp.Regexp
}

// ParseTopicPattern compiles a regular expression.
func ParseTopicPattern(text string) (p TopicPattern, err error) {
	if _, err := regexp.Compile(text); err != nil {
		return p, err
	}
	p.text = text
	p.whole, err = regexp.Compile("^(?:" + text + ")$")
	return p, err
}

func (p TopicPattern) selects(topic string, config topicConfig) bool {
	isNamed := p.text == topic || p.text == regexp.QuoteMeta(topic)
	mayBeCompacted := config.compact || config.err != nil
	return isNamed || p.whole.MatchString(topic) && mayBeCompacted
}

// Plan lists the partitions to audit, with their exposure and size. It reads no records.
func (a *Auditor) Plan(ctx context.Context) (*Report, error) {
	m, err := a.connect(ctx)
	if err != nil {
		return nil, fmt.Errorf("cannot get the cluster's metadata: %w", err)
	}
	patterns := a.opt.Topics
	if len(patterns) == 0 {
		patterns = []TopicPattern{{whole: legalTopic}}
	}
	topics, err := matchingTopics(m, patterns)
	if err != nil {
		return nil, err
	}
	names := slices.Sorted(maps.Keys(topics))
	configs, err := a.topicConfigs(ctx, names)
	if err != nil {
		return nil, fmt.Errorf("cannot get the topics' settings: %w", diagnose(noBroker, err))
	}
	r := &Report{}
	for _, name := range names {
		if slices.ContainsFunc(patterns, func(p TopicPattern) bool {
			return p.selects(name, configs[name])
		}) {
			r.addTopic(m, topics[name], configs[name])
		}
	}
	if len(r.Partitions) == 0 {
		return nil, fmt.Errorf("nothing to audit: no compacted topic among the %d that match and "+
			"have the ACL Describe; give any other topic's exact name with -topic", len(names))
	}
	for _, p := range patterns {
		if !slices.ContainsFunc(names, func(n string) bool { return p.selects(n, configs[n]) }) {
			r.Unmatched = append(r.Unmatched, p.text)
		}
	}
	a.estimate(ctx, r)
	return r, nil
}

// connect logs in and returns the metadata of all topics.
func (a *Auditor) connect(ctx context.Context) (*kmsg.MetadataResponse, error) {
	m, err := a.client.metadata(ctx)
	if err == nil {
		return m, nil
	}
	failure, login := diagnose(noBroker, err), &a.opt.Client
	if failure.Reason == authentication && login.OtherLogin != nil {
		login.SASL, login.OtherLogin = login.OtherLogin, nil
		other, err := newClient(a.opt)
		if err != nil {
			return nil, err
		}
		a.client.close()
		a.client = other
		return a.connect(ctx)
	}
	if a.client.isController(ctx) {
		return nil, errors.New("-bootstrap-server is a controller's listener; give a broker's")
	}
	return nil, failure
}

func matchingTopics(m *kmsg.MetadataResponse, patterns []TopicPattern,
) (map[string]kmsg.MetadataResponseTopic, error) {
	topics := map[string]kmsg.MetadataResponseTopic{}
	for _, t := range m.Topics {
		if t.Topic == nil || !legalTopic.MatchString(*t.Topic) {
			return nil, errors.New("the cluster's metadata has an illegal topic name")
		}
		for _, p := range patterns {
			if p.whole.MatchString(*t.Topic) {
				topics[*t.Topic] = t
			}
		}
	}
	if len(topics) == 0 {
		return nil, errors.New("no topic found: none matches, or the ACL Describe on the topic " +
			"is missing")
	}
	return topics, nil
}

func (r *Report) addTopic(m *kmsg.MetadataResponse, topic kmsg.MetadataResponseTopic,
	config topicConfig) {
	parts := slices.Clone(topic.Partitions)
	if len(parts) == 0 { // The metadata is not ready. Every topic has a partition 0.
		config.err = problem(brokerError, noBroker, "the metadata lists no partitions")
		parts = append(parts, kmsg.MetadataResponseTopicPartition{Leader: noBroker})
	}
	slices.SortFunc(parts, func(x, y kmsg.MetadataResponseTopicPartition) int {
		return cmp.Compare(x.Partition, y.Partition)
	})
	for _, part := range parts {
		s := newAssignment(m, &part)
		p := &Partition{Topic: *topic.Topic, Index: part.Partition, Internal: topic.IsInternal,
			Status: NotChecked, Leader: s.leader, Replicas: s.replicas, From: -1, To: -1,
			config: config, assigned: s,
			Problems: []*Problem{problem(metadataOnly, noBroker, "no records were read")}}
		if config.err != nil {
			p.Problems[0] = diagnose(noBroker, config.err)
		} else if config.compact && len(s.inSync) < len(s.replicas) {
			r.Exposure = append(r.Exposure,
				Exposure{p.Topic, p.Index, s.offline, s.outOfSync, config.deleteRetentionMs})
		}
		r.Partitions = append(r.Partitions, p)
	}
}
