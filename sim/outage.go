package sim

import (
	"slices"
	"strconv"

	"highwater/core/api"
	"highwater/core/broker"
	"highwater/core/controller"
	"highwater/core/effect"
	"highwater/core/metadata"
	"highwater/sim/line"
	"highwater/sim/world"
)

// outage kills every running broker of a cluster, or starts every stopped one.
func (s *step) outage(c *world.Command) error {
	return s.killOrStart(s.home().InService(), c.How == "begin")
}

// setZone kills every running broker of a rack, or starts every stopped one.
func (s *step) setZone(c *world.Command) error {
	var brokers []*broker.Broker
	var racks []string
	for _, b := range s.home().InService() {
		racks = append(racks, b.Rack)
		if b.Rack == c.Racks[0] {
			brokers = append(brokers, b)
		}
	}
	if len(brokers) == 0 {
		return &line.Error{Key: line.ErrNoRack, Got: c.Racks[0],
			Hint: line.Nearest(c.Racks[0], racks)}
	}
	return s.killOrStart(brokers, c.How == "down")
}

func (s *step) killOrStart(brokers []*broker.Broker, kill bool) error {
	var affected []api.NodeID
	for _, b := range brokers {
		if b.Up == kill {
			affected = append(affected, b.ID)
		}
	}
	if len(affected) == 0 {
		return &line.Error{Key: line.ErrAlready}
	}
	for _, id := range affected {
		if kill {
			s.w.EditBroker(id).Paused = false
			s.goDown(id, false, 0)
		} else if b := s.w.Broker(id); !b.Up && !b.Removed { // an operator may have acted meanwhile
			s.start(id)
		}
	}
	return nil
}

// splitNetwork cuts or heals every link between two sets of nodes.
func (s *step) splitNetwork(c *world.Command) error {
	near, err := s.networkSide(c.Who)
	if err != nil {
		return err
	}
	far, err := s.networkSide(c.Peer)
	if err != nil {
		return err
	}
	if c.Who == c.Peer {
		return &line.Error{Key: line.ErrSelf, Got: c.Who}
	}
	verb, unchanged := world.CutLink, line.ErrCut
	if c.How == "heal" {
		verb, unchanged = world.HealLink, line.ErrNotCut
	}
	changed := false
	for _, from := range near {
		for _, to := range far {
			isCutting := verb == world.CutLink
			staysOnOneSide := isCutting && slices.Contains(near, to)
			if !hasLink(from, to) || staysOnOneSide || s.w.Net.IsCut(from, to) == isCutting {
				continue
			}
			link := world.Command{Verb: verb, Who: s.w.Name(from), Peer: s.w.Name(to)}
			if err := s.faultLink(&link); err != nil {
				return err
			}
			changed = true
		}
	}
	if !changed {
		return &line.Error{Key: unchanged}
	}
	return nil
}

// hasLink reports whether two nodes can talk to each other. A client talks only to brokers.
func hasLink(a, b api.NodeID) bool {
	bypassesBrokers := a.IsClient() && !b.IsBroker() || b.IsClient() && !a.IsBroker()
	return a != b && !bypassesBrokers
}

// networkSide resolves a node's name, a cluster's number, or "" for all nodes. A cluster includes
// its controller and any MirrorMaker that writes to it. Other clients can reach both clusters.
func (s *step) networkSide(name string) ([]api.NodeID, error) {
	number, err := strconv.Atoi(name)
	if name != "" && err != nil {
		id, err := s.node(name)
		return []api.NodeID{id}, err
	}
	if name != "" && (number < 1 || number > len(s.w.Clusters)) {
		return nil, &line.Error{Key: line.ErrNoCluster, Got: name}
	}
	const outside = -1
	var nodes []api.NodeID
	add := func(id api.NodeID, cluster int) {
		if name == "" || cluster == number-1 {
			nodes = append(nodes, id)
		}
	}
	for b := range s.w.AllBrokers() {
		if !b.Removed {
			add(b.ID, b.ID.Cluster())
		}
	}
	for i := range s.w.Clusters {
		add(s.w.Clusters[i].Controller.ID, i)
	}
	for _, p := range s.w.Producers {
		add(p.ID, outside)
	}
	for i := range s.w.Members {
		add(s.w.Members[i].ID, outside)
	}
	for _, m := range s.w.Makers {
		add(m.ID, m.Ends[1])
	}
	return nodes, nil
}

// electBroker moves leadership as an operator does: it puts the broker first in the partition's
// assignment, then holds an election.
func (s *step) electBroker(id api.NodeID, tp api.TP, how controller.Election) error {
	p := s.home().Partition(tp.Topic, tp.Partition)
	order := append([]api.NodeID{id}, metadata.Without(p.Replicas, id)...)
	move := func(ctl *controller.Controller, e *effect.Effects) {
		ctl.Reassign(s.w.Now, tp, order, e)
		ctl.Elect(s.w.Now, tp, how, e)
	}
	if p.Leader != id && slices.Contains(p.Replicas, id) && len(p.Adding)+len(p.Removing) == 0 {
		trial := s.home().Controller.Clone()
		move(trial, &effect.Effects{})
		if trial.Image.Partition(tp).Leader == id {
			s.controller(s.at, move)
			return nil
		}
	}
	return &line.Error{Key: line.ErrNotElected, Got: s.w.PartName(tp.Topic, tp.Partition)}
}
