package coordinate

import (
	"math"
	"slices"

	"highwater/core/api"
)

// Config is the pace of the protocol, and the rules that have been taken from it.
type Config struct {
	// CollectEvery is the time from one round of questions to the next.
	CollectEvery api.Span
	Dropped      Rules
	// Carried says that fetches carry reports and limits, so that nobody is asked or told.
	Carried bool
}

// Pace is how often a leader asks around: a 24th part of delete.retention.ms, to which Redpanda
// adds some jitter.
func Pace(deleteRetentionMS int64) api.Span {
	ms := min(max(deleteRetentionMS/24, 1), math.MaxInt64/4/int64(api.Millisecond))
	return api.Span(ms) * api.Millisecond
}

// retryAfter is how long a leader waits before it repeats what has failed.
func (c *Config) retryAfter() api.Span { return max(c.CollectEvery/10, api.Millisecond) }

// Coordinator is the part that one replica has in the protocol. Every replica has one; the leader's
// asks and announces.
type Coordinator struct {
	TP     api.TP
	Self   Member
	Config Config
	// Measured is what the own log has shown last.
	Measured Report
	// Report is the most that the own log has shown, or a leader has said of all.
	Report
	Limits
	// LeaderEpoch is the highest that the replica has heard of; Leads says that it is its own.
	LeaderEpoch int32
	Leads       bool
	// Fresh makes a new leader announce the limits once, changed or not, as soon as it has heard
	// from everybody.
	Fresh bool
	Peers []Peer
	// CollectAt is the next round of questions. While Steady nobody has another answer than in the
	// last one, and those that follow are not played.
	CollectAt api.Time
	Steady    bool
	// Held says who keeps tombstones, HeldTxn who keeps markers, as the last round has shown.
	Held, HeldTxn Holder
	// Calls counts the requests that were sent.
	Calls int64
}

// New is the coordinator of a replica whose broker has just started.
func New(tp api.TP, self Member, c Config) Coordinator {
	return Coordinator{TP: tp, Self: self, Config: c, Measured: NoReport, Report: NoReport,
		Limits: NoLimits, LeaderEpoch: -1, CollectAt: api.Never}
}

// Clone is a copy that goes on by itself.
func (c *Coordinator) Clone() Coordinator {
	d := *c
	d.Peers = slices.Clone(c.Peers)
	return d
}

// Led tells who leads. A new leader knows nothing of the others, and one that is replaced forgets
// what it owed them.
func (c *Coordinator) Led(now api.Time, epoch int32, leads bool) {
	if epoch <= c.LeaderEpoch && leads == c.Leads {
		return
	}
	c.Leads, c.Fresh = leads, leads
	c.LeaderEpoch = max(epoch, c.LeaderEpoch)
	c.CollectAt, c.Steady, c.Held, c.HeldTxn = api.Never, false, Holder{}, Holder{}
	if leads && !c.Config.Carried {
		c.CollectAt = now.Add(c.Config.CollectEvery)
	}
	for i := range c.Peers {
		c.Peers[i] = unheard(c.Peers[i].Member)
	}
}

// SetInterval changes the collection interval and restarts a leader's timer, as Redpanda's
// on_ntp_config_change does.
func (c *Coordinator) SetInterval(now api.Time, every api.Span) {
	c.Config.CollectEvery = every
	if c.Leads && !c.Config.Carried {
		c.CollectAt = now.Add(every)
	}
}

// Join takes the replicas that the partition has now, this one left out. Who is new has said
// nothing; who is gone counts no more, at once.
func (c *Coordinator) Join(now api.Time, members []Member) {
	peers := make([]Peer, 0, len(members))
	for _, m := range members {
		p := unheard(m)
		if i := c.peer(m.Node); i >= 0 && c.Peers[i].same(m) {
			p = c.Peers[i]
			p.Joining = m.Joining
		}
		peers = append(peers, p)
	}
	c.Peers = peers
	c.agree(now)
	if c.Held.Node != 0 || c.HeldTxn.Node != 0 {
		c.weigh()
	}
}

