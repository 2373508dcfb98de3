package history

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/group"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/mirrormaker"
	"highwater/core/record"
)

// atTarget tells whether a topic is one of the target cluster alone.
func (p *player) atTarget(topic string) bool { return p.world().TopicIndex(topic) < 0 }

// turnTo lets the player look at one of the clusters, until it is turned back.
func (p *player) turnTo(cluster int) (back func()) {
	was := p.at
	p.at = cluster
	return func() { p.at = was }
}

// internals prints what MirrorMaker keeps of the history's topic: syncs, checkpoints, stored
// offsets, and the groups at the target.
func (p *player) internals(topic string) []string {
	var out []string
	c := &p.mirror.config
	remote := c.Remote(topic)
	for _, r := range p.all(source, c.SyncsTopic()) {
		if s, err := mirrormaker.DecodeSync(r.Key, r.Value); err == nil && s.Topic == topic {
			out = append(out, fmt.Sprintf("sync ~%d upstream=%d downstream=%d", r.Offset,
				s.Upstream, s.Downstream))
		}
	}
	for _, r := range p.all(target, c.CheckpointsTopic()) {
		if c, err := mirrormaker.DecodeCheckpoint(r.Key, r.Value); err == nil && c.Topic == remote {
			out = append(out, fmt.Sprintf("checkpoint ~%d group=%s upstream=%d downstream=%d",
				r.Offset, c.Group, c.Upstream, c.Downstream))
		}
	}
	for _, r := range p.all(target, c.OffsetsTopic()) {
		if strings.Contains(string(r.Key), `"`+topic+`"`) {
			out = append(out, fmt.Sprintf("connect-offset ~%d %s = %s", r.Offset, r.Key, r.Value))
		}
	}
	var groups []string
	defer p.turnTo(target)()
	if q := p.partition(metadata.ConsumerOffsets); q != nil {
		for _, g := range group.All(p.log(q.Leader, metadata.ConsumerOffsets)) {
			if g.Topic == remote {
				groups = append(groups,
					fmt.Sprintf("target-group %s offset=%d", g.Group, g.Offset.Offset))
			}
		}
	}
	slices.Sort(groups)
	return append(out, groups...)
}

// all are the records of a topic of a cluster that a consumer gets.
func (p *player) all(cluster int, topic string) []record.Record {
	defer p.turnTo(cluster)()
	q := p.partition(topic)
	if q == nil {
		return nil
	}
	records, _ := readFrom(p.log(q.Leader, topic), log.ReadCommitted, 0)
	return records
}

// stableCopy leaves out how the records of a mirrored topic are parted into batches, and so into
// segments: that depends on how many of them MirrorMaker's producer got while it lingered. What
// else a batch says stands with each of its records.
func stableCopy(dump []string) []row {
	var out []row
	batch := ""
	for _, l := range stableDump(dump) {
		words := strings.Fields(l.text)
		switch words[min(1, len(words)-1)] {
		case "seg", "snapshot", "producer":
			continue
		case "batch":
			args, _ := Match("{} batch {} le={} seq={} size={} max={} {}records={}", l.text)
			if batch = " le=" + args[2] + " " + args[6]; !strings.Contains(batch, " control ") {
				continue
			}
		case "rec":
			l.text += batch
		}
		out = append(out, l)
	}
	return out
}

// unsure are the groups whose checkpoints depend on chance: the group at the target had not heard
// of the last one yet, or another run had others.
func (h *History) unsure(f File) map[string]bool {
	last, out := map[string]string{}, map[string]bool{}
	const checkpoint = "checkpoint {} group={} upstream={} downstream={}"
	for _, l := range lines(f.Text) {
		if args, ok := Match(checkpoint, l); ok {
			last[args[1]] = args[3]
		} else if args, ok := Match("target-group {} offset={}", l); ok {
			out[args[0]] = last[args[0]] != args[1]
		}
	}
	for _, x := range slices.Concat(h.differs, h.elsewhere) {
		if args, ok := Match(checkpoint, x.text); ok && x.file == f.Name {
			out[args[1]] = true
		}
	}
	return out
}

// stableInternals leaves out what may be so or otherwise in a dump of what MirrorMaker keeps: how
// many checkpoints a group got before the copy was complete, which group came first, and how often
// source offsets were stored on the way. What counts is the last one of each.
func stableInternals(dump []string, unsure map[string]bool) []row {
	var out, checkpoints []row
	at := 0
	for _, l := range numbered(dump) {
		args, ok := Match("checkpoint {} group={} upstream={} downstream={}", l.text)
		if !ok {
			if n := len(out); n > 0 && head(l.text) == head(out[n-1].text) {
				out[n-1].loose = strings.HasPrefix(l.text, "connect-offset ")
			}
			out = append(out, l)
			if strings.HasPrefix(l.text, "sync ") {
				at = len(out)
			}
			continue
		}
		checkpoints = slices.DeleteFunc(checkpoints, func(old row) bool {
			return strings.Contains(old.text, " group="+args[1]+" ")
		})
		if !unsure[args[1]] {
			checkpoints = append(checkpoints, l)
		}
	}
	slices.SortFunc(checkpoints, func(a, b row) int { return strings.Compare(a.text, b.text) })
	return slices.Insert(out, at, checkpoints...)
}
