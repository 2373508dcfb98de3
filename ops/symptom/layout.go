package symptom

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/metadata"
	"highwater/ops/layout"
	"highwater/text/amount"
	"highwater/text/markup"
	"highwater/viz/form"
)

// SetupOf has the values of a described cluster's topic that can spare the fewest replicas.
func SetupOf(cluster *layout.Layout) form.Setup {
	values := map[string]string{}
	var weakest *layout.Topic
	spare := func(t *layout.Topic) int { return t.ReplicationFactor() - t.MinISR }
	for _, t := range cluster.Topics {
		if t.Assumed {
			continue
		}
		if t.Name == metadata.ConsumerOffsets {
			values[offsetsFactor] = strconv.Itoa(t.ReplicationFactor())
		}
		if t.Unclean {
			values[unclean] = "true"
		}
		if weakest == nil || spare(&t) < spare(weakest) {
			weakest = &t
		}
	}
	if weakest != nil {
		values[factor] = strconv.Itoa(weakest.ReplicationFactor())
	}
	if weakest != nil && !weakest.AssumedMinISR {
		values[minISR] = strconv.Itoa(weakest.MinISR)
	}
	return form.Setup{Values: Stated{kind: Replication.kind, values: values}}
}

// Present says what is wrong with a described cluster before any further failure.
func Present(cluster *layout.Layout, lang amount.Lang) (warnings []string) {
	for _, fault := range presentFaults {
		l, found := newList(lang), 0
		for _, t := range cluster.Topics {
			for _, p := range t.Partitions {
				brokers := fault.brokers(p)
				if t.Assumed || len(brokers) == 0 {
					continue
				}
				found++
				if found == 1 {
					l.fill("partition", markup.Escape(fmt.Sprint(t.Name, "-", p.Number)))
					l.fill("broker", listed(brokers))
					l.fill("brokers", len(brokers))
				}
			}
		}
		if found > 0 {
			l.fill("n", found)
			warnings = append(warnings, l.say(fault.key))
		}
	}
	return warnings
}

// presentFaults each return the brokers that a partition is waiting for, if it has the fault.
var presentFaults = []struct {
	key     string
	brokers func(layout.Partition) []int
}{
	{"now-offline", func(p layout.Partition) []int {
		if p.Leader >= 0 {
			return nil
		}
		if len(p.ISR)+len(p.ELR) == 0 {
			return p.Replicas
		}
		return slices.Concat(p.ISR, p.ELR)
	}},
	{"now-behind", func(p layout.Partition) []int {
		expected := slices.Concat(p.ISR, p.Joining, p.Observers)
		return slices.DeleteFunc(slices.Clone(p.Replicas), func(id int) bool {
			return p.Leader < 0 || slices.Contains(expected, id)
		})
	}},
}

func listed(ids []int) string {
	var names []string
	for _, id := range ids {
		names = append(names, strconv.Itoa(id))
	}
	return strings.Join(names, ", ")
}
