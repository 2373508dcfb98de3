package mirror

import (
	"cmp"
	"slices"

	"highwater/core/api"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// client is a producer or a consumer, in the site that it is connected to.
type client struct {
	id          api.NodeID
	name, group string
	site        int
	reads       bool
	// status has its words, longest first.
	status  []string
	blocked bool
	// awaitsSession is set while its group still counts a process that has gone.
	awaitsSession bool
	actor         actor.Actor
	// awaitedEpoch is the least leader epoch that a stalled consumer would trust, or else 0.
	awaitedEpoch int32
}

// clientsAt lists the clients on stage in the world after a step.
func (s *scene) clientsAt(w *world.World, step int) (list []client) {
	cue := &s.In.Cue
	for _, p := range w.Producers {
		list = append(list, s.producer(p, step))
	}
	for i := range w.Members {
		if m := &w.Members[i]; m.CopyOf == 0 {
			list = append(list, s.member(w, m))
		}
	}
	for i := range cue.Actions {
		a := &cue.Actions[i]
		c := cluster.Consumer(w, a.Client)
		if c != nil && a == s.lastAction(c.ID, step, view.Consumed, view.Stalled) {
			list = append(list, s.visitor(client{id: c.ID, name: c.Name, site: c.Cluster}, a))
		}
	}
	list = slices.DeleteFunc(list, func(c client) bool {
		if s.hidesClients() {
			return !cue.Names(view.SubjectClient, c.name)
		}
		return !cue.Scene.Cast.Clients.Allows(c.name) && !cue.Scene.Cast.Clients.Allows(c.group)
	})
	for i := range list {
		list[i].actor = actor.Client(s.In, w, list[i].id, list[i].name)
	}
	if a := s.lastAction(view.TxnCoordinator, step, view.ChangedTxn); a != nil &&
		cue.Parts.Names("coordinator") {
		name := s.In.Say("clients.coordinator")
		list = append(list, client{name: name, site: a.Broker.Cluster(), status: []string{a.Detail},
			actor: actor.Bystander(s.In, name, name)})
	}
	return list
}

func (s *scene) hidesClients() bool { return slices.Contains(s.In.Cue.Parts.Hidden, partClients) }

// lastAction is a client's latest action of some kinds in the scene, up to a step, or nil.
func (s *scene) lastAction(id api.NodeID, step int, kinds ...view.ActionKind) *view.Action {
	cue := &s.In.Cue
	for i := len(cue.Actions) - 1; i >= 0 && cue.Actions[i].Step > cue.Scene.From; i-- {
		a := &cue.Actions[i]
		if a.Step <= step && a.Client == id && slices.Contains(kinds, a.Kind) {
			return a
		}
	}
	return nil
}

func (s *scene) producer(p *world.Producer, step int) client {
	c, say := client{id: p.ID, name: p.Client.Name, site: p.Cluster}, s.In.Say
	last := s.lastAction(p.ID, step, view.Started, view.Wrote, view.Rejected)
	wasRejected := last != nil && last.Kind == view.Rejected
	wasJustRejected := wasRejected && s.In.Phase >= 1 && last.Step > s.In.Cue.From
	switch l := &s.Lanes[c.site]; {
	case p.Client.Closed:
		c.status = []string{say("clients.stopped")}
	case l.IsUp && (wasJustRejected || wasRejected && l.IsReadOnly()):
		c.status, c.blocked = []string{last.Detail, say("sites.cannot-write")}, true
	case l.IsMade && (!l.IsUp || l.IsReadOnly() || cluster.Cut(s.In.Current(), p.ID, l.Node)):
		c.status, c.blocked = []string{say("sites.cannot-write")}, true
	default:
		c.status = append(s.rateOf(p), say("sites.writes", "site", cluster.Letter(c.site)))
	}
	return c
}

// rateOf says how fast a producer's traffic is, where it competes with a limited link.
func (s *scene) rateOf(p *world.Producer) []string {
	for _, t := range s.Told().Traffic {
		if t.Producer != p.ID || t.Every == 0 || s.Told().Link.Bandwidth == 0 {
			continue
		}
		every := t.Interval(s.Told().Now)
		if rate := s.Scale() * int64(api.Second) / int64(every); rate > 0 {
			return []string{s.In.Say("sites.rate", "n", rate)}
		}
		return []string{s.In.Say("sites.every", "n", every.MS()/s.Scale())}
	}
	return nil
}

func (s *scene) member(w *world.World, m *world.Member) client {
	c, say := client{id: m.ID, name: m.Name, group: m.Group, site: m.Cluster, reads: true}, s.In.Say
	switch wait := w.MemberWait(m); {
	case !m.Running:
		c.status = []string{say("clients.stopped")}
	case s.IsDark(c.site):
		c.status, c.blocked = []string{say("sites.cannot-read")}, true
	case wait == "stale-leader-epoch":
		c.status, c.blocked = []string{say("sites.stalled")}, true
		c.awaitedEpoch = s.EpochSeenBy(w, m)
	case wait != "":
		c.status = []string{say("member." + string(wait)), say("sites.waits")}
		c.awaitsSession = len(m.Owned) == 0 && sitelogs.HasDeadMember(w, m)
	default:
		c.status = []string{say("sites.reads", "site", cluster.Letter(c.site))}
	}
	if epoch := s.EpochSeenBy(w, m); epoch >= 0 &&
		s.In.Cue.Parts.Names(partSiteEpochs) && m.Running {
		seen := say("sites.saw-epoch", "n", int(epoch))
		if c.blocked {
			seen = c.status[0] + ": " + seen
		}
		c.status = slices.Insert(c.status, 0, seen)
	}
	return c
}

// visitor completes a consumer that has read once.
func (s *scene) visitor(c client, a *view.Action) client {
	c.reads, c.blocked = true, a.Kind == view.Stalled
	c.status = []string{s.In.Say("sites.has-read", "n", a.Records)}
	if c.blocked {
		c.status = []string{s.In.Say("clients.stalled"), s.In.Say("sites.stalled")}
	}
	return c
}

// The sizes of a client's card, in points.
const (
	cardHeight, cardLeast    = 42, 24
	cardWidth, cardWidthMost = 116, 168
	cardPadding, cardsApart  = 7, 3
	twoLineCard              = 2*textLeast + 2
)

// placesMost is how many producers a site has places for, and how many consumers.
const placesMost = 3

// places are those of the producers, or of the consumers. A client has the same one in every site.
type places struct {
	index map[string]int // by name
	// reserved has a bit for each site in which a place is ever taken.
	reserved [placesMost]int
	count    int
	width    float32
}

// placesOf gives each client the first place that is free in all sites that it visits. The last
// place takes all who find none.
func (p *planner) placesOf(readers bool) places {
	const everySite = -1
	found := places{index: map[string]int{}, width: cardWidth}
	words := p.in.Theme.Words(theme.Body)
	var names []string
	visits := map[string]int{}
	for _, s := range p.stops {
		for _, c := range s.clients {
			if c.reads != readers {
				continue
			}
			if visits[c.name] == 0 {
				names = append(names, c.name)
			}
			visits[c.name] |= 1 << c.site
			if s.In.Cue.Parts.Names(partTiles) {
				visits[c.name] = everySite
			}
			width := words.Size(nodeview.NameSize).Bold().Width(c.name)
			if !s.IsLive() {
				width = max(width, words.Width(c.status[0]))
			}
			found.width = min(max(found.width, width+2*cardPadding+1), cardWidthMost)
		}
	}
	for _, name := range names {
		i := 0
		for i < placesMost-1 && found.reserved[i]&visits[name] != 0 {
			i++
		}
		found.reserved[i] |= visits[name]
		found.index[name], found.count = i, max(found.count, i+1)
	}
	return found
}

func (y *layout) placesFor(reads bool) *places {
	if reads {
		return &y.readers
	}
	return &y.writers
}

// clientLines is the number of places above each other. On a narrow stage without consumers,
// producers take both sides.
func (y *layout) clientLines() int {
	if !y.wide && y.readers.count == 0 {
		return (y.writers.count + 1) / 2
	}
	return max(y.writers.count, y.readers.count)
}

// place is the box of a producer or a consumer in a site. It is empty if there is no room.
func (y *layout) place(site int, reads bool, index int) draw.Box {
	column, seat := y.siteRow(site, partClients), &y.seats[site]
	width, count := (column.W-sitePadding)/2, float32(y.clientLines())
	if y.wide {
		width, count = y.placesFor(reads).width, float32(y.placesFor(reads).count)
		top, bottom := y.siteRow(site, rowRoof).Bottom()+cardsApart, column.Bottom()
		logs := seat.rows[rowKey{part: partRecords, log: seat.logs[len(seat.logs)-1]}]
		if reads || y.stops[0].Relays == nil && y.tiles == nil {
			logs = logs.Join(seat.rows[rowKey{part: partRecords, log: seat.logs[0]}])
		}
		column.H = min(count*(cardHeight+2*cardsApart), bottom-top)
		column.Y = max(min(logs.Mid().Y-(column.H-cardsApart)/2, bottom-column.H), top)
	} else {
		column.H = min(column.H, count*cardHeight)
		if y.readers.count == 0 {
			reads, index = index%2 == 1, index/2
		}
	}
	if reads {
		column.X = column.Right() - width
	}
	pitch := column.H / count
	if pitch < textLeast+2 {
		return draw.Box{}
	}
	return draw.B(column.X, column.Y+float32(float32(index)*pitch), width, pitch-cardsApart)
}

// placeOf is a client's box in a site.
func (y *layout) placeOf(c *client, site int) draw.Box {
	index, has := y.placesFor(c.reads).index[c.name]
	if !has {
		return draw.Box{}
	}
	return y.place(site, c.reads, index)
}

// siteOf is the cluster of a producer or a group member in a world, or else the given one.
func siteOf(w *world.World, id api.NodeID, otherwise int) int {
	if w == nil {
		return otherwise
	}
	if m := w.MemberByID(id); m != nil {
		return m.Cluster
	}
	for _, p := range w.Producers {
		if p.ID == id {
			return p.Cluster
		}
	}
	return otherwise
}

// consumerOf is the client that a reader belongs to: one that reads two topics has two members.
func (s *scene) consumerOf(id api.NodeID) api.NodeID {
	if m := s.In.After.MemberByID(id); m != nil {
		return cmp.Or(m.CopyOf, id)
	}
	return id
}