// Has tells whether those are the replicas that the coordinator knows of.
func (c *Coordinator) Has(members []Member) bool {
	return slices.EqualFunc(c.Peers, members, func(p Peer, m Member) bool { return p.Member == m })
}

func (c *Coordinator) peer(id api.NodeID) int {
	return slices.IndexFunc(c.Peers, func(p Peer) bool { return p.Node == id })
}

// Measure takes what the own log shows now.
func (c *Coordinator) Measure(now api.Time, r Report) {
	before := c.Report
	c.Measured, c.Report = r, before.raised(r)
	if c.Report != before {
		c.agree(now)
	}
}

// Wake is when Tick has something to do.
func (c *Coordinator) Wake() api.Time {
	if !c.Leads {
		return api.Never
	}
	at := c.CollectAt
	if c.Steady {
		at = api.Never
	}
	for i := range c.Peers {
		at = min(at, c.Peers[i].Ask.At, c.Peers[i].Tell.At)
	}
	return at
}

// Tick puts the questions and makes the announcements that are due. The own log must have been
// measured at the same moment.
func (c *Coordinator) Tick(now api.Time) (sends []Send) {
	if !c.Leads {
		return nil
	}
	if now >= c.CollectAt {
		c.CollectAt = now.Add(c.Config.CollectEvery)
		for i := range c.Peers {
			if p := &c.Peers[i]; !p.Ask.Out {
				p.Ask = Call{At: now}
			}
		}
	}
	for i := range c.Peers {
		if p := &c.Peers[i]; p.Ask.late(now) || p.Tell.late(now) {
			c.missed(now, p)
		}
	}
	for i := range c.Peers {
		p := &c.Peers[i]
		if c.goes(now, &p.Ask) {
			sends = append(sends, c.question(p))
		}
		if c.goes(now, &p.Tell) {
			sends = append(sends, c.announcement(p))
		}
	}
	return sends
}

// goes sends a call if it is due.
func (c *Coordinator) goes(now api.Time, call *Call) bool {
	if now < call.At {
		return false
	}
	c.Calls++
	*call = Call{At: now.Add(answerWithin), Out: true, Number: c.Calls}
	return true
}

func (c *Coordinator) question(p *Peer) Send {
	return Send{p.Node, api.CollectCleanOffsets, &api.CollectCleanOffsetsRequest{TP: c.TP,
		LeaderEpoch: c.LeaderEpoch, ReplicaEpoch: p.Epoch, Number: p.Ask.Number}}
}

// announcement says what holds when it goes out, not what held when it fell due.
func (c *Coordinator) announcement(p *Peer) Send {
	return Send{p.Node, api.AnnounceRemovableOffsets, &api.AnnounceRemovableOffsetsRequest{
		TP: c.TP, LeaderEpoch: c.LeaderEpoch, ReplicaEpoch: p.Epoch, Number: p.Tell.Number,
		MTRO: int64(c.MTRO), MXRO: int64(c.MXRO)}}
}

// Asked answers a leader's question. The own log must have been measured at the same moment.
func (c *Coordinator) Asked(q *api.CollectCleanOffsetsRequest) *api.CollectCleanOffsetsResponse {
	a := &api.CollectCleanOffsetsResponse{TP: c.TP, Number: q.Number}
	if c.heeds(q.LeaderEpoch, q.ReplicaEpoch) {
		a.Known, a.MCCO, a.MXFO = true, int64(c.MCCO), int64(c.MXFO)
	}
	return a
}

// heeds tells whether a request is meant for this stay of the replica, and comes from a leader that
// has not been replaced.
func (c *Coordinator) heeds(leader int32, self api.ReplicaEpoch) bool {
	return self == c.Self.Epoch &&
		(leader >= c.LeaderEpoch || !c.Config.Dropped.Hold(ChecksLeader))
}

