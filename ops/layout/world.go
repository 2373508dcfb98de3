package layout

import (
	"highwater/core/api"
	"highwater/core/metadata"
	"highwater/sim"
	"highwater/sim/world"
)

// CheckWorld checks the first cluster of a simulation, under the weakest acks of its producers.
func CheckWorld(w *world.World) (*Result, error) {
	l, err := fromWorld(w)
	if err != nil {
		return nil, err
	}
	acks := "all"
	for _, p := range w.Producers {
		if p.Cluster == 0 && p.Client.Config.Acks == 0 {
			acks = "0"
		} else if p.Cluster == 0 && p.Client.Config.Acks == 1 && acks == "all" {
			acks = "1"
		}
	}
	return Check(l, acks)
}

func fromWorld(w *world.World) (*Layout, error) {
	if len(w.Clusters) == 0 {
		return nil, refuse("layout.no-cluster")
	}
	w, err := afterFencing(w)
	if err != nil {
		return nil, err
	}
	l, c := &Layout{evidence: evidence{simulated: true, minISRGiven: true}}, &w.Clusters[0]
	if c.Controller.NoQuorum {
		l.Controllers = []Controller{{ID: dedicated, Down: true}}
	}
	for _, b := range c.Brokers {
		if registration := c.Image().Broker(b.ID); registration != nil {
			l.Brokers = append(l.Brokers, Broker{ID: w.BrokerNumber(b.ID), Rack: registration.Rack,
				Down: !b.Up || registration.Fenced})
		}
	}
	for index, topic := range c.Image().Topics {
		if !topic.Exists() {
			continue
		}
		t := Topic{Name: topic.Name, MinISR: int(topic.Config.MinInSyncReplicas),
			Unclean: topic.Config.UncleanLeaderElection}
		configs := map[string]string{}
		for _, setting := range metadata.InForce(topic.Settings) {
			configs[setting.Key] = setting.Value
		}
		t.setConfigs(configs)
		for n, p := range topic.Partitions() {
			if len(p.Replicas) > replicasMax {
				return nil, refuse("layout.limit-replicas", "most", replicasMax)
			}
			leader := w.BrokerNumber(p.Leader)
			if p.Leader == 0 || l.broker(leader).Down {
				leader = noLeader
			}
			t.Partitions = append(t.Partitions, Partition{
				Number: w.PartNumber(int32(index), int32(n)), Leader: leader,
				Replicas: ids(w, p.Replicas), ISR: ids(w, p.ISR), ELR: ids(w, p.ELR),
				Joining: ids(w, p.Adding)})
		}
		l.Topics = append(l.Topics, t)
	}
	l.assumeInternalTopics(int(c.ConfigOf(0).Log.MinInSyncReplicas))
	return l, nil
}

// afterFencing returns the world once the controller has noticed the brokers that were killed.
func afterFencing(w *world.World) (*world.World, error) {
	c := &w.Clusters[0]
	for _, b := range c.Brokers {
		if !b.Up && c.Image().Broker(b.ID).Active() {
			run := sim.Run{W: w.Clone()}
			span := api.Span(c.Config.SessionMS+c.Config.HeartbeatMS) * api.Millisecond
			_, err := sim.Do(&run, world.Command{Verb: world.Jump, Span: span})
			return run.W, err
		}
	}
	return w, nil
}

func ids(w *world.World, nodes []api.NodeID) (list []int) {
	for _, id := range nodes {
		list = append(list, w.BrokerNumber(id))
	}
	return list
}
