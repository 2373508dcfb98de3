package damage

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/sim/world"
	"highwater/text/i18n"
	"highwater/viz/cluster"
)

// The core's names of the reasons that are worded apart.
const (
	notReplicated    = "not-replicated"
	staleLeader      = "stale-leader"
	onlyCopyLost     = "only-copy"
	uncleanByConfig  = "unclean-config"
	uncleanForced    = "unclean-forced"
	lastKnownLeader  = "last-known-leader"
	electedAfterLoss = "elected-after-loss"
	seeked           = "seek"
	retried          = "retry"
)

const acksAll = -1

// essence removes from the cause of some damage what may differ within one card: the brokers that
// an election happened to choose, and the member of a group that happened to have the partition.
func essence(d world.Damage) world.Damage {
	c := &d.Cause
	switch c.Reason {
	case notReplicated, staleLeader: // before and after the election
		c.Reason, c.Broker, c.Leader = notReplicated, 0, 0
	case uncleanByConfig, uncleanForced, lastKnownLeader, electedAfterLoss:
		c.Broker, c.Leader, c.Disk, c.Config, c.Value = 0, 0, "", "", ""
	}
	// A cause that blames no producer does not depend on what that waited for.
	blamesProducer := c.Client != "" || c.Reason == onlyCopyLost
	if c.Acks == 1 && !blamesProducer {
		c.Acks = acksAll
	}
	if c.Group != "" && c.Reason != seeked {
		c.Client = ""
	}
	return d
}

// cause names the config or action that decided entries with the same essence, in words that hold
// for each of them.
func (w writer) cause(entries []world.Damage) string {
	text := w.ownCause(&entries[0])
	isWordedOtherwise := func(d world.Damage) bool { return w.ownCause(&d) != text }
	if slices.ContainsFunc(entries, isWordedOtherwise) {
		text = w.commonCause(entries)
	}
	return text + w.onlyCopy(entries)
}

// commonCause leaves out the brokers or the consumers in which some entries differ.
func (w writer) commonCause(entries []world.Damage) string {
	common := essence(entries[0])
	if common.Cause.Group == "" {
		return w.causeText(&common, wording{suffix: "-several"})
	}
	clients := map[string]bool{}
	for _, d := range entries {
		clients[d.Cause.Client] = true
	}
	return w.causeText(&common, wording{consumer: w.say("damage.consumers", "n", len(clients))})
}

// onlyCopy adds the config that left lost records with a single copy, if there is one. Of several,
// it names the first, and counts only the records of that one.
func (w writer) onlyCopy(entries []world.Damage) string {
	var setting string
	var n int64
	for _, d := range entries {
		if c := d.Cause; d.Kind == "lost" && c.Config != "" && c.Reason != onlyCopyLost {
			setting = cmp.Or(setting, settingOf(&d))
			if setting == settingOf(&d) {
				n += d.Count
			}
		}
	}
	switch n {
	case 0:
		return ""
	case Count(entries):
		return " " + w.say("damage.alone", "setting", setting)
	}
	return " " + w.say("damage.some-alone", "setting", setting, "n", w.world.Link.Real(n))
}

func (w writer) ownCause(d *world.Damage) string {
	how := wording{consumer: w.say("damage.consumer", "client", d.Cause.Client)}
	if d.Cause.Reason == notReplicated && d.Cause.Acks == 0 {
		how.suffix = "-sent" // with acks=0 nothing was acknowledged
	}
	return w.causeText(d, how)
}

func settingOf(d *world.Damage) string { return d.Cause.Config + "=" + d.Cause.Value }

// wording is what the text of a cause needs besides the cause itself.
type wording struct {
	// suffix chooses another form of the text. It is empty for the usual one.
	suffix string
	// consumer names the consumer, or counts several.
	consumer string
}

// causeText fills in the text with the key damage.KIND.REASON and the suffix.
func (w writer) causeText(d *world.Damage, how wording) string {
	c := &d.Cause
	key := "damage." + string(d.Kind) + "." + string(c.Reason) + how.suffix
	acks, idempotence := "all", w.say("damage.no-idempotence")
	if c.Acks > acksAll {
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
		"setting", settingOf(d), "duration", duration, "consumer", how.consumer,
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
