package sim

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/controller"
	"highwater/core/effect"
	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/metadata"
	"highwater/core/why"
	"highwater/sim/line"
	"highwater/sim/maintenance"
	"highwater/sim/network"
	"highwater/sim/world"
)

// An operator looks at the cluster every checkInterval, and gives up if a phase takes longer than
// phaseLimit.
const (
	checkInterval = api.Second
	phaseLimit    = 5 * api.Minute
)

// rollingRestart begins to restart the brokers in the order of their ids.
func (s *step) rollingRestart(c *world.Command) error {
	if err := s.mayMaintain(); err != nil {
		return err
	}
	for _, b := range s.home().InService() {
		if _, err := s.upBroker(b.ID); err != nil {
			return err
		}
	}
	s.tellMaintenance(s.home().Controller.ID, why.RestartBegan)
	s.beginMaintenance(maintenance.Task{Phase: maintenance.AwaitingISR, Downtime: c.Span}, c.Async)
	return nil
}

// removeBroker begins to empty a broker, which may be down.
func (s *step) removeBroker(c *world.Command) error {
	if _, err := s.member(c.Node); err != nil {
		return err
	}
	if err := s.mayMaintain(); err != nil {
		return err
	}
	if len(s.home().InService()) == 1 {
		return &line.Error{Key: line.ErrLastBroker}
	}
	if _, topic := maintenance.Drain(s.home().Image(), c.Node); topic != "" {
		return &line.Error{Key: line.ErrFewBrokers, Got: topic}
	}
	s.tellMaintenance(c.Node, why.RemovalBegan)
	s.beginMaintenance(maintenance.Task{Phase: maintenance.Draining, Removal: true, Broker: c.Node},
		c.Async)
	return nil
}

func (s *step) mayMaintain() error {
	switch {
	case s.home().Maintenance.Phase != maintenance.Idle:
		return &line.Error{Key: line.ErrMaintenance}
	case s.noQuorum(s.at):
		return &line.Error{Key: line.ErrNoQuorum}
	}
	return nil
}

func (s *step) spreadReplicas() error {
	if err := s.mayMaintain(); err != nil {
		return err
	}
	moves := maintenance.Spread(s.home().Image())
	if len(moves) == 0 {
		return &line.Error{Key: line.ErrEven}
	}
	s.reassignAll(s.at, moves)
	return nil
}

func (s *step) reassignAll(cluster int, moves []maintenance.Move) {
	s.resumePolling()
	s.controller(cluster, func(ctl *controller.Controller, e *effect.Effects) {
		for _, m := range moves {
			ctl.Reassign(s.w.Now, m.TP, m.Replicas, e)
		}
	})
}

// electPreferred is kafka-leader-election --election-type preferred --all-topic-partitions.
func (s *step) electPreferred() error {
	partitions := s.home().Controller.ImbalancedPartitions()
	if len(partitions) == 0 {
		return &line.Error{Key: line.ErrPreferred}
	}
	s.controller(s.at, func(ctl *controller.Controller, e *effect.Effects) {
		for _, tp := range partitions {
			ctl.Elect(s.w.Now, tp, controller.Preferred, e)
		}
	})
	return nil
}

// beginMaintenance starts a task and, unless async is set, lets time run until it ends.
func (s *step) beginMaintenance(task maintenance.Task, async bool) {
	s.rearm()
	task.Deadline = s.w.Now.Add(phaseLimit)
	s.home().Maintenance = task
	s.maintain(s.at)
	s.quiet = !async
	for !async && s.home().Maintenance.Phase != maintenance.Idle && s.fell < fallsMax {
		s.runUntil(s.home().Maintenance.CheckAt)
	}
}

// maintain is one look of the operator, who goes on to the next phase if the cluster is ready.
func (s *step) maintain(cluster int) {
	c := &s.w.Clusters[cluster]
	task := &c.Maintenance
	before := task.Phase
	task.CheckAt = s.w.Now.Add(checkInterval)
	switch task.Phase {
	case maintenance.AwaitingISR:
		if id, _ := unrecovered(c); id == 0 {
			s.restartNext(c)
		}
	case maintenance.Draining:
		if !s.noQuorum(cluster) {
			s.continueRemoval(c)
		}
	case maintenance.Stopping:
		switch up := s.w.Broker(task.Broker).Up; {
		case !up && task.Removal:
			task.Phase = maintenance.Draining // which checks once more before unregistering
		case !up:
			task.Phase, task.CheckAt = maintenance.Down, s.w.Now.Add(task.Downtime)
		}
	case maintenance.Down:
		task.Phase = maintenance.AwaitingISR
		if !s.w.Broker(task.Broker).Up {
			s.operate(task, why.RestartStartsBroker, (*broker.Broker).Start)
		}
	}
	switch {
	case task.Phase == maintenance.Idle:
	case task.Phase != before:
		task.Deadline = s.w.Now.Add(phaseLimit)
	case s.w.Now >= task.Deadline && task.Removal:
		s.abandonMaintenance(c, why.RemovalAbandoned)
	case s.w.Now >= task.Deadline:
		s.abandonMaintenance(c, why.RestartAbandoned)
	}
	s.alarm(c.Controller.ID)
}

