package replicas

import (
	"fmt"

	"highwater/text/i18n"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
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

// setConfigs places the topic's name and configs in rows, and returns the height taken.
func (s *scene) setConfigs(area draw.Box, write func(draw.Box, string, draw.Words)) float32 {
	const gap, below = 14, 4
	if !s.in.Cue.Parts.ShowsHere(partConfigs) || s.in.Name != "" {
		return 0
	}
	name := s.in.Say("object.topic", "name", cluster.TopicName(s.in.After, s.topic))
	row, words := draw.B(area.X, area.Y, area.W, textRow), s.T.Words(theme.Body).Bold()
	for _, text := range append([]string{name}, s.configs()...) {
		if words.Width(text) > row.W && row.X > area.X {
			row = draw.B(area.X, row.Bottom(), area.W, textRow)
		}
		write(row, text, words)
		_, row = row.CutLeft(words.Width(text), gap)
		words = s.T.Words(theme.Body).In(s.T.Focus)
	}
	return row.Bottom() + below - area.Y
}

func (s *scene) configsHeight(width float32) float32 {
	return s.setConfigs(draw.Box{W: width}, func(draw.Box, string, draw.Words) {})
}

func (s *scene) drawConfigs(row draw.Box) {
	logview.Part(s.Kit, partConfigs, row, func() {
		s.setConfigs(row, func(b draw.Box, text string, words draw.Words) {
			logview.Whole(s.Kit, b, words, text)
		})
	})
}
