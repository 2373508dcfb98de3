package txn

import (
	"math"
	"slices"

	"highwater/core/api"
	"highwater/core/why"
)

// RunOnce does what falls due by the clock: transactions that are too old, ids that nobody has
// used for long, and markers that no leader would take.
func (c *Coordinator) RunOnce(now api.Time) Effects {
	var e Effects
	if now >= c.RetryAt {
		c.RetryAt = api.Never
		c.retry(now, &e)
	}
	if now >= c.AbortAt {
		c.AbortAt = after(now, c.AbortAt, c.Config.AbortIntervalMS)
		c.abortTimedOut(now, &e)
	}
	if now >= c.ExpireAt {
		c.ExpireAt = after(now, c.ExpireAt, c.Config.ExpireIntervalMS)
		c.forgetUnused(now, &e)
	}
	return e
}

// after is the first moment of a fixed rhythm behind now.
func after(now, at api.Time, everyMS int64) api.Time {
	every := api.Time(max(everyMS, 1)) * millisecond
	return at + ((now-at)/every+1)*every
}

// Wake is when RunOnce has something to do if nothing else happens before.
func (c *Coordinator) Wake(now api.Time) api.Time {
	at := c.RetryAt
	for i := range c.Shards {
		for j := range c.Shards[i].Txns {
			m := &c.Shards[i].Txns[j]
			if m.State == Ongoing && !m.external() {
				due := api.FromMS(m.StartMS + int64(m.TimeoutMS) + 1)
				at = min(at, roundUp(now, due, c.AbortAt, c.Config.AbortIntervalMS))
			} else if m.State.Resting() {
				due := api.FromMS(m.UpdateMS + c.Config.IDExpirationMS)
				at = min(at, roundUp(now, due, c.ExpireAt, c.Config.ExpireIntervalMS))
			}
		}
	}
	return at
}

// roundUp is the first moment of a rhythm that is not before due. A rhythm whose futile checks are
// being skipped is Never, and hides only what is overdue.
func roundUp(now, due, at api.Time, everyMS int64) api.Time {
	if at == api.Never && due > now {
		return due
	}
	if due <= at {
		return at
	}
	return after(due-1, at, everyMS)
}

// external is isDistributedTwoPhaseCommitTxn: such a transaction has no timeout (KIP-939).
func (m *Metadata) external() bool { return m.TimeoutMS == math.MaxInt32 }

// abortTimedOut is TransactionCoordinator.abortTimedOutTransactions.
func (c *Coordinator) abortTimedOut(now api.Time, e *Effects) {
	for i := range c.Shards {
		s := &c.Shards[i]
		for j := range s.Txns {
			m := &s.Txns[j]
			old := m.StartMS+int64(m.TimeoutMS) < now.MS()
			if m.State == Ongoing && old && m.Pending == NoState && !m.external() {
				c.fence(now, s, m, request{}, why.TxnTimedOut, e)
			}
		}
	}
}

// forgetUnused is TransactionStateManager.removeExpiredTransactionalIds: tombstones.
func (c *Coordinator) forgetUnused(now api.Time, e *Effects) {
	for i := range c.Shards {
		s := &c.Shards[i]
		for j := range s.Txns {
			m := &s.Txns[j]
			old := m.UpdateMS+c.Config.IDExpirationMS <= now.MS()
			if m.State.Resting() && old && m.Pending == NoState {
				v := m.Values
				v.Partitions = nil
				c.append(s, m, m.prepare(Dead, v), pending{then: thenForget}, why.TxnExpired, e)
			}
		}
	}
}

// retry gives markers and Complete… records out again.
func (c *Coordinator) retry(now api.Time, e *Effects) {
	for i := range c.Ends {
		for j := range c.Ends[i].Todo {
			c.Ends[i].Todo[j].Wait = false
		}
	}
	again := slices.Clone(c.Appends)
	c.Appends = slices.DeleteFunc(c.Appends, func(p pending) bool { return p.again })
	for _, p := range again {
		if p.again {
			c.put(p, e)
		}
	}
	c.sendMarkers(now, e)
}
