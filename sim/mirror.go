package sim

import (
	"errors"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/controller"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/filter"
	"highwater/core/metadata"
	"highwater/core/mirror"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/world"
)

// mirror is kafka-cluster-mirrors: it makes a link between clusters, or acts on topics of one.
func (s *step) mirror(c *world.Command) error {
	if c.How == "create" {
		return s.linkClusters(c)
	}
	if len(c.Settings) > 0 {
		return &line.Error{Key: line.ErrTogether, Got: c.Settings[0].Key,
			Want: "mirror a-to-b create from=1 on=2"}
	}
	for i := range s.w.Clusters {
		if s.w.Clusters[i].Image().Mirror(c.Who) != nil {
			s.at = i
			if c.How == "connect" {
				return s.connectMirror(c)
			}
			return s.mirrorTopics(c)
		}
	}
	if c.How == "start" && c.Count > 0 { // it says what the link would be
		if err := s.linkClusters(c); err != nil {
			return err
		}
		return s.mirrorTopics(c)
	}
	return &line.Error{Key: line.ErrNoMirror, Got: c.Who}
}

// linkClusters makes a mirror in the cluster that copies.
func (s *step) linkClusters(c *world.Command) error {
	from := int(c.Count) - 1
	switch {
	case len(s.w.Clusters) < 2 || c.On == 0 || from < 0:
		return &line.Error{Key: line.ErrMissing, Got: "from, on",
			Want: "mirror a-to-b create from=1 on=2"}
	case from == s.at:
		return itself(c, "mirror a-to-b create from=1 on=2")
	case from >= len(s.w.Clusters):
		return &line.Error{Key: line.ErrNoCluster, Got: itoa(c.Count)}
	case s.home().Config.Mirror.Level == 0:
		return &line.Error{Key: line.ErrNoMirrors, Want: "cluster brokers=3 mirror.version=1"}
	}
	for i := range s.w.Clusters {
		if s.w.Clusters[i].Image().Mirror(c.Who) != nil {
			return &line.Error{Key: line.ErrExists, Got: c.Who}
		}
	}
	m, err := asked(c, from)
	if err == nil && c.How == "start" {
		_, err = s.mirrored(c, &m)
	}
	if err != nil {
		return err
	}
	const factorKey = "mirror.state.topic.replication.factor"
	k, brokers := s.home().Config, int64(len(s.home().InService()))
	if k.IsSet(factorKey) && k.Mirror.Factor > brokers {
		return &line.Error{Key: line.ErrManyReplicas, Got: factorKey + "=" + itoa(k.Mirror.Factor),
			Form: line.FormMost, High: brokers}
	}
	s.rearm()
	s.useInternal(mirror.Topic, c.Who)
	s.link(m, from)
	return nil
}

// asked reads what a mirror is like. The topics of create are found by their names for good, those
// of start are only started.
func asked(c *world.Command, from int) (metadata.Mirror, error) {
	settings := c.Settings
	if c.Topic != "" && c.How == "create" {
		settings = append([]metadata.Setting{{Key: "topics", Value: c.Topic}}, settings...)
	}
	m, err := metadata.NewMirror(c.Who, from, settings)
	var unknown *metadata.UnknownError
	switch {
	case errors.As(err, &unknown):
		return m, &line.Error{Key: line.ErrUnknownArg, Got: unknown.Key,
			Hint: line.Nearest(unknown.Key, metadata.MirrorSettings())}
	case err != nil:
		return m, &line.Error{Key: line.ErrSetting, Got: err.Error()}
	}
	return m, nil
}

// itself refuses a cluster that would copy from itself.
func itself(c *world.Command, want string) error {
	return &line.Error{Key: line.ErrTogether, Got: "from=" + itoa(c.Count), Want: want}
}

// connectMirror gives a mirror the addresses of another cluster.
func (s *step) connectMirror(c *world.Command) error {
	from := int(c.Count) - 1
	switch {
	case from < 0:
		return &line.Error{Key: line.ErrMissing, Got: "from", Want: "mirror a-to-b connect from=3"}
	case from == s.at:
		return itself(c, "mirror a-to-b connect from=3")
	case from >= len(s.w.Clusters):
		return &line.Error{Key: line.ErrNoCluster, Got: itoa(c.Count)}
	}
	s.rearm()
	s.link(*s.home().Image().Mirror(c.Who), from)
	e := plain(event.MirrorConnected, s.speaker())
	e.Group, e.To = c.Who, c.Count
	s.emit(e)
	return nil
}

// link lets the controller make a mirror, or change it, with the addresses of a cluster.
func (s *step) link(m metadata.Mirror, from int) {
	m.Bootstrap = nil
	for _, b := range s.w.Clusters[from].Brokers {
		m.Bootstrap = append(m.Bootstrap, b.ID)
	}
	s.controller(s.at, func(ctl *controller.Controller, e *effect.Effects) {
		ctl.Link(s.w.Now, m, e)
	})
}

// wanted is what each action wants of a topic, and when it may be asked for: what an operator
// wanted before, and the states of its partitions; any if there are none (MD-6: a stop always may).
// A partition that is new in a paused topic has no state before that is resumed.
var wanted = map[string]struct {
	state mirror.Desired
	after []mirror.Desired
	from  []mirror.State
}{
	"start": {mirror.Started, []mirror.Desired{mirror.Nothing, mirror.Ended},
		[]mirror.State{mirror.Unknown, mirror.Stopped}},
	"pause": {mirror.Held, []mirror.Desired{mirror.Started}, []mirror.State{mirror.Mirroring}},
	"resume": {mirror.Started, []mirror.Desired{mirror.Held},
		[]mirror.State{mirror.Paused, mirror.Unknown}},
	"stop":    {mirror.Ended, nil, nil},
	"recover": {mirror.Started, nil, []mirror.State{mirror.Failed}},
	"delete":  {mirror.Nothing, []mirror.Desired{mirror.Ended}, []mirror.State{mirror.Stopped}},
}

