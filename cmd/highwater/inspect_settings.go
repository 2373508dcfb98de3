package main

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
)

// inspectSettings are the settings with which directories are checked.
type inspectSettings struct {
	request kafkaconfig.Request
	// start is the log start offset, or negative to use the checkpoint.
	start  int64
	common *kafkaconfig.Result
	// byTopic replaces common for the topics that have their own settings.
	byTopic map[string]*kafkaconfig.Result
	// saved holds the results for directories with saved settings, by path.
	saved sync.Map
}

// configure resolves the settings, per topic if the directories belong to several.
func (f *inspectFlags) configure(dirs []logdir.Dir) (s *inspectSettings, err error) {
	s = &inspectSettings{start: inspect.NoOffset}
	if f.given["start"] {
		s.start = f.start
	}
	s.request, err = f.request()
	if err != nil {
		return nil, err
	}
	var topics []string
	for _, d := range dirs {
		topics = append(topics, kafkaconfig.TopicOf(d.Name))
	}
	topics = slices.Compact(topics)
	if len(topics) > 1 && f.topic == "" {
		s.common, s.byTopic, err = kafkaconfig.ResolveTopics(s.request, topics)
		return s, err
	}
	s.request.Topic = cmp.Or(f.topic, topics[0])
	s.common, err = kafkaconfig.Resolve(s.request)
	if _, ok := errors.AsType[*kafkaconfig.TopicError](err); ok {
		err = fmt.Errorf("%w; pass -topic NAME to choose one", err)
	}
	return s, err
}

// options returns the options for a directory, which may hold saved settings.
func (s *inspectSettings) options(p *logdir.Snapshot) (inspect.Options, error) {
	q := s.request
	q.Topic = cmp.Or(q.Topic, kafkaconfig.TopicOf(p.Name))
	var err error
	q.Saved, err = logdir.SavedSettings(p.Files)
	if err != nil {
		return inspect.Options{}, err
	}
	if q.Saved != nil {
		r, err := kafkaconfig.ResolveSaved(q)
		if err != nil {
			return inspect.Options{}, err
		}
		s.saved.Store(p.Path, r)
	}
	r := s.of(p.Dir)
	return inspect.Options{Config: r.Config, LogStart: s.start, ZooKeeper: r.BeforeKRaft()}, nil
}

// of returns the settings of a directory that has been checked.
func (s *inspectSettings) of(d logdir.Dir) *kafkaconfig.Result {
	if r, ok := s.saved.Load(d.Path); ok {
		return r.(*kafkaconfig.Result)
	}
	return cmp.Or(s.byTopic[kafkaconfig.TopicOf(d.Name)], s.common)
}

// topicSettingsLines lists the topics that have their own settings, grouped by equal values.
func topicSettingsLines(reports map[string]*settingsReport) (lines []string) {
	groups := map[string][]string{}
	for _, topic := range slices.Sorted(maps.Keys(reports)) {
		var pairs []string
		for _, s := range reports[topic].Used {
			pair := s.Key + "=" + s.Value
			if s.Assumed {
				pair += " (assumed)"
			}
			pairs = append(pairs, pair)
		}
		if topic != kafkaconfig.MetadataTopic {
			values := strings.Join(pairs, ", ")
			groups[values] = append(groups[values], topic)
		}
	}
	if len(groups) > 0 {
		lines = []string{"Topics with their own settings:"}
	}
	for _, values := range slices.Sorted(maps.Keys(groups)) {
		topics := kafkaconfig.Note{Items: groups[values]}.Summary()
		lines = append(lines, settingsRow(fmt.Sprintf("%s: %s", topics, values))...)
	}
	return lines
}
