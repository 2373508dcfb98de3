package sim

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/controller"
	"highwater/core/coordinate"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/ledger"
	"highwater/core/log"
	"highwater/core/metadata"
	"highwater/core/producer"
	"highwater/core/tier"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/world"
)

// topicsMax and clientsMax bound what a history may make.
const (
	topicsMax  = 16
	clientsMax = 24
)

// makeCluster makes a cluster that has been running for a while: its brokers have registered and
// are unfenced, and their heartbeats come.
func (s *step) makeCluster(c *world.Command) error {
	if len(s.w.Clusters) == line.ClustersMax {
		return &line.Error{Key: line.ErrManyClusters, Form: line.FormMost, High: line.ClustersMax}
	}
	if len(s.w.Clusters) > 0 && len(c.Shown) > 0 { // all clusters share the first one's numbers
		return &line.Error{Key: line.ErrTogether, Got: "shown", Want: "cluster"}
	}
	k := metadata.DefaultConfig()
	k.Latency, k.Settings = c.Span, c.Settings
	k.Compaction, k.Dropped, k.Mirror.Without = c.Compaction, c.Dropped, c.Lax
	k.Log.Rules.PlainInTxn = c.Compaction != coordinate.Kafka
	if c.Version != "" && !k.Release(c.Version) {
		return &line.Error{Key: line.ErrSetting, Got: "version " + c.Version + " is not known"}
	}
	for _, x := range c.Settings {
		if err := brokerSetting(&k, x); err != nil {
			return err
		}
	}
	k.Log.Rules.Mirrors = k.Mirror.Level > 0
	if len(s.w.Clusters) == 0 {
		s.w.Seed, s.w.Rand, s.w.Net.Latency = c.Seed, api.Rand(c.Seed), c.Span
		s.w.Net.Distance = distance
		s.w.ShowAs(c)
	}
	shared := k.Frozen()
	ctl := controller.New(api.Controller(len(s.w.Clusters)), shared)
	ctl.StartTasks(s.w.Now)
	var store *tier.Store
	if shared.Log.TieredStorage {
		store = tier.New()
	}
	made := world.Cluster{Config: shared, Controller: &ctl}
	for i := range c.Count {
		id := api.Broker(len(s.w.Clusters), int32(i+1))
		b := broker.New(id, shared)
		b.Store = store
		if len(c.Racks) > 0 {
			b.Rack = c.Racks[int(i)%len(c.Racks)]
		}
		b.Run(s.w.Now, ctl.Join(id, b.Rack, s.w.Now))
		made.Brokers = append(made.Brokers, &b)
	}
	if s.at = len(s.w.Clusters); s.at > 0 {
		ctl.Image = ctl.Image.WithPlaces(s.w.Topics())
	}
	s.w.Clusters = append(s.w.Clusters, made)
	for _, b := range made.Brokers {
		s.broker(b.ID, func(b *broker.Broker, e *effect.Effects) {
			b.Begin(s.w.Now, s.home().Controller.Image, e)
		})
	}
	s.alarm(ctl.ID)
	e := plain(event.ClusterMade, s.speaker())
	e.A = c.Count
	s.emit(e)
	s.warnBroker(shared, c.Settings)
	return nil
}

// distance is how long a message travels from one cluster to another.
const distance = 20 * api.Millisecond

// speaker is the node of events that are about no node: the controller, where a world has more than
// one cluster.
func (s *step) speaker() api.NodeID {
	if s.at == 0 {
		return 0
	}
	return s.home().Controller.ID
}

// brokerSetting sets a broker-wide configuration, and says what is wrong with a line.
func brokerSetting(k *metadata.Config, x metadata.Setting) error {
	if slices.Contains(topicDefaults, x.Key) {
		return checkTopicDefault(x)
	}
	err := k.Set(x)
	var low *metadata.RangeError
	var unknown *metadata.UnknownError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &low):
		if n, bad := strconv.ParseInt(x.Value, 10, 64); bad == nil && n > low.Most {
			return &line.Error{Key: line.ErrSetting, Got: err.Error(), Form: line.FormNumber,
				Low: low.Least, High: low.Most}
		}
		return &line.Error{Key: line.ErrSetting, Got: "Invalid value " + x.Value +
			" for configuration " + x.Key, Form: line.FormLeast, Low: low.Least}
	case errors.As(err, &unknown):
		return unknownSetting(x.Key)
	}
	return &line.Error{Key: line.ErrSetting, Got: err.Error()}
}

