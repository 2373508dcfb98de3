package damage

import (
	"cmp"
	"strconv"
	"strings"

	"highwater/core/world"
	"highwater/viz/cluster"
	"highwater/viz/i18n"
)

// cause names the config or action that decided some damage.
func (w writer) cause(d *world.Damage) string {
	c := &d.Cause
	key := "damage." + string(d.Kind) + "." + string(c.Reason)
	if c.Reason == "not-replicated" && c.Acks == 0 {
		key += "-sent"
	}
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
		"setting", c.Config + "=" + c.Value, "duration", duration,
		"had", w.say("damage.disk." + cmp.Or(c.Disk, "none"))}
	text := w.say(key, args...)
	if d.Kind == "lost" && c.Config != "" && c.Reason != "only-copy" {
		text += " " + w.say("damage.alone", args...)
	}
	return text
}