// Answered takes the answer of another replica, even if it says less than the one before.
func (c *Coordinator) Answered(now api.Time, from api.NodeID, a *api.CollectCleanOffsetsResponse) {
	i := c.peer(from)
	if i < 0 || !c.Leads || !c.Peers[i].Ask.answered(a.Number) {
		return
	}
	p := &c.Peers[i]
	if !a.Known {
		p.Ask = c.again(now, p)
		return
	}
	p.Silent, p.Tries = false, 0
	p.Report = Report{MCCO: Bound(a.MCCO), MXFO: Bound(a.MXFO)}
	c.agree(now)
	c.weigh()
}

// Lost tells that a replica cannot be reached: what is under way to it has to be repeated.
func (c *Coordinator) Lost(now api.Time, node api.NodeID) {
	if i := c.peer(node); i >= 0 && c.Leads {
		c.missed(now, &c.Peers[i])
	}
}

func (c *Coordinator) missed(now api.Time, p *Peer) {
	if !p.Ask.Out && !p.Tell.Out {
		return
	}
	again := c.again(now, p)
	if p.Tell.Out {
		p.Tell = again
	}
	if p.Ask.Out {
		p.Ask, p.Silent = again, true
		c.agree(now)
		c.weigh()
	}
}

// agree raises the limits to what every replica is clean below. While one has not said how far it
// is, nothing is raised.
func (c *Coordinator) agree(now api.Time) {
	if !c.Leads {
		return
	}
	least := Limits{MTRO: c.MCCO, MXRO: c.MXFO}
	for i := range c.Peers {
		p := &c.Peers[i]
		if !c.counts(p) {
			continue
		}
		if p.MCCO <= Unset {
			return
		}
		least.MTRO, least.MXRO = min(least.MTRO, p.MCCO), min(least.MXRO, p.MXFO)
	}
	c.adopt(now, least)
}

// counts tells whether a replica holds the limits where it is. Every one does, unless a rule has
// been taken away.
func (c *Coordinator) counts(p *Peer) bool {
	rules := c.Config.Dropped
	return (rules.Hold(CountsAbsent) || !p.Silent) &&
		(rules.Hold(CountsJoining) || !p.Joining) &&
		(rules.Hold(UnknownBlocks) || p.MCCO > Unset)
}

// adopt takes limits over; a leader announces them when they have changed, or when it is new.
func (c *Coordinator) adopt(now api.Time, l Limits) {
	before := c.Limits
	c.Limits = l
	if c.Config.Dropped.Hold(NeverFalls) {
		c.Limits = before.raised(l)
	}
	if !c.Leads || c.Limits == before && !c.Fresh {
		return
	}
	c.Fresh = false
	for i := 0; i < len(c.Peers) && !c.Config.Carried; i++ {
		c.Peers[i].Tell = Call{At: now.Add(announceAfter)}
	}
}

// Announced takes what a leader says of all replicas. It holds for this one, too, whatever its own
// log shows: what it has yet to copy comes from logs that are clean.
func (c *Coordinator) Announced(now api.Time,
	q *api.AnnounceRemovableOffsetsRequest) *api.AnnounceRemovableOffsetsResponse {
	a := &api.AnnounceRemovableOffsetsResponse{TP: c.TP, Number: q.Number}
	if !c.heeds(q.LeaderEpoch, q.ReplicaEpoch) {
		return a
	}
	a.Taken = true
	c.adopt(now, Limits{MTRO: Bound(q.MTRO), MXRO: Bound(q.MXRO)})
	if c.Config.Dropped.Hold(Imposes) {
		c.Report = c.Report.raised(Report{MCCO: Bound(q.MTRO), MXFO: Bound(q.MXRO)})
	}
	return a
}

// Heard takes the answer to an announcement.
func (c *Coordinator) Heard(now api.Time, from api.NodeID,
	a *api.AnnounceRemovableOffsetsResponse) {
	i := c.peer(from)
	if i < 0 || !c.Leads || !c.Peers[i].Tell.answered(a.Number) {
		return
	}
	if !a.Taken {
		c.Peers[i].Tell = c.again(now, &c.Peers[i])
		return
	}
	c.Peers[i].Tries = 0
}
