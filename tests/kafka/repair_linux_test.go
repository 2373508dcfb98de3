//go:build full

package kafka

import (
	"context"
	"fmt"
	"strings"

	"github.com/stretchr/testify/require"
	"github.com/twmb/franz-go/pkg/kadm"
)

// toolClasses maps Kafka's scripts to the classes that they start.
var toolClasses = map[string]string{
	"kafka-reassign-partitions.sh": "reassign.ReassignPartitionsCommand",
	"kafka-leader-election.sh":     "LeaderElectionCommand",
	"kafka-log-dirs.sh":            "LogDirsCommand",
	"kafka-topics.sh":              "TopicCommand",
}

// shell runs a command line as the audit has printed it.
func (c *cluster) shell(line string) string {
	if script, args, _ := strings.Cut(line, " "); toolClasses[script] != "" {
		java := c.java("org.apache.kafka.tools." + toolClasses[script])
		line = "'" + strings.Join(java.Args, "' '") + "' " + args
	}
	return c.run(c.command("sh", "-c", line))
}

func (c *cluster) waitForLeader(id int32, topics ...string) {
	c.waitFor("the leaders", func(ctx context.Context) bool {
		details, err := c.admin.ListTopics(ctx, topics...)
		led := err == nil
		details.EachPartition(func(p kadm.PartitionDetail) { led = led && p.Leader == id })
		return led
	})
}

// repairAsPrinted lets the diverged broker lead, and then follows the audit's plan.
func (c *cluster) repairAsPrinted(topics ...string) {
	partitions := kadm.TopicsSet{}
	for _, topic := range topics {
		c.reassign(topic, 3, 2, 1)
		partitions.Add(topic, 0)
	}
	_, err := c.admin.ElectLeaders(c.t.Context(), kadm.ElectPreferredReplica, partitions)
	require.NoError(c.t, err)
	c.waitForLeader(3, topics...)

	r := c.audit("TLS", overTLS, "-rebuild-from", "1")
	require.Empty(c.t, r.Plan.Refused, r.output)
	for _, step := range r.Plan.Steps {
		for _, line := range step.Commands {
			c.waitFor(line, func(context.Context) bool {
				out := c.shell(line)
				c.t.Logf("$ %s\n%s", line, out)
				switch {
				case strings.HasPrefix(line, "kafka-topics.sh"):
					return strings.Count(out, "Leader: 1") == len(topics)
				case strings.HasPrefix(line, "kafka-log-dirs.sh"):
					return strings.Count(out, `"partition":`) == 2*len(topics)
				case strings.Contains(line, "--verify"):
					return strings.Count(out, "is completed") == len(topics)
				}
				return true
			})
		}
	}
	for _, topic := range topics {
		require.DirExists(c.t, fmt.Sprintf("%s/data-3/%s-0", c.dir, topic))
	}
}
