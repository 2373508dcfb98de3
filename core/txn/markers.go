package txn

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/core/errcode"
	"highwater/core/why"
	"highwater/text/sorting"
)

// ending is a transaction whose markers are being written (PendingCompleteTxn).
type ending struct {
	ID        string
	Partition int32 // of __transaction_state
	Epoch     int32 // coordinator epoch
	Todo      []todo
}

// todo is one partition without marker.
type todo struct {
	api.TP
	Out  bool // a request that names it is on its way
	Wait bool // not before RetryAt: the leader could not take it
}

// sent is a WriteTxnMarkers request without an answer.
type sent struct {
	ID   api.RequestID
	Node int32
	Of   []string // transactional ids, in the order of the markers
	Body *api.WriteTxnMarkersRequest
}

// LearnLeaders tells who leads which partitions: the broker's metadata cache. A partition that is
// not in it does not exist.
func (c *Coordinator) LearnLeaders(now api.Time, leaders []api.Leader) Effects {
	var e Effects
	c.Leaders = sorting.Sorted(slices.Values(leaders), func(a, b api.Leader) int {
		return a.TP.Compare(b.TP)
	})
	c.sendMarkers(now, &e)
	return e
}

func (c *Coordinator) leader(tp api.TP) (node int32, exists bool) {
	i, ok := slices.BinarySearchFunc(c.Leaders, tp, func(l api.Leader, t api.TP) int {
		return l.TP.Compare(t)
	})
	if !ok {
		return api.NoNode, false
	}
	return c.Leaders[i].Node, true
}

// mark is TransactionMarkerChannelManager.addTxnMarkersToSend.
func (c *Coordinator) mark(now api.Time, s *Shard, m *Metadata, e *Effects) {
	end := ending{ID: m.ID, Partition: s.Partition, Epoch: s.Epoch}
	for _, tp := range m.Partitions {
		end.Todo = append(end.Todo, todo{TP: tp})
	}
	c.Ends = append(c.Ends, end)
	c.sendMarkers(now, e)
}

// sendMarkers puts what has a leader on the way: one request at a time to a broker, with all that
// waits for it. Partitions that do not exist any more count as done.
func (c *Coordinator) sendMarkers(now api.Time, e *Effects) {
	var nodes []int32
	for i := range c.Ends {
		end := &c.Ends[i]
		end.Todo = slices.DeleteFunc(end.Todo, func(t todo) bool {
			node, exists := c.leader(t.TP)
			if exists && !t.Out && !t.Wait && node != api.NoNode {
				nodes = append(nodes, node)
			}
			return !exists && !t.Out
		})
	}
	slices.Sort(nodes)
	for _, node := range slices.Compact(nodes) {
		busy := slices.ContainsFunc(c.Out, func(o sent) bool { return o.Node == node })
		if !busy {
			c.sendTo(node, e)
		}
	}
	c.finish(now, e)
}

func (c *Coordinator) sendTo(node int32, e *Effects) {
	out := sent{ID: c.NextMarker, Node: node, Body: &api.WriteTxnMarkersRequest{}}
	c.NextMarker++
	for i := range c.Ends {
		end := &c.Ends[i]
		m := c.Txn(end.ID)
		marker := api.TxnMarker{ProducerID: m.ProducerID, ProducerEpoch: m.Epoch,
			TransactionResult: m.State == PrepareCommit, CoordinatorEpoch: end.Epoch,
			TransactionVersion: m.ClientVersion}
		for j := range end.Todo {
			t := &end.Todo[j]
			leads, _ := c.leader(t.TP)
			if leads == node && !t.Out && !t.Wait {
				t.Out = true
				marker.Partitions = append(marker.Partitions, t.TP)
			}
		}
		if len(marker.Partitions) > 0 {
			out.Of = append(out.Of, end.ID)
			out.Body.Markers = append(out.Body.Markers, marker)
		}
	}
	c.Out = append(c.Out, out)
	e.Markers = append(e.Markers, Markers{ID: out.ID, Node: node, Body: out.Body})
}

// finish writes Complete… for the transactions that have no marker left to send.
func (c *Coordinator) finish(now api.Time, e *Effects) {
	c.Ends = slices.DeleteFunc(c.Ends, func(end ending) bool {
		if len(end.Todo) > 0 {
			return false
		}
		s := c.Shard(end.Partition)
		m := s.txn(end.ID)
		v := m.prepareComplete(now.MS())
		c.append(s, m, v, pending{then: thenComplete}, why.None, e)
		return true
	})
}

// OutTo is the request for markers that is on its way to a broker.
func (c *Coordinator) OutTo(node int32) (id api.RequestID, out bool) {
	for i := range c.Out {
		if c.Out[i].Node == node {
			return c.Out[i].ID, true
		}
	}
	return 0, false
}