// mirrorTopics acts on the topics of a mirror: on all that are named, or on none.
func (s *step) mirrorTopics(c *world.Command) error {
	m := s.home().Image().Mirror(c.Who)
	topics, err := s.mirrored(c, m)
	if err != nil {
		return err
	}
	s.rearm()
	want := wanted[c.How]
	if c.How == "stop" && !s.home().Config.Mirror.Without.Hold(mirror.StopAnytime) {
		want.from = []mirror.State{mirror.Mirroring, mirror.Paused}
	}
	for _, t := range topics {
		state, ok := s.inState(t, want.from)
		if before := s.topics()[t].Desired; ok && want.after != nil &&
			!slices.Contains(want.after, before) {
			state, ok = before.State(), false
		}
		if !ok {
			s.emit(event.Event{Kind: event.Refused, Node: s.speaker(), Topic: t, From: -1, To: -1,
				Code: errcode.InvalidClusterMirrorState, Why: why.MirrorRefused, A: int64(state)})
			return nil
		}
	}
	for _, t := range topics {
		if s.taken(t, m.Source) {
			s.emit(event.Event{Kind: event.Refused, Node: s.speaker(), Topic: t, From: -1, To: -1,
				Code: errcode.InconsistentTopicID, Why: why.MirrorOtherTopic})
			return nil
		}
	}
	if c.How == "delete" {
		s.controller(s.at, func(ctl *controller.Controller, e *effect.Effects) {
			ctl.Unlink(s.w.Now, c.Who, e)
		})
		return nil
	}
	for _, t := range topics {
		if c.How == "recover" {
			s.recoverMirror(t)
			continue
		}
		s.copyTopic(t, m.Source)
		s.controller(s.at, func(ctl *controller.Controller, e *effect.Effects) {
			ctl.Want(s.w.Now, t, c.Who, want.state, e)
		})
		s.emit(event.Event{Kind: event.MirrorAsked, Node: s.speaker(), Topic: t,
			To: int64(want.state)})
	}
	return nil
}

// mirrored are the topics that a command names by patterns: those of the source for start, else
// those that are copied; all of them if it names none.
func (s *step) mirrored(c *world.Command, m *metadata.Mirror) ([]int32, error) {
	known := func(t *metadata.Topic) bool { return t.Mirror == c.Who }
	list := s.topics()
	if c.How == "start" {
		list = s.w.Clusters[m.Source].Image().Topics
		known = func(t *metadata.Topic) bool { return t.Exists() && !t.Internal() }
	}
	patterns := []string{".*"}
	if c.Topic != "" {
		patterns = strings.Split(c.Topic, ",")
	}
	var out []int32
	for _, p := range patterns {
		named, err := filter.New(p, "")
		if err != nil {
			return nil, &line.Error{Key: line.ErrSetting, Got: err.Error()}
		}
		found := false
		for i := range list {
			if known(&list[i]) && named.Takes(list[i].Name) {
				out, found = append(out, int32(i)), true
			}
		}
		if !found && (c.Topic != "" || c.How != "delete") { // a mirror without topics can go
			return nil, &line.Error{Key: line.ErrNoTopic, Got: p}
		}
	}
	slices.Sort(out)
	return slices.Compact(out), nil
}

// inState tells whether all partitions of a topic are in one of some states, as __mirror_state has
// them; any will do if there are none. Otherwise it returns the first one that does not fit.
func (s *step) inState(topic int32, of []mirror.State) (mirror.State, bool) {
	t := &s.topics()[topic]
	for p := range t.Parts {
		state := s.home().Copy(topic, int32(p)).State
		if t.Mirror != "" && len(of) > 0 && !slices.Contains(of, state) {
			return state, false
		}
	}
	return mirror.Unknown, true
}

// taken tells that another topic has the name here that one has at the source.
func (s *step) taken(topic int32, source int) bool {
	at := s.home().Image().TopicIndex(s.w.Clusters[source].Image().Topics[topic].Name)
	return at >= 0 && at != topic
}

// copyTopic makes a topic that the source has, with its partitions, if it is missing. Its settings
// come with the next refresh.
func (s *step) copyTopic(topic int32, source int) {
	if s.topics()[topic].Exists() {
		return
	}
	t := s.w.Clusters[source].Image().Topics[topic]
	parts, factor := int32(len(t.Parts)), int32(len(t.Parts[0].Replicas))
	factor = min(s.topicDefault(defaultFactor, factor), int32(len(s.home().InService())))
	s.createTopic(newTopic{index: topic, factor: factor,
		replicas: s.home().Controller.Place(parts, factor),
		topic:    metadata.Topic{Name: t.Name, Config: s.home().ConfigOf(0).Log.Frozen()}})
}

// recoverMirror tells the leaders of failed copies to try again.
func (s *step) recoverMirror(topic int32) {
	for _, b := range s.home().Brokers {
		for _, r := range b.Replicas {
			if r.Topic == topic && r.Mirror != nil && r.Mirror.State == mirror.Failed {
				tp := api.TP{Topic: topic, Partition: r.Part}
				s.broker(b.ID, func(b *broker.Broker, e *effect.Effects) {
					b.Recover(s.w.Now, tp, e)
				})
			}
		}
	}
}
