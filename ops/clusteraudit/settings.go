package clusteraudit

import (
	"context"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"highwater/core/configvalue"
)

// settingNames are the settings that the audit reads and saves. Those of segments and indexes are
// left out, because the saved files are not the broker's.
var settingNames = []string{"cleanup.policy", "delete.retention.ms", "max.compaction.lag.ms",
	"min.cleanable.dirty.ratio", "min.compaction.lag.ms", "min.insync.replicas",
	"remote.storage.enable", "retention.bytes", "retention.ms"}

// plainValue matches the values of these settings, which need no escapes in a properties file.
var plainValue = regexp.MustCompile(`^[\w.,+ -]*$`)

type topicConfig struct {
	compact, delete, tiered bool
	// deleteRetentionMs and minInSync are -1 if they are unknown.
	deleteRetentionMs, minInSync int64
	// properties holds the settings as a Java properties file.
	properties string
	// err says why the settings are unknown. The topic may then be compacted.
	err error
}

func (a *Auditor) topicConfigs(ctx context.Context, names []string,
) (map[string]topicConfig, error) {
	configs := map[string]topicConfig{}
	for some := range slices.Chunk(names, 500) {
		req := kmsg.NewDescribeConfigsRequest()
		for _, name := range some {
			configs[name] = parseConfig(kmsg.DescribeConfigsResponseResource{})
			req.Resources = append(req.Resources, kmsg.DescribeConfigsRequestResource{
				ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: name,
				ConfigNames: settingNames})
		}
		resp, err := askAny(ctx, a.client, req)
		if err != nil {
			return nil, err
		}
		for _, resource := range resp.(*kmsg.DescribeConfigsResponse).Resources {
			configs[resource.ResourceName] = parseConfig(resource)
		}
	}
	return configs, nil
}

func parseConfig(resource kmsg.DescribeConfigsResponseResource) topicConfig {
	values := map[string]string{}
	for _, entry := range resource.Configs {
		if entry.Value != nil && plainValue.MatchString(*entry.Value) {
			values[entry.Name] = *entry.Value
		}
	}
	number := func(name string) int64 {
		if n, err := strconv.ParseInt(values[name], 10, 64); err == nil {
			return n
		}
		return -1
	}
	policy, known := values["cleanup.policy"]
	c := topicConfig{compact: strings.Contains(policy, "compact"),
		delete:            strings.Contains(policy, "delete"),
		tiered:            configvalue.IsTrue(values["remote.storage.enable"]),
		deleteRetentionMs: number("delete.retention.ms"), minInSync: number("min.insync.replicas"),
		err: responseError(noBroker, resource.ErrorCode, "DescribeConfigs on the topic")}
	if !known && c.err == nil {
		c.err = problem(brokerError, noBroker, "the broker did not report cleanup.policy")
	}
	for _, name := range settingNames {
		if value, ok := values[name]; ok {
			c.properties += fmt.Sprintf("%s=%s\n", name, value)
		}
	}
	return c
}