// OnMarkers is TransactionMarkerRequestCompletionHandler.onComplete; nil stands for a connection
// that was lost, after which everything is sent again.
func (c *Coordinator) OnMarkers(
	now api.Time, id api.RequestID, r *api.WriteTxnMarkersResponse,
) Effects {
	var e Effects
	i := slices.IndexFunc(c.Out, func(o sent) bool { return o.ID == id })
	if i < 0 {
		return e
	}
	out := c.Out[i]
	c.Out = slices.Delete(c.Out, i, i+1)
	for j := range out.Body.Markers {
		marker := &out.Body.Markers[j]
		for _, tp := range marker.Partitions {
			code := errcode.NetworkException
			if r != nil {
				code = resultOf(r, j, tp)
			}
			c.marked(now, &out, j, tp, code, &e)
		}
	}
	c.sendMarkers(now, &e)
	return e
}

// resultOf is the answer about a partition; one that is left out counts as not written.
func resultOf(r *api.WriteTxnMarkersResponse, marker int, tp api.TP) errcode.Code {
	if marker < len(r.Markers) {
		for _, p := range r.Markers[marker].Results {
			if p.TP == tp {
				return p.ErrorCode
			}
		}
	}
	return errcode.UnknownTopicOrPartition
}

// marked takes the answer about one marker and one partition.
func (c *Coordinator) marked(
	now api.Time, out *sent, marker int, tp api.TP, code errcode.Code, e *Effects,
) {
	id, epoch := out.Of[marker], out.Body.Markers[marker].CoordinatorEpoch
	i := slices.IndexFunc(c.Ends, func(d ending) bool { return d.ID == id && d.Epoch == epoch })
	if i < 0 {
		return // the partition of __transaction_state was lost meanwhile
	}
	end := &c.Ends[i]
	j := slices.IndexFunc(end.Todo, func(t todo) bool { return t.TP == tp && t.Out })
	if j < 0 {
		return
	}
	switch code {
	case errcode.None, errcode.UnsupportedForMessageFormat, errcode.UnsupportedVersion,
		errcode.ReadOnlyTopic: // a copy by now: what was open there is cut, or ended by its source
		end.Todo = slices.Delete(end.Todo, j, j+1)
	case errcode.InvalidProducerEpoch, errcode.TransactionCoordinatorFenced:
		// Somebody else has taken over: the transaction is left to him, in its Prepare state.
		c.Ends = slices.Delete(c.Ends, i, i+1)
	case errcode.NetworkException:
		end.Todo[j].Out = false
		if node, _ := c.leader(tp); node == out.Node {
			c.wait(now, &end.Todo[j])
		}
	default:
		end.Todo[j].Out = false
		c.wait(now, &end.Todo[j])
	}
}

func (c *Coordinator) wait(now api.Time, t *todo) {
	t.Wait = true
	c.RetryAt = min(c.RetryAt, now+retryMarkersMS*millisecond)
}

// Elect is TransactionCoordinator.onElection: the broker leads a partition of __transaction_state
// in a new epoch, and reads it before it answers.
func (c *Coordinator) Elect(partition, epoch int32) {
	c.Resign(partition)
	i, _ := slices.BinarySearchFunc(c.Shards, partition, func(s Shard, p int32) int {
		return cmp.Compare(s.Partition, p)
	})
	c.Shards = slices.Insert(c.Shards, i,
		Shard{Partition: partition, Epoch: epoch, Loading: true})
}

// Resign is TransactionCoordinator.onResignation. Requests that wait for an append hear
// NOT_COORDINATOR when its outcome is told.
func (c *Coordinator) Resign(partition int32) {
	c.Shards = slices.DeleteFunc(c.Shards, func(s Shard) bool { return s.Partition == partition })
	c.Ends = slices.DeleteFunc(c.Ends, func(d ending) bool { return d.Partition == partition })
	c.Appends = slices.DeleteFunc(c.Appends, func(p pending) bool {
		return p.partition == partition && (p.again || p.body == nil)
	})
}

// Logged is a record read from __transaction_state; Value is nil for a tombstone.
type Logged struct{ Key, Value []byte }

// Load replays the log of a partition, oldest record first, and goes on with what it left in a
// Prepare state (TransactionStateManager.loadTransactionsForTxnTopicPartition). Records that
// cannot be read are passed over.
func (c *Coordinator) Load(now api.Time, partition int32, records []Logged) Effects {
	var e Effects
	s := c.Shard(partition)
	if s == nil || !s.Loading {
		return e
	}
	for _, r := range records {
		id, err := DecodeKey(r.Key)
		if err != nil {
			continue
		}
		if r.Value == nil {
			s.drop(id)
			continue
		}
		if entry, err := DecodeValue(id, r.Value); err == nil {
			s.put(restored(&entry, c.Topics))
		}
	}
	s.Loading = false
	e.note(Note{Kind: NoteLoaded, A: int64(partition), B: int64(len(s.Txns))})
	for i := range s.Txns {
		m := &s.Txns[i]
		if m.State.Preparing() {
			e.note(Note{Kind: NotePrepared, From: m.State, To: m.State, Why: why.TxnResumed})
			c.mark(now, s, m, &e)
		}
	}
	return e
}
