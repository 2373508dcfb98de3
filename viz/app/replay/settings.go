package replay

import (
	"cmp"
	"slices"

	"highwater/core/configs"
	"highwater/explain/subject"
	"highwater/sim/quantity"
	"highwater/sim/world"
	"highwater/text/sorting"
	"highwater/viz/cluster"
)

// The keys of settings that are not written into a command as they are.
const (
	autoCommitKey = "enable.auto.commit"
	groupSyncKey  = "sync.group.offsets.enabled"
	factorKey     = "replication.factor"
	isolationKey  = "isolation.level"
	partitionsKey = "partitions"
	resetKey      = "auto.offset.reset"
	segmentKey    = "segment.bytes"
	sessionKey    = "session.timeout.ms"
)

// ProtocolKey is the one setting with values of our own: eager and cooperative are both classic.
const ProtocolKey = "group.protocol"

// Find returns the setting of a name that has values to try, or nil. If a producer and a topic both
// have one, it is the producer's.
func Find(key string) *configs.Config {
	for _, owner := range owners {
		if c := configs.Of(owner.Owner, key); c != nil && c.Values != "" {
			return c
		}
	}
	return nil
}

// advisable are the settings that some cure changes, those with a guarantee first.
func advisable() (list []*configs.Config) {
	for _, owner := range []configs.Owner{configs.Producer, configs.Topic, configs.Consumer,
		configs.Cluster, configs.Maker} {
		for c := range configs.All() {
			if c.Owner == owner && c.Cures != "" {
				list = append(list, c)
			}
		}
	}
	sorting.Stable(list, func(a, b *configs.Config) int {
		return cmp.Compare(min(len(b.Safer), 1), min(len(a.Safer), 1))
	})
	return list
}

// Keys lists the settings of the Menu.
func Keys() (keys []string) {
	for _, c := range advisable() {
		keys = append(keys, c.Key)
	}
	return keys
}

// valuesIn are those of a setting that a world has room for.
func valuesIn(w *world.World, c *configs.Config) []string {
	values := c.Values.Words()
	if c.Key == factorKey {
		return values[:min(len(values), len(cluster.BrokerList(w, 0)))]
	}
	return values
}

// readValue returns a value, written as people do, as the config spells it.
func readValue(c *configs.Config, text string) (string, error) {
	unit := quantity.OfConfig(c.Key)
	within, _ := unit.ParseRange(c.Range) // a test checks those given
	switch n, isNumber := unit.Parse(text); {
	case c.Values.Has(text), text == "-1" && c.IsRetention:
		return text, nil
	case synonyms[c.Key+"="+text] != "":
		return synonyms[c.Key+"="+text], nil
	case c.Range != "":
		n, err := within.Read(c.Key, text)
		return unit.Text(n), err
	case isNumber:
		return unit.Text(n), nil
	}
	return text, nil // it is left for Kafka's own checks
}

// synonyms has the offered value that another one means.
var synonyms = map[string]string{ProtocolKey + "=classic": "eager", "acks=-1": "all"}

// Slider lists the changes that the slider of a numeric one has: its own, and the usual values.
func (c Change) Slider(w *world.World) (changes []Change) {
	if c.Setting == nil || !c.Setting.IsScale() {
		return nil
	}
	values := append(valuesIn(w, c.Setting), c.Value)
	sorting.Stable(values, byNumber)
	for _, value := range slices.Compact(values) {
		changes = append(changes, Change{Setting: c.Setting, Value: value})
	}
	return changes
}

// Menu lists the changes that make a difference to a world's settings. Of the many values of a
// timeout or a size, it has only the lowest and the highest.
func Menu(w *world.World) (changes []Change) {
	for _, c := range advisable() {
		current, values := inEffect(w, c, subject.Cast{}), valuesIn(w, c)
		if c.IsScale() && c.Safer == "" {
			values = []string{values[0], values[len(values)-1]}
		}
		for _, value := range values {
			if slices.ContainsFunc(current, func(v string) bool { return v != value }) {
				changes = append(changes, Change{Setting: c, Value: value})
			}
		}
	}
	return changes
}
