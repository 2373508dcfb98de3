package damage

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/i18n"
)

// essence removes from the cause of some damage what may differ within one card: the brokers that
// an election happened to choose, and the member of a group that happened to have the partition.
func essence(d world.Damage) world.Damage {
	c := &d.Cause
	switch c.Reason {
	case "not-replicated", "stale-leader": // before and after the election
		c.Reason, c.Broker, c.Leader = "not-replicated", 0, 0
	case "unclean-config", "unclean-forced", "last-known-leader", "elected-after-loss":
		c.Broker, c.Leader, c.Disk, c.Config, c.Value = 0, 0, "", "", ""
	}
	if c.Acks == 1 && c.Client == "" && c.Reason != "only-copy" {
		c.Acks = -1 // the cause does not depend on it
	}
	if c.Group != "" && c.Reason != "seek" {
		c.Client = ""
	}
	return d
}

// cause names the config or action that decided entries with the same essence, in words that hold
// for each of them.
func (w writer) cause(entries []world.Damage) string {
	first, common := &entries[0], essence(entries[0])
	text := w.ownCause(first)
	switch {
	case !slices.ContainsFunc(entries, func(d world.Damage) bool { return w.ownCause(&d) != text }):
	case first.Cause.Group == "":
		text = w.causeText(&common, "-several", "")
	default:
		clients := map[string]bool{}
		for _, d := range entries {
			clients[d.Cause.Client] = true
		}
		text = w.causeText(&common, "", w.say("damage.consumers", "n", len(clients)))
	}
	return text + w.onlyCopy(entries)
}

// onlyCopy adds the config that left lost records with a single copy, if there is one.
func (w writer) onlyCopy(entries []world.Damage) string {
	var setting string
	var n int64
	for _, d := range entries {
		if c := d.Cause; d.Kind == "lost" && c.Config != "" && c.Reason != "only-copy" {
			setting = cmp.Or(setting, c.Config+"="+c.Value)
			if setting == c.Config+"="+c.Value {
				n += d.Count
			}
		}
	}
	switch n {
	case 0:
		return ""
	case count(entries):
		return " " + w.say("damage.alone", "setting", setting)
	}
	return " " + w.say("damage.some-alone", "setting", setting, "n", w.world.Link.Real(n))
}

func (w writer) ownCause(d *world.Damage) string {
	variant := ""
	if d.Cause.Reason == "not-replicated" && d.Cause.Acks == 0 {
		variant = "-sent"
	}
	return w.causeText(d, variant, w.say("damage.consumer", "client", d.Cause.Client))
}

func (w writer) causeText(d *world.Damage, variant, consumer string) string {
	c := &d.Cause
	key := "damage." + string(d.Kind) + "." + string(c.Reason) + variant
	acks, idempotence := "all", w.say("damage.no-idempotence")
	if c.Acks >= 0 {
		acks = strconv.Itoa(int(c.Acks))
		idempotence = w.say("damage.no-idempotence-acks", "acks", acks)
	}
	duration := ""
	ms, err := strconv.ParseInt(c.Value, 10, 64)
	if err == nil && strings.HasSuffix(c.Config, ".ms") {
		duration = " (" + i18n.Duration(w.lang, ms) + ")"
	}
	args := []any{"client", c.Client, "acks", acks, "idempotence", idempotence,
		"broker", int64(c.Broker.Local()), "leader", int64(c.Leader.Local()),
		"letter", cluster.Letter(d.Cluster), "source", cluster.Letter(c.Broker.Cluster()),
		"setting", c.Config + "=" + c.Value, "duration", duration, "consumer", consumer,
		"had", w.say("damage.disk." + cmp.Or(c.Disk, "none"))}
	text := w.say(key, args...)
	if c.Sync != "" {
		text += " " + w.say("damage.sync."+c.Sync, args...)
	}
	if c.IsCutOff {
		text += " " + w.say("damage.sync.cut-off", args...)
	}
	return text
}
