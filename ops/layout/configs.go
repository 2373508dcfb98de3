package layout

import (
	"maps"
	"slices"
	"strings"

	"highwater/core/configvalue"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/sim"
)

const (
	cleanupPolicy = "cleanup.policy"
	remoteStorage = "remote.storage.enable"
)

// splitConfigs reads "a=1,b=x,y". A comma separates both the configs and the items of a list.
func splitConfigs(text string) map[string]string {
	items := map[string][]string{}
	name := ""
	for item := range strings.SplitSeq(text, ",") {
		key, value, hasValue := strings.Cut(item, "=")
		key = strings.TrimSpace(key)
		switch {
		case name != "" && (!hasValue || !isPlainName(key)):
			items[name] = append(items[name], item)
		case key != "":
			name = key
			items[name] = []string{value}
		}
	}
	configs := map[string]string{}
	for name, list := range items {
		configs[name] = strings.TrimSpace(strings.Join(list, ","))
	}
	return configs
}

// setConfigs sorts a topic's configs into those that the sandbox gets and those that it cannot use.
func (t *Topic) setConfigs(configs map[string]string) {
	config := log.DefaultConfig()
	config.TieredStorage = true
	for _, name := range configOrder(configs) {
		given := metadata.Setting{Key: name, Value: configs[name]}
		// The verdicts assume that a power failure takes the last write, whatever is flushed.
		if !sim.ModelsTopicConfig(name) || name == "flush.messages" {
			t.Unmodelled = append(t.Unmodelled, given)
			continue
		}
		changed, _, err := metadata.Give(config, []metadata.Setting{given})
		if err != nil {
			t.Rejected = append(t.Rejected, given)
			continue
		}
		config = changed
		given.Value, _ = config.Get(name) // the simulator's spelling is safe in a command
		t.Configs = append(t.Configs, given)
	}
}

// configOrder sorts the names, less the two that have fields of their own. remote.storage.enable
// is last, since Kafka validates it against the others.
func configOrder(configs map[string]string) []string {
	names := without(slices.Sorted(maps.Keys(configs)),
		[]string{"min.insync.replicas", "unclean.leader.election.enable", remoteStorage})
	if _, given := configs[remoteStorage]; given {
		names = append(names, remoteStorage)
	}
	return names
}

// configArguments returns a topic's Configs as the end of a topic command.
func (t *Topic) configArguments() string {
	var text strings.Builder
	hasPolicy := false
	for _, config := range t.Configs {
		text.WriteString(" " + config.Key + "=" + config.Value)
		hasPolicy = hasPolicy || config.Key == cleanupPolicy
	}
	if t.Name == metadata.ConsumerOffsets && !hasPolicy {
		text.WriteString(" " + cleanupPolicy + "=compact")
	}
	return text.String()
}

// usesTieredStorage reports whether the brokers need remote.log.storage.system.enable.
func (l *Layout) usesTieredStorage() bool {
	return slices.ContainsFunc(l.Topics, func(t Topic) bool {
		return slices.ContainsFunc(t.Configs, func(s metadata.Setting) bool {
			return s.Key == remoteStorage && configvalue.IsTrue(s.Value)
		})
	})
}

// configsLeftOut names the configs that the sandbox does not get, or is empty.
func (t tabulator) configsLeftOut() string {
	unmodelled, rejected := map[string]bool{}, map[string]bool{}
	for _, topic := range t.Layout.Topics {
		for _, config := range topic.Unmodelled {
			unmodelled[excerpt(config.Key)] = true
		}
		for _, config := range topic.Rejected {
			rejected[config.Key+"="+excerpt(config.Value)] = true
		}
	}
	return strings.TrimSpace(t.sayConfigs("layout.configs-unmodelled", unmodelled) + " " +
		t.sayConfigs("layout.configs-rejected", rejected))
}

// sayConfigs says a text whose {names} are some configs, unless there are none.
func (t tabulator) sayConfigs(key string, configs map[string]bool) string {
	const namedMax = 40
	names := slices.Sorted(maps.Keys(configs))
	if len(names) == 0 {
		return ""
	}
	if len(names) > namedMax {
		names = append(names[:namedMax], "…")
	}
	return t.say(key, "names", strings.Join(names, ", "))
}
