package actions

import (
	"fmt"
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/core/configs"
	"highwater/sim/world"
)

// downtime is how long a restart that is not instant takes.
const downtime = 10 * api.Second

const (
	consumerConfigs configs.List = "auto.offset.reset enable.auto.commit " +
		"auto.commit.interval.ms isolation.level max.poll.interval.ms max.poll.records"
	classicConfigs configs.List = "session.timeout.ms metadata.max.age.ms"
)

// members returns the consumers of a group that poll continuously, the running ones first.
func (m *menu) members(group string, in int) (list []*world.Member) {
	for _, live := range []bool{true, false} {
		for i := range m.World.Members {
			if c := &m.World.Members[i]; c.Group == group && c.Cluster == in && c.Live() == live {
				list = append(list, c)
			}
		}
	}
	return list
}

// ConsumerValue returns a config of consumerConfigs or classicConfigs.
func ConsumerValue(c *world.Member, key string) string {
	number := func(n int64) string { return strconv.FormatInt(n, 10) }
	isolation := "read_uncommitted"
	if c.Config.ReadCommitted {
		isolation = "read_committed"
	}
	return map[string]string{
		"auto.offset.reset":       c.Config.Reset,
		"enable.auto.commit":      strconv.FormatBool(c.Config.AutoCommit),
		"auto.commit.interval.ms": number(c.Config.CommitInterval.MS()),
		"isolation.level":         isolation,
		"max.poll.interval.ms":    number(c.Config.MaxPollInterval.MS()),
		"max.poll.records":        number(c.Config.BatchLimit()),
		"session.timeout.ms":      number(c.Config.SessionTimeout().MS()),
		"metadata.max.age.ms":     number(c.Config.MetadataMaxAge().MS()),
	}[key]
}

// consumerSettings restarts members with one config changed. It marks a value that all have.
func (m *menu) consumerSettings(members []*world.Member, restart string) {
	rows := consumerConfigs
	if members[0].Config.Classic {
		rows += " " + classicConfigs
	}
	get := func(key string) (string, bool) {
		value := ConsumerValue(members[0], key)
		if slices.ContainsFunc(members,
			func(c *world.Member) bool { return ConsumerValue(c, key) != value }) {
			return "", false
		}
		return value, true
	}
	m.settings(configs.Consumer, rows, get,
		func(key, value string) string { return restart + " " + key + "=" + value })
}

func (m *menu) processingTime(members []*world.Member, name, options string) {
	m.submenu("processing", func(m *menu) {
		for _, span := range []api.Span{0, 500 * api.Millisecond, 2 * api.Second, 5 * api.Second} {
			label := m.Say("menu.processing-each", "ms", span.MS())
			if span == 0 {
				label = m.Say("menu.processing-none")
			}
			a := m.addLabelled(span.String(), label,
				"processing-time "+name+" "+span.String()+options)
			a.Current = !slices.ContainsFunc(members,
				func(c *world.Member) bool { return c.Processing != span })
		}
	})
}

// protocols offers the three ways to rebalance, with that of one member marked.
func (m *menu) protocols(c *world.Member) {
	const classic = "classic partition.assignment.strategy="
	for _, p := range [][2]string{{"eager", classic + "RangeAssignor"},
		{"cooperative", classic + "CooperativeStickyAssignor"}, {"consumer", "consumer"}} {
		a := m.add("protocol-"+p[0],
			"restart-group "+c.Group+m.on(c.Cluster)+" group.protocol="+p[1])
		a.Current = c.Config.Protocol() == p[0]
	}
}

// likeMembers returns the arguments that make a new consumer another instance of the same
// application, as far as speed and rebalancing go.
func likeMembers(members []*world.Member, name string) (args string) {
	if len(members) == 0 {
		return ""
	}
	c := members[0]
	add := func(differs bool, key string, value any) {
		if differs {
			args += fmt.Sprint(" ", key, "=", value)
		}
	}
	add(c.Processing > 0, "processing", c.Processing)
	add(c.Processing > 0, "max.poll.interval.ms", c.Config.MaxPollInterval.MS())
	add(c.Processing > 0, "auto.commit.interval.ms", c.Config.CommitInterval.MS())
	add(c.Config.MaxPollRecords > 0, "max.poll.records", c.Config.MaxPollRecords)
	add(!c.Config.Classic, "group.protocol", "consumer")
	add(c.Config.Strategy != 0, "partition.assignment.strategy", c.Config.Strategy)
	add(c.Config.Session > 0, "session.timeout.ms", c.Config.Session.MS())
	add(c.Config.Heartbeat > 0, "heartbeat.interval.ms", c.Config.Heartbeat.MS())
	add(c.Config.MetadataAge > 0, "metadata.max.age.ms", c.Config.MetadataAge.MS())
	add(c.Config.InstanceID != "", "group.instance.id", name)
	return args
}
