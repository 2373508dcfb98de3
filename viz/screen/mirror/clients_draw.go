package mirror

import (
	"fmt"
	"slices"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/invite"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// drawVacancies outlines the places that are kept for clients of another site.
func (s *scene) drawVacancies(k ui.Kit, site int) {
	for _, reads := range []bool{false, true} {
		kept, key := s.room.placesFor(reads), "sites.no-producer"
		if reads {
			key = "sites.no-consumer"
		}
		for i := range kept.count {
			b := s.room.place(site, reads, i)
			if b.Empty() || kept.reserved[i]&(1<<site) == 0 || len(s.clientsIn(b)) > 0 {
				continue
			}
			k.At(draw.Back, func() {
				k.Rect(b, draw.Edge(k.T.Mute.Fade(0.6), 1).Round(min(10, b.H/4)).Dashed(5, 4))
			})
			if s.offerPlace(site, reads, b) {
				continue
			}
			if kept.count == 1 && !s.hidesClients() {
				words := k.T.Words(theme.Body).In(k.T.Mute).At(draw.Middle)
				logview.Whole(k, b.Pad(1, 0), words, s.In.Say(key))
			}
		}
	}
}

// offerPlace puts into a vacancy the move that carries its client there, and reports whether there
// is one.
func (s *scene) offerPlace(site int, reads bool, b draw.Box) bool {
	for i := range s.clients {
		c := &s.clients[i]
		for _, m := range s.In.Moves {
			if m.From == c.name && m.Object == sitelogs.ClusterObject(site) && c.reads == reads &&
				s.room.placeOf(c, site) == b {
				width := min(m.Width(s.T), b.W)
				m.Target(s.Kit, b)
				m.Paint(s.Kit, b.Pad((b.W-width)/2, max(b.H-invite.Height, 0)/2))
				return true
			}
		}
	}
	return false
}

// clientsIn lists those who stand in a place.
func (s *scene) clientsIn(place draw.Box) (list []*client) {
	for i := range s.clients {
		if c := &s.clients[i]; s.room.placeOf(c, c.site) == place && !s.travels(c) {
			list = append(list, c)
		}
	}
	return list
}

// journey is the sites between which a client moves, and how far it has come. While the clock runs
// by itself, a command takes no time, so the client travels just after it.
func (s *scene) journey(c *client) (from, to int, progress float32) {
	const liveJourney = 600 * api.Millisecond
	to = siteOf(s.In.After, c.id, c.site)
	if start := s.In.Cue.Start; s.IsLive() && start != nil {
		passed := float32(s.In.Clock()-start.Now) / float32(liveJourney)
		return siteOf(start, c.id, c.site), to, theme.Clamp(passed)
	}
	return c.site, to, s.Play.T
}

func (s *scene) travels(c *client) bool {
	from, to, progress := s.journey(c)
	return from != to && progress < 1
}

func (s *scene) drawClients() {
	for i := range s.clients {
		c := &s.clients[i]
		b := s.room.placeOf(c, c.site)
		switch sharing := s.clientsIn(b); {
		case b.Empty():
		case s.travels(c):
			from, to, progress := s.journey(c)
			b = s.room.placeOf(c, from).Lerp(s.room.placeOf(c, to), progress)
			moving := client{name: c.name, site: c.site, status: []string{s.In.Say("sites.moves")},
				actor: actor.Bystander(s.In, c.name, c.name)}
			card := len(s.Groups)
			nodeview.InFlight(s.Kit, func() { s.drawCard(&moving, b, 0) })
			s.Groups[card].Role = draw.RoleMessage // it has no place of its own now
		case sharing[0] == c:
			s.drawTrail(c, b)
			s.drawWires(c, b)
			s.drawCard(c, b, len(sharing)-1)
		}
	}
}

// drawCard draws a client, and counts the others in its place.
func (s *scene) drawCard(c *client, b draw.Box, others int) {
	a := c.actor
	a.ID, a.Blocked, a.Owners = sitelogs.ClusterObject(c.site)+"/"+c.name, c.blocked, nil
	a.Say = s.In.Say("sites.client",
		"name", c.name, "site", cluster.Letter(c.site), "status", c.status[0])
	a.Target.Say = a.Say
	name := nodeview.Text{Forms: []string{c.name}, Shape: nodeview.Client,
		Words: s.T.Words(nodeview.NameSize).Bold()}
	status := nodeview.Text{Forms: c.status, Words: s.T.Words(theme.Body).In(s.T.Mute)}
	if others > 0 {
		name.Forms = []string{fmt.Sprint(c.name, " +", others), view.Times(others + 1)}
	}
	if c.blocked {
		status.Words = status.Words.In(s.T.Gone.Edge)
	}
	a.Draw(s.Kit, b, b, func(k ui.Kit) {
		inside := b.Pad(cardPadding, 0)
		if b.H < twoLineCard {
			name.Shape, name.Words = nodeview.NoShape, name.Words.Size(theme.Body)
			_, inside = inside.CutLeft(name.Write(k, inside), cardPadding)
			status.Write(k, inside)
			return
		}
		inside = inside.Pad(0, max(b.H/2-labelRow, 1))
		upper, lower := inside.CutTop(inside.H/2, 0)
		name.Write(k, upper.Pad(0, -1))
		status.Write(k, lower)
	})
}

// drawTrail leads from the place that a client has left since the previous stop to its new one.
func (s *scene) drawTrail(c *client, b draw.Box) {
	const head = 10
	cue := &s.In.Cue
	left := siteOf(cue.Start, c.id, c.site)
	if left == c.site || !s.room.wide || s.room.gable > 0 || cue.From <= cue.Scene.From {
		return
	}
	old := s.room.placeOf(c, left)
	from, to := draw.P(b.Mid().X, old.Bottom()), draw.P(b.Mid().X, b.Y-1)
	if left > c.site {
		from.Y, to.Y = old.Y, b.Bottom()+1
	}
	s.At(draw.Fx, func() {
		s.Line(draw.Edge(s.T.Paper, 5).MayCross(), from, to)
		s.Line(draw.Edge(s.T.Ink, 2).MayCross(), from, to)
		logview.Arrowhead(s.Kit, from, to, head, draw.Fill(s.T.Ink).MayCross())
	})
}

// drawWires joins a client to the logs that it writes or reads.
func (s *scene) drawWires(c *client, b draw.Box) {
	if c.actor.Down() || c.id == 0 || s.IsDark(c.site) {
		return
	}
	if !s.room.wide && !c.blocked { // from above, an arrow would seem to point at one offset
		return
	}
	for _, l := range s.LogsIn(c.site) {
		log := s.room.clearOfClients(s.room.logRow(l, partRecords))
		if l.Follows || !l.IsMade || log.Empty() || !s.uses(c, l) {
			continue
		}
		near, far := draw.P(b.Right(), b.Mid().Y), draw.P(log.X, log.Mid().Y)
		if c.reads {
			near.X, far.X = b.X, log.Right()
		}
		if b.Pad(0, cardPadding).Has(draw.P(b.X, far.Y)) {
			near.Y = far.Y
		}
		if !s.room.wide {
			near = draw.P(b.Mid().X, b.Bottom())
			far = draw.P(near.X, s.room.siteRow(c.site, partClients).Bottom())
			if far.Y-near.Y < sitePadding || far.Y-near.Y > wireLength || s.room.names > 0 {
				return
			}
		}
		if !s.room.wide || !s.serves(c, near, far) {
			s.drawWire(c, near, far)
		}
	}
}

// uses reports whether a client writes or reads a log of its site.
func (s *scene) uses(c *client, l *sitelogs.Lane) bool {
	if !c.reads || len(s.Relays) == 0 {
		isOwn := func(r sitelogs.Run) bool { return r.Site == l.Site }
		return l.Source == nil || l.Topic == s.Topic || slices.ContainsFunc(l.Runs, isOwn)
	}
	return slices.ContainsFunc(l.Readers,
		func(r logrow.Reader) bool { return s.consumerOf(r.Client) == c.id })
}

func (s *scene) drawWire(c *client, from, to draw.Pt) {
	const head = 8
	if c.blocked {
		logview.CutLink(s.Kit, from, to)
		return
	}
	if c.reads {
		from, to = to, from
	}
	ink := s.T.Site(c.site).Edge
	s.At(draw.Links, func() {
		s.Line(draw.Edge(ink, 2), from, to)
		logview.Arrowhead(s.Kit, from, to, head, draw.Fill(ink))
	})
}

// senderOf is the card of the producer that writes an offset in the step that plays, if any.
func (s *scene) senderOf(l *sitelogs.Lane, offset int64) draw.Box {
	for _, e := range s.In.Step.Events {
		if e.Kind != event.Appended || !l.About(&e) || offset < e.From || offset > e.To {
			continue
		}
		for i := range s.clients {
			if c := &s.clients[i]; c.id == e.Peer.Process() {
				return s.room.placeOf(c, c.site)
			}
		}
	}
	return draw.Box{}
}
