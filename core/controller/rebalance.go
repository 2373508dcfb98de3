package controller

import (
	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/metadata"
)

// StartTasks starts the periodic tasks, of which the leader imbalance check needs
// auto.leader.rebalance.enable (PeriodicTaskControlManager.activate).
func (c *Controller) StartTasks(now api.Time) {
	c.ActiveSince = now
	if c.Config.AutoLeaderRebalance {
		c.RebalanceAt = now.Add(c.rebalanceInterval())
	}
}

func (c *Controller) rebalanceInterval() api.Span {
	return api.Span(c.Config.ImbalanceCheckSeconds) * api.Second
}

// scheduleRebalance skips the checks that had nothing to do, and notes whether the next one has.
func (c *Controller) scheduleRebalance(now api.Time) {
	if !c.Config.AutoLeaderRebalance {
		return
	}
	every := api.Time(c.rebalanceInterval())
	if !c.Imbalanced && c.RebalanceAt <= now {
		c.RebalanceAt += ((now-c.RebalanceAt)/every + 1) * every
	}
	c.Imbalanced = false
	c.eachPartition(func(tp api.TP, p *metadata.Partition) {
		if p.Leader != p.Replicas[0] && c.wouldChange(tp, Preferred) {
			c.Imbalanced = true
		}
	})
}

// ImbalancedPartitions lists those whose preferred replica could be the leader but is not.
func (c *Controller) ImbalancedPartitions() (partitions []api.TP) {
	for t := range c.Image.Topics {
		for i, p := range c.Image.Topics[t].Partitions() {
			if id := p.Replicas[0]; id != p.Leader && p.InISR(id) && c.Image.Broker(id).Active() {
				partitions = append(partitions, api.TP{Topic: int32(t), Partition: i})
			}
		}
	}
	return partitions
}

// rebalance is ReplicationControlManager.maybeBalancePartitionLeaders.
func (c *Controller) rebalance(e *effect.Effects) {
	c.eachPartition(func(tp api.TP, p *metadata.Partition) {
		if p.Leader != p.Replicas[0] {
			c.change(tp, change{isr: p.ISR, election: Preferred}, e)
		}
	})
	c.Imbalanced = false
}