// restartNext stops the next broker, or ends the rolling restart after the last.
func (s *step) restartNext(c *world.Cluster) {
	task := &c.Maintenance
	i := slices.IndexFunc(c.Brokers,
		func(b *broker.Broker) bool { return b.ID > task.Broker && !b.Removed })
	if i < 0 {
		s.endMaintenance(c, why.RestartFinished)
		return
	}
	task.Phase, task.Broker = maintenance.Stopping, c.Brokers[i].ID
	s.operate(task, why.RestartStopsBroker, (*broker.Broker).Stop)
}

// continueRemoval reassigns whatever the broker still has, then stops it, then unregisters it.
func (s *step) continueRemoval(c *world.Cluster) {
	task, cluster := &c.Maintenance, c.Controller.ID.Cluster()
	id := task.Broker
	if moves, _ := maintenance.Drain(c.Image(), id); len(moves) > 0 {
		s.reassignAll(cluster, moves)
	}
	switch b := s.w.Broker(id); {
	case b.Paused, undrained(c, id) != noPartition:
	case b.Up:
		task.Phase = maintenance.Stopping
		s.operate(task, why.RemovalStopsBroker, (*broker.Broker).Stop)
	default:
		s.w.EditBroker(id).Removed = true
		s.w.Net.Cuts = slices.DeleteFunc(slices.Clone(s.w.Net.Cuts),
			func(cut network.Cut) bool { return cut.A == id || cut.B == id })
		c.Split = metadata.Without(c.Split, id)
		s.controller(cluster, func(ctl *controller.Controller, e *effect.Effects) {
			ctl.Unregister(s.w.Now, id, e)
		})
		s.endMaintenance(c, why.RemovalFinished)
	}
}

// operate starts or stops the task's broker.
func (s *step) operate(task *maintenance.Task, reason why.Why,
	action func(*broker.Broker, api.Time, *effect.Effects)) {
	s.tellMaintenance(task.Broker, reason)
	s.resumePolling()
	s.broker(task.Broker, func(b *broker.Broker, e *effect.Effects) { action(b, s.w.Now, e) })
}

func (s *step) endMaintenance(c *world.Cluster, reason why.Why) {
	s.tellMaintenance(cmp.Or(c.Maintenance.Broker, c.Controller.ID), reason)
	c.Maintenance = maintenance.Task{}
}

func (s *step) tellMaintenance(node api.NodeID, reason why.Why) {
	s.emit(eventview.MaintenanceFields{LimitMS: phaseLimit.MS()}.Event(
		event.Event{Node: node, Topic: -1, Why: reason}))
}

// abandonMaintenance gives up, and names the node that the task was waiting for.
func (s *step) abandonMaintenance(c *world.Cluster, reason why.Why) {
	task := c.Maintenance
	awaited, tp := task.Broker, noPartition
	switch {
	case s.noQuorum(c.Controller.ID.Cluster()):
		awaited = c.Controller.ID
	case task.Phase == maintenance.AwaitingISR:
		awaited, tp = unrecovered(c)
	case task.Phase == maintenance.Draining:
		tp = undrained(c, task.Broker)
		if tp != noPartition {
			awaited = cmp.Or(outOfSync(c.Image().Partition(tp), task.Broker), awaited)
		}
	}
	s.emit(eventview.MaintenanceFields{LimitMS: phaseLimit.MS()}.Event(
		event.Event{Node: cmp.Or(task.Broker, c.Controller.ID), Peer: awaited, Topic: tp.Topic,
			Part: tp.Partition, Why: reason}))
	c.Maintenance = maintenance.Task{}
}

var noPartition = api.TP{Topic: -1}

// unrecovered returns a broker that is not running, or else a replica that is out of sync. The
// broker is 0 if there is neither.
func unrecovered(c *world.Cluster) (api.NodeID, api.TP) {
	for _, b := range c.InService() {
		if !b.Up || b.Paused || b.Life.Phase != broker.Running || !c.Image().Broker(b.ID).Active() {
			return b.ID, noPartition
		}
	}
	tp := findPartition(c, func(p *metadata.Partition) bool { return outOfSync(p, 0) != 0 })
	if tp == noPartition {
		return 0, tp
	}
	return outOfSync(c.Image().Partition(tp), 0), tp
}

// undrained returns a partition that still has a replica on a broker.
func undrained(c *world.Cluster, id api.NodeID) api.TP {
	return findPartition(c,
		func(p *metadata.Partition) bool { return slices.Contains(p.Replicas, id) })
}

// outOfSync returns the first replica outside the ISR, apart from one that is ignored, or 0.
func outOfSync(p *metadata.Partition, ignored api.NodeID) api.NodeID {
	for _, id := range p.Replicas {
		if id != ignored && !p.InISR(id) {
			return id
		}
	}
	return 0
}

func findPartition(c *world.Cluster, is func(*metadata.Partition) bool) api.TP {
	for index, topic := range c.Image().Topics {
		for i, p := range topic.Partitions() {
			if is(p) {
				return api.TP{Topic: int32(index), Partition: i}
			}
		}
	}
	return noPartition
}
