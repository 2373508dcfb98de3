package mirrormaker

import (
	"slices"

	"highwater/core/api"
	"highwater/core/metadata"
)

// upkeep is what MirrorSourceConnector would find amiss at the target, as of the last StirCopies.
// It acts on that only when its next round is due.
type upkeep struct {
	// lacksCopy is set if the target has no partition for one that is to be copied. missing are the
	// source's topics that have no copy at all.
	lacksCopy bool
	missing   []string
	// hasTried is set if a look has asked for what is lacking. Another would fare no better.
	hasTried bool
	// stale are the source's topics whose copies have other configs, with the changes for those.
	stale []Topic
	// configs is the round that makes these changes, and syncsAt when its last turn began.
	configs round
	syncsAt api.Time
	// unseen were missing at the last look. Their configs are synced only once the next one, at
	// seenAt, has found their copies (MirrorSourceConnector.topicsBeingReplicated).
	unseen []string
	seenAt api.Time
}

// StirTopics says which topics the source has now: a look at them is of use if there are others to
// copy than before.
func (w *Worker) StirTopics(now api.Time, at *Topics) {
	if found, _ := w.toCopy(at); !slices.Equal(found, w.known) {
		w.looks.wanted(now, w.Config.RefreshTopicsEvery)
	}
}

// StirCopies says which topics both clusters have now, and with which configs. It also says that a
// change which the target has refused is worth asking for again.
func (w *Worker) StirCopies(now api.Time, source, target *Topics) {
	u := &w.upkeep
	u.lacksCopy, u.hasTried, u.missing, u.stale = false, false, nil, nil
	_, topics := w.toCopy(source)
	for _, t := range topics {
		i := slices.IndexFunc(target.Topics, named(w.Config.Remote(t.Name)))
		u.lacksCopy = u.lacksCopy || i < 0 || target.Topics[i].Partitions < t.Partitions
		if i < 0 {
			u.missing = append(u.missing, t.Name)
			continue
		}
		if changes := configChanges(t.Settings, target.Topics[i].Settings); changes != nil {
			u.stale = append(u.stale, Topic{Name: t.Name, Settings: changes})
		}
	}
	if u.lacksCopy {
		w.looks.catchUp(now, w.Config.RefreshTopicsEvery)
	}
	if u.stale != nil && w.Config.syncsConfigs {
		u.configs.wanted(now, w.Config.syncConfigsEvery)
	} else {
		u.configs.idle = true
	}
}

func named(name string) func(Topic) bool { return func(t Topic) bool { return t.Name == name } }

// configChanges give a copy its source's configs. One that the source has at its default is deleted
// (MirrorSourceConnector.incrementalAlterConfigs).
func configChanges(source, target []metadata.Setting) (changes []metadata.Setting) {
	for _, s := range target {
		if !slices.ContainsFunc(source, func(x metadata.Setting) bool { return x.Key == s.Key }) {
			changes = append(changes, metadata.Setting{Key: s.Key, Gone: true})
		}
	}
	for _, s := range source {
		if !slices.Contains(target, s) {
			changes = append(changes, s)
		}
	}
	changes = slices.DeleteFunc(changes, notCopied)
	if len(changes) == 0 {
		return nil
	}
	return changes
}

// notCopied are the settings that a mirrored topic does not take over
// (DefaultConfigPropertyFilter).
func notCopied(s metadata.Setting) bool {
	switch s.Key {
	case "follower.replication.throttled.replicas", "leader.replication.throttled.replicas",
		"message.timestamp.difference.max.ms", "message.timestamp.type",
		"unclean.leader.election.enable", "min.insync.replicas":
		return true
	}
	return false
}

// HasStaleConfigs reports whether the configs of a source topic and of its copy differ.
func (w *Worker) HasStaleConfigs(topic string) bool {
	return slices.ContainsFunc(w.upkeep.stale, named(topic))
}

func (u *upkeep) wantsLook() bool { return u.lacksCopy && !u.hasTried }

// connectorWake is when the connector has something to do.
func (w *Worker) connectorWake() api.Time {
	looks := w.looks
	looks.idle = looks.idle && !w.upkeep.wantsLook()
	return min(looks.wake(), w.upkeep.configs.wake())
}

// connectorDue does what is due in the connector.
func (w *Worker) connectorDue(now api.Time) {
	u := &w.upkeep
	if u.wantsLook() && w.looks.at <= now {
		w.looks.idle = false
	}
	if w.looks.begin(now) {
		w.ask(Source, sawTopics, &ListTopics{})
	}
	if u.configs.begin(now) {
		u.syncsAt = now
		w.ask(Source, sawConfigs, &ListTopics{})
	}
}

// assignTopics makes the topics and partitions at the target that are missing there, and begins the
// task anew when the source has others than before (MirrorSourceConnector.refreshTopicPartitions).
// Nothing else in a running process replaces a task that has failed.
func (w *Worker) assignTopics(now api.Time, at *Topics) {
	w.looks.at = now.Add(w.Config.RefreshTopicsEvery)
	found, topics := w.toCopy(at)
	was := w.known
	w.known = found
	w.upkeep.unseen, w.upkeep.seenAt = w.upkeep.missing, w.looks.at
	w.upkeep.hasTried = true
	if !w.hasLooked {
		w.hasLooked = true
		w.syncConfigs(now)
	}
	isSame := slices.Equal(found, was)
	if isSame && !w.upkeep.lacksCopy {
		return
	}
	for _, t := range topics {
		t.Name = w.Config.Remote(t.Name)
		t.Settings = slices.DeleteFunc(slices.Clone(t.Settings), notCopied)
		w.tell(Target, &CreateTopic{t})
	}
	s := &w.source
	switch {
	case isSame:
	case len(was) == 0 && !s.stopping:
		w.beginCopying()
	default:
		// A send that waits for the copy of a deleted topic would never end, so Connect cancels it.
		isGone := func(p Partition) bool { return !slices.Contains(found, p) }
		s.isCancelled = s.isCancelled || slices.ContainsFunc(was, isGone)
		s.stopping, s.isReplaced = true, true
	}
}

// syncConfigs is MirrorSourceConnector.syncTopicConfigs, for the topics that it has found.
func (w *Worker) syncConfigs(now api.Time) {
	u := &w.upkeep
	if !w.Config.syncsConfigs {
		return
	}
	u.configs = round{at: now.Add(w.Config.syncConfigsEvery), idle: true}
	for _, t := range u.stale {
		isSeen := u.syncsAt > u.seenAt || !slices.Contains(u.unseen, t.Name)
		if isSeen && slices.Contains(w.known, Partition{Topic: t.Name}) {
			t.Name = w.Config.Remote(t.Name)
			w.tell(Target, &AlterTopic{t})
		} else {
			u.configs.idle = false
		}
	}
}

// Overlooks reports whether the connector's last look at the source has not found a partition.
func (w *Worker) Overlooks(p Partition) bool { return w.hasLooked && !slices.Contains(w.known, p) }

// toCopy are the partitions that are to be copied, and their topics.
func (w *Worker) toCopy(at *Topics) (found []Partition, topics []Topic) {
	for _, t := range at.Topics {
		if w.Config.Mirrors(t.Name) {
			topics = append(topics, t)
			for i := range t.Partitions {
				found = append(found, Partition{t.Name, i})
			}
		}
	}
	return found, topics
}
