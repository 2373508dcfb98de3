package sim

import (
	"math"
	"strconv"

	"highwater/core/metadata"
	"highwater/sim/line"
	"highwater/sim/world"
)

const (
	defaultPartitions = "num.partitions"
	defaultFactor     = "default.replication.factor"
)

// topicDefaults are the broker settings for what a request to create a topic leaves out.
var topicDefaults = []string{defaultPartitions, defaultFactor}

func checkTopicDefault(x metadata.Setting) error {
	if n, err := strconv.ParseInt(x.Value, 10, 32); err != nil || n < 1 {
		return &line.Error{Key: line.ErrSetting, Form: line.FormNumber, Low: 1, High: math.MaxInt32,
			Got: "Invalid value " + x.Value + " for configuration " + x.Key}
	}
	return nil
}

// topicDefault returns one of topicDefaults, or unset if the cluster was not given it.
func (s *step) topicDefault(key string, unset int32) int32 {
	for _, x := range metadata.InForce(s.home().Config.Settings) {
		if x.Key == key {
			n, _ := strconv.ParseInt(x.Value, 10, 32) // checked when the cluster was created
			return int32(n)
		}
	}
	return unset
}

// applyTopicDefaults completes a command that creates a topic. Where a default is 1, asking for 1
// and leaving it out become the same command, and so the same step.
func (s *step) applyTopicDefaults(c *world.Command) error {
	if c.Verb != world.MakeTopic || len(c.Replicas) > 0 {
		return nil
	}
	complete := func(n *int32, asked *bool, key string) {
		value := s.topicDefault(key, 1)
		if *n == 1 && !*asked {
			*n = value
		}
		*asked = *asked && value != 1
	}
	asked := c.Parts
	complete(&c.Parts, &c.OnePartition, defaultPartitions)
	complete(&c.Factor, &c.OneReplica, defaultFactor)
	if c.Parts != asked && c.Parts > line.PartitionsMax {
		return &line.Error{Key: line.ErrRange, Got: defaultPartitions + "=" + itoa(int64(c.Parts)),
			Form: line.FormMost, High: line.PartitionsMax}
	}
	return nil
}