func unknownSetting(key string) error {
	return &line.Error{Key: line.ErrUnknownArg, Got: key,
		Hint: line.Nearest(key, metadata.Names())}
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

func (s *step) makeTopic(c *world.Command) error {
	index := s.home().Image().Place(c.Topic)
	isReplaced := func(m world.Member) bool {
		return m.Running && m.Cluster == s.at && s.replacedBy(s.at, index)(m.Topic)
	}
	err := s.makeTopicAt(c, index)
	if err == nil && s.home().Image().TopicIndex(c.Topic) == index &&
		slices.ContainsFunc(s.w.Members, isReplaced) {
		s.scheduleMembers()
		s.runUntil(s.w.Now.Add(toolExitTime))
	}
	return err
}

// toolExitTime is about how long kafka-topics takes to return after it has created a topic. It is
// played only where it decides something: the members of a deleted topic of that name find the new
// one empty, before anybody writes to it.
const toolExitTime = 1200 * api.Millisecond

// requireLeaders refuses a topic with a partition that no broker could lead
// (ReplicationControlManager.createTopic).
func (s *step) requireLeaders(c *world.Command, replicas []api.NodeID) error {
	code := errcode.InvalidReplicationFactor
	if len(c.Replicas) > 0 {
		code = errcode.InvalidReplicaAssignment
	}
	isActive := func(id api.NodeID) bool { return s.home().Image().Broker(id).Active() }
	for assigned := range slices.Chunk(replicas, int(c.Factor)) {
		if !slices.ContainsFunc(assigned, isActive) {
			return &line.Error{Key: "all-fenced", Got: code.String()}
		}
	}
	return nil
}

// makeTopicAt creates a topic under a given number.
func (s *step) makeTopicAt(c *world.Command, index int32) error {
	cluster := s.home()
	if cluster.Image().TopicIndex(c.Topic) >= 0 {
		return &line.Error{Key: line.ErrExists, Got: c.Topic}
	}
	if err := s.checkNewTopic(c.Topic); err != nil {
		return err
	}
	if int(c.Factor) > len(cluster.InService()) {
		return &line.Error{Key: line.ErrManyReplicas, Got: itoa(int64(c.Factor)),
			Form: line.FormMost, High: int64(len(cluster.InService()))}
	}
	replicas, err := s.assignment(c)
	if err != nil {
		return err
	}
	cfg, at, err := metadata.Give(cluster.ConfigOf(0).Log, c.Settings)
	if err != nil {
		s.refuseConfig(plain(event.ConfigRefused, 0), c.Settings[at], err)
		return nil
	}
	if err := s.requireLeaders(c, replicas); err != nil {
		return err
	}
	s.createTopic(newTopic{index: index, factor: c.Factor, replicas: replicas,
		topic: metadata.Topic{Name: c.Topic, Config: cfg.Frozen(), Settings: c.Settings}})
	s.w.ShowAs(c)
	s.warnTopic(c.Settings)
	return nil
}

// checkNewTopic refuses a name that collides with another, and a topic too many.
func (s *step) checkNewTopic(name string) error {
	if other := collidingTopic(s.home().Image(), name); other != "" {
		return &line.Error{Key: "topic-collision", Got: other}
	}
	if len(s.w.Topics()) >= topicsMax {
		return &line.Error{Key: line.ErrManyTopics, Form: line.FormMost, High: topicsMax}
	}
	return nil
}

// newTopic is a request to create a topic, whether an operator, a client or a broker has made it.
type newTopic struct {
	index, factor int32
	topic         metadata.Topic
	// replicas are those of one partition after the other, from firstPartition on.
	replicas       []api.NodeID
	firstPartition int32
	// event says who has caused it, if no command has.
	event event.Event
}

// createTopic lets the controller make a topic, and every broker hear of it at once.
func (s *step) createTopic(made newTopic) {
	t, end := made.topic, int(made.firstPartition)+len(made.replicas)/int(made.factor)
	if t.Jitter == nil {
		t.Jitter = make([][]uint64, end)
	}
	for part := int(made.firstPartition); part < end; part++ {
		for range made.factor {
			t.Jitter[part] = append(t.Jitter[part], s.w.Rand.Next())
		}
	}
	s.w.EditController(s.at).CreateTopic(made.index, t, made.firstPartition, made.factor,
		made.replicas)
	s.sharePlaces(s.topics())
	e := made.event
	e.Kind, e.Node, e.Topic = event.TopicMade, s.speaker(), made.index
	e.A, e.B = int64(len(t.Jitter)), int64(made.factor)
	s.emit(e)
	s.atOnce(s.at)
}

// sharePlaces gives the topics the same numbers in all clusters.
func (s *step) sharePlaces(topics []metadata.Topic) {
	for i := range s.w.Clusters {
		c := s.w.EditController(i)
		c.Image = c.Image.WithPlaces(topics)
	}
}

// assignment is where the replicas of a new topic are: where the command says
// (ReplicationControlManager.validateManualPartitionAssignment), or where the controller puts them.
func (s *step) assignment(c *world.Command) ([]api.NodeID, error) {
	if len(c.Replicas) == 0 {
		return s.home().Controller.Place(c.Parts, c.Factor), nil
	}
	for i, id := range c.Replicas {
		if _, err := s.member(id); err != nil {
			return nil, err
		}
		if slices.Contains(c.Replicas[i-i%int(c.Factor):i], id) {
			return nil, &line.Error{Key: line.ErrTwice, Got: id.String()}
		}
	}
	return c.Replicas, nil
}

// refuseConfig tells that a setting was refused, in Kafka's words.
func (s *step) refuseConfig(e event.Event, x metadata.Setting, err error) {
	e.Kind, e.Code, e.Why = event.ConfigRefused, errcode.InvalidConfig, why.ConfigInvalid
	e.A, _ = strconv.ParseInt(x.Value, 10, 64)
	if _, least, ok := strings.Cut(err.Error(), "Value must be at least "); ok {
		e.Why = why.ConfigBelowMinimum
		e.B, _ = strconv.ParseInt(least, 10, 64)
	}
	var refused *metadata.RefusedError
	if errors.As(err, &refused) {
		e.Code = refused.Code
		if refused.Fixed {
			e.Why = why.ConfigFixed
		}
	}
	s.words = err.Error() + topicSettingHint(err)
	s.emit(e)
}

func (s *step) makeProducer(c *world.Command) error {
	if err := s.freeName(c.Who); err != nil {
		return err
	}
	cfg, err := clientConfig(c.Settings)
	if err != nil {
		return &line.Error{Key: line.ErrSetting, Got: err.Error()}
	}
	if cfg.TransactionalID != "" {
		s.findCoordinator(metadata.TransactionState, cfg.TransactionalID)
	}
	s.w.Producers = append(s.w.Producers, &world.Producer{ID: s.w.NextClient, Cluster: s.at,
		Client: producer.New(c.Who, cfg, s.w.Rand.Next()),
		Sends:  ledger.Sends{IsKept: c.Keep != "", IsOutbox: c.Keep == "outbox"}})
	s.emit(plain(event.ClientMade, s.w.NextClient))
	s.getsProducerID(s.w.NextClient)
	s.warnIgnored(c.Settings)
	s.w.NextClient++
	return nil
}

func clientConfig(settings []metadata.Setting) (producer.Config, error) {
	cfg := producer.DefaultConfig()
	for _, x := range settings {
		var err error
		switch {
		case x.Key == "client.id": // only a label; the producer's name serves as one
		case slices.Contains(compressionLevels, x.Key): // same ranges as on a topic
			_, err = log.DefaultConfig().With(x.Key, x.Value)
		default:
			cfg, err = cfg.With(x.Key, x.Value)
		}
		if err != nil {
			return cfg, err
		}
	}
	cfg, _, err := cfg.Validate()
	return cfg, err
}

// freeName refuses a client's name that is taken or looks like a broker's.
func (s *step) freeName(name string) error {
	if s.w.Producer(name) != nil || s.w.Consumer(name) != nil || s.w.Maker(name) != nil ||
		s.w.Member(name) != nil {
		return &line.Error{Key: line.ErrExists, Got: name}
	}
	if line.IsNode(name) {
		return &line.Error{Key: line.ErrName, Got: name, Form: line.FormClient}
	}
	if len(s.w.Producers)+len(s.w.Consumers)+len(s.w.Members) == clientsMax {
		return &line.Error{Key: line.ErrManyClients, Form: line.FormMost, High: clientsMax}
	}
	return nil
}
