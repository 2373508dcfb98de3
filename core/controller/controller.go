package controller

import (
	"slices"

	"highwater/core/api"
	"highwater/core/effect"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/key"
	"highwater/core/metadata"
	"highwater/core/mirror"
)

// Controller is the active controller.
type Controller struct {
	ID     api.NodeID
	Config *metadata.Config
	Image  *metadata.Image
	// Sessions are the brokers that have registered, by id.
	Sessions []Session
	// Waiting are brokers that wait for what comes after an offset.
	Waiting []Fetch
	// NextProducerID is the next id of AllocateProducerIds.
	NextProducerID int64
	// ActiveSince is the moment from which the periodic tasks count.
	ActiveSince api.Time
	// UncleanAt is the next look for partitions without a leader that may be elected uncleanly.
	UncleanAt api.Time
	// RebalanceAt is the next leader imbalance check, api.Never without automatic rebalancing.
	// The check is simulated only if Imbalanced says that it has something to change.
	RebalanceAt api.Time
	Imbalanced  bool
	// NoQuorum says that the quorum has no majority, so that no controller is active.
	NoQuorum bool

	// Kept is what it gives to keys; who changes the controller forgets it.
	Kept key.Kept
}

// Session is what the controller keeps of a broker's heartbeats (BrokerHeartbeatManager).
type Session struct {
	Broker      api.NodeID
	Incarnation int64
	// Contact is the last heartbeat. While Steady, heartbeats come as they should and none of them
	// says anything new, so that they need not be played.
	Contact api.Time
	Steady  bool
	// MetadataOffset is how far the broker has read.
	MetadataOffset int64
	// ShutdownOffset is the record after which its controlled shutdown may end; 0 if it has none.
	ShutdownOffset int64
	// Closed says that there is no session: the first heartbeat is still to come.
	Closed bool
	// amendedAt is the offset of the record of a repeated registration, or 0.
	amendedAt int64
}

// Fetch is a broker's fetch of __cluster_metadata that waits.
type Fetch struct {
	Broker api.NodeID
	Msg    int64
	Offset int64
	// Deadline is when it is answered in any case; api.Never while it stands for a row of fetches
	// that all wait in vain.
	Deadline api.Time
}

// New is the controller of a cluster that has no broker yet.
func New(id api.NodeID, c *metadata.Config) Controller {
	return Controller{ID: id, Config: c, Image: metadata.First(id, c),
		NextProducerID: c.FirstProducerID, UncleanAt: api.Never, RebalanceAt: api.Never}
}

// Clone is a copy that shares nothing that changes.
func (c *Controller) Clone() *Controller {
	d := *c
	d.Sessions, d.Waiting = slices.Clone(c.Sessions), slices.Clone(c.Waiting)
	return &d
}

// Handle answers a request that came as message msg.
func (c *Controller) Handle(now api.Time, msg int64, r *api.Request, e *effect.Effects) {
	answer := api.Response{Request: r.ID, Kind: r.Kind}
	switch b := r.Body.(type) {
	case *api.RegisterBrokerRequest:
		answer.Body = c.register(now, b, e)
	case *api.HeartbeatRequest:
		answer.Body = c.heartbeat(now, b, e)
	case *api.AlterPartitionRequest:
		answer.Body = c.alterPartition(b, e)
	case *api.AllocateProducerIDsRequest:
		answer.Body = c.AllocateProducerIDs()
	case *mirror.RaiseRequest:
		c.raise(b, e)
		answer.Body = &mirror.RaiseResponse{}
	case *metadata.Outline:
		c.follow(b, e)
	case *api.MetadataLogRequest:
		c.Waiting = append(c.Waiting, Fetch{Broker: b.Broker, Msg: msg, Offset: b.Offset,
			Deadline: api.Never})
		c.publish(now, e)
		return
	default:
		answer.Code = errcode.InvalidRequest
	}
	e.Reply(msg, answer)
	c.publish(now, e)
}

