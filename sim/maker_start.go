package sim

import (
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/mirrormaker"
	"highwater/core/why"
	"highwater/sim/world"
)

// startMaker begins a process that knows nothing but its settings.
func (s *step) startMaker(i int) {
	m := s.w.EditMaker(i)
	m.Up = true
	m.Startup = world.Startup{Unanswered: m.Worker.Config.Workers(),
		Deadline: s.w.Now.Add(mirrormaker.StartTimeout)}
	s.emit(plain(event.ClientMade, m.ID))
	s.continueStartup(i)
}

// continueStartup goes as far as the clusters allow, and ends a process that has waited too long.
func (s *step) continueStartup(i int) {
	m := s.w.EditMaker(i)
	u, wasStarting := &m.Startup, m.IsStarting()
	s.lookUpClusters(m)
	for side := range u.LacksStorage {
		if u.LacksStorage[side] && s.refusedStorage(m, mirrormaker.Side(side)) == "" {
			u.LacksStorage[side], m.HasStorage[side] = false, true
		}
	}
	if wasStarting && !m.IsStarting() {
		s.startWorker(i)
	}
	switch {
	case !u.IsPending():
		*u = world.Startup{}
	case s.w.Now < u.Deadline:
		u.At = u.Deadline
		s.alarm(m.ID)
	case len(u.Unanswered) == 0:
		s.endMaker(i, event.ClientGone, why.MakerNoStorage)
	case u.Unanswered[0] == mirrormaker.Source:
		s.endMaker(i, event.ClientGone, why.MakerNoSource)
	default:
		s.endMaker(i, event.ClientGone, why.MakerNoTarget)
	}
}

// lookUpClusters asks the cluster of one worker after another for its ID
// (WorkerConfig.lookupKafkaClusterId). After the last answer, each worker creates its own topics,
// and tries again while there are too few brokers (TopicAdmin.createTopicsWithRetry).
func (s *step) lookUpClusters(m *world.MirrorMaker) {
	u := &m.Startup
	if len(u.Unanswered) == 0 {
		return
	}
	for len(u.Unanswered) > 0 {
		if !s.reachesRunning(m, m.Ends[u.Unanswered[0]]) {
			return
		}
		u.Unanswered, u.Deadline = u.Unanswered[1:], s.w.Now.Add(mirrormaker.StartTimeout)
	}
	for _, side := range m.Worker.Config.Workers() {
		u.LacksStorage[side] = true
		if setting := s.refusedStorage(m, side); setting != "" {
			s.warn(setting, why.ConfigMakerNeedsBrokers)
		}
	}
}

// stirStartup lets a MirrorMaker go on with its start if what it waits for is there.
func (s *step) stirStartup(i int) {
	m := s.w.Makers[i]
	u := &m.Startup
	if !u.IsPending() || u.At <= s.w.Now {
		return
	}
	canGoOn := len(u.Unanswered) > 0 && s.reachesRunning(m, m.Ends[u.Unanswered[0]])
	for side, lacks := range u.LacksStorage {
		canGoOn = canGoOn || lacks && s.refusedStorage(m, mirrormaker.Side(side)) == ""
	}
	if canGoOn {
		s.w.EditMaker(i).Startup.At = s.w.Now
		s.alarm(m.ID)
	}
}

// startWorker starts the worker at the target, which is the one that copies.
func (s *step) startWorker(i int) {
	m := s.w.EditMaker(i)
	worker, asked := mirrormaker.Start(s.w.Now, m.Worker.Config)
	m.Worker = worker
	m.Partitions = s.partitions(m.Ends[mirrormaker.Source])
	m.TopicRevision = -1
	s.stirConnector(i)
	s.ask(i, asked)
}

// refusedStorage is the setting that asks for too many replicas of a topic of the worker at one
// end, or empty. None counts if an earlier process has created those topics.
func (s *step) refusedStorage(m *world.MirrorMaker, side mirrormaker.Side) (setting string) {
	config := &m.Worker.Config
	if slices.ContainsFunc(s.w.Makers, func(other *world.MirrorMaker) bool {
		theirs := &other.Worker.Config
		return other.HasStorage[side] && other.Ends == m.Ends &&
			theirs.Source == config.Source && theirs.Target == config.Target
	}) {
		return ""
	}
	for _, factor := range config.StorageFactors(side) {
		if _, fits := s.replicasIn(m.Ends[side], factor); !fits {
			return factor.Setting
		}
	}
	return ""
}

// replicasIn is how many replicas a factor asks of a cluster, and whether that has the brokers.
func (s *step) replicasIn(cluster int, f mirrormaker.Factor) (replicas int32, fits bool) {
	was := s.at
	s.at = cluster
	defer func() { s.at = was }()
	brokers := int32(len(s.home().InService()))
	replicas = f.In(brokers, s.topicDefault(defaultFactor, 1))
	return replicas, replicas <= brokers
}

// isRefused reports whether a topic is missing at one end, which has too few brokers for it.
func (s *step) isRefused(m *world.MirrorMaker, side mirrormaker.Side, topic string) bool {
	config := &m.Worker.Config
	factor := config.FactorOf(side, topic)
	if factor.Setting == "" || side == mirrormaker.Source && topic != config.SyncsTopic() {
		return false
	}
	_, fits := s.replicasIn(m.Ends[side], factor)
	return !fits && s.w.Clusters[m.Ends[side]].Image().TopicIndex(topic) < 0
}

// creatableFor names the refused topics of an errand that its client's next Metadata request would
// create, with the brokers' defaults.
func (s *step) creatableFor(m *world.MirrorMaker, e *world.Errand) (topics []string) {
	at := m.Ends[e.Side]
	if !m.Worker.Config.SetsFactors() || !s.w.Clusters[at].Config.AutoCreateTopics ||
		s.noQuorum(at) || !s.reachesRunning(m, at) {
		return nil
	}
	for _, topic := range topicsOf(e) {
		if s.isRefused(m, e.Side, topic) {
			topics = append(topics, topic)
		}
	}
	return topics
}

// park lets an errand wait for a change in its cluster, which can be its own doing.
func (s *step) park(m *world.MirrorMaker, e *world.Errand) {
	e.At = api.Never
	for _, topic := range s.creatableFor(m, e) {
		s.autoCreate(m.ID, m.Ends[e.Side], topic)
	}
}
