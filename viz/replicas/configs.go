package replicas

import (
	"fmt"

	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/i18n"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// The heading with the topic's configs, in points.
const (
	configsRow   = 20
	configsGap   = 16
	configsLeast = 280 // the height of a stage that has room for it
	configsSpare = 460 // the same, if the stop has not asked for it
)

// configs lists what decides the fate of a record: the rules of compaction in a compacted topic,
// and otherwise those of replication.
func (s *scene) configs() (list []string) {
	l := &s.lanes[0]
	config := l.After.Config
	switch {
	case config.Compact && l.cleaning.Coordinated != nil:
		list = append(list, s.in.Say("replicas.coordinated"))
	case config.Compact:
		list = append(list, "cleanup.policy=compact",
			"delete.retention.ms="+i18n.Duration(s.in.Lang, config.DeleteRetentionMs))
	case len(s.lanes) > 1:
		list = append(list, fmt.Sprint("min.insync.replicas=", config.MinInSyncReplicas))
	}
	if config.UncleanLeaderElection {
		list = append(list, "unclean.leader.election.enable=true")
	}
	if !config.TransactionVerification {
		list = append(list, "transaction.partition.verification.enable=false")
	}
	return list
}

// topicHeading writes the topic's name and configs at the top of an area, and returns the rest.
func (s *scene) topicHeading(area draw.Box) draw.Box {
	parts, least := &s.in.Cue.Parts, float32(configsSpare)
	if parts.Wants(partConfigs) {
		least = configsLeast
	}
	if !parts.ShowsHere(partConfigs) || s.in.Name != "" || area.H < least && !s.in.Bare {
		return area
	}
	row, rest := area.CutTop(configsRow, 0)
	write := func(text string, words draw.Words) {
		if words.Width(text) > row.W && row.X > area.X {
			row, rest = rest.CutTop(configsRow, 0)
		}
		_, row = row.CutLeft(view.Whole(s.Kit, row, words, text), configsGap)
	}
	write(s.in.Say("object.topic", "name", cluster.TopicName(s.in.After, s.topic)),
		s.T.Words(theme.Lead).Bold())
	for _, config := range s.configs() {
		write(config, s.T.Words(theme.Lead).In(s.T.Focus))
	}
	_, rest = rest.CutTop(4, 0)
	return rest
}