// producerIDBlock is how many producer ids a broker gets at a time
// (ProducerIdsBlock.PRODUCER_ID_BLOCK_SIZE).
const producerIDBlock = 1000

// AllocateProducerIDs gives out the next block of producer ids (ProducerIdControlManager).
func (c *Controller) AllocateProducerIDs() *api.AllocateProducerIDsResponse {
	block := &api.AllocateProducerIDsResponse{First: c.NextProducerID, Count: producerIDBlock}
	c.NextProducerID += producerIDBlock
	return block
}

// publish tells the brokers that wait what they do not know yet.
func (c *Controller) publish(now api.Time, e *effect.Effects) {
	c.scheduleRebalance(now)
	kept := c.Waiting[:0]
	for _, f := range c.Waiting {
		if f.Offset >= c.Image.Offset && f.Deadline > now {
			kept = append(kept, f)
			continue
		}
		e.Reply(f.Msg, api.Response{Kind: api.FetchMetadataLog, Body: c.Image})
	}
	c.Waiting = kept
}

// Told notes that a broker has been told everything by other means than its fetch.
func (c *Controller) Told(id api.NodeID) {
	for i := range c.Waiting {
		if c.Waiting[i].Broker == id {
			c.Waiting[i].Offset = c.Image.Offset
		}
	}
}

// Hangup forgets a fetch that waits: its connection is gone. It returns the message.
func (c *Controller) Hangup(id api.NodeID) (msgs []int64) {
	c.Waiting = slices.DeleteFunc(c.Waiting, func(f Fetch) bool {
		if f.Broker == id {
			msgs = append(msgs, f.Msg)
		}
		return f.Broker == id
	})
	return msgs
}

// Wake is when Tick has something to do; api.Never if nothing is due by time alone.
func (c *Controller) Wake() api.Time {
	if c.NoQuorum {
		return api.Never
	}
	at := c.UncleanAt
	if c.Imbalanced {
		at = min(at, c.RebalanceAt)
	}
	for i := range c.Sessions {
		at = min(at, c.expires(&c.Sessions[i]))
	}
	for i := range c.Waiting {
		at = min(at, c.Waiting[i].Deadline)
	}
	return at
}

// Tick does what is due at a moment: one thing, which it names.
func (c *Controller) Tick(now api.Time, e *effect.Effects) event.TimerKind {
	kind := event.TimerFetchWait
	if i := c.overdue(now); i >= 0 {
		kind = event.TimerSession
		c.expire(&c.Sessions[i], e)
	} else if c.UncleanAt <= now {
		kind = event.TimerUncleanElection
		c.electUncleanly(now, e)
	} else if c.Imbalanced && c.RebalanceAt <= now {
		kind = event.TimerLeaderRebalance
		c.rebalance(e)
	}
	c.publish(now, e)
	return kind
}

// fetchWaitMS is how long a fetch of __cluster_metadata waits
// (KafkaRaftClient.MAX_FETCH_WAIT_MS).
const fetchWaitMS = 500

// Rearm makes the controller count every heartbeat again, since something has happened that may
// keep them from coming.
func (c *Controller) Rearm(now api.Time) {
	for i := range c.Sessions {
		s := &c.Sessions[i]
		if s.Steady {
			every := api.Time(c.Config.HeartbeatMS) * api.Time(api.Millisecond)
			s.Contact, s.Steady = now-(now-s.Contact)%every, false
		}
	}
	for i := range c.Waiting {
		if f := &c.Waiting[i]; f.Deadline == api.Never {
			f.Deadline = now.Add(fetchWaitMS * api.Millisecond)
		}
	}
}

func (c *Controller) session(id api.NodeID) *Session {
	for i := range c.Sessions {
		if c.Sessions[i].Broker == id {
			return &c.Sessions[i]
		}
	}
	return nil
}

// tell adds an event about a broker.
func tell(e *effect.Effects, k event.Kind, broker api.NodeID) *event.Event {
	e.Tell(event.Event{Kind: k, Node: broker, Topic: -1})
	return &e.Events[len(e.Events)-1]
}
