package mirror

import (
	"fmt"

	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logrow"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/sitecanvas"
	"highwater/viz/parts/sitelogs"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// floor is the colour of a site's ground.
func (s *scene) floor(site int) draw.RGBA {
	if s.IsDark(site) {
		return s.T.Off().Fill
	}
	return s.T.Panel
}

// drawSite draws a building with its logs, the places of its clients and its outcome.
func (s *scene) drawSite(site int) {
	seat := &s.room.seats[site]
	name := s.In.Say("sites.name", "site", cluster.Letter(site))
	a := actor.Cluster(s.In, s.In.Current(), site, name)
	role, _ := s.role(&s.Lanes[site])
	a.Target.Say, a.Target.Tip = name+" · "+role, s.leads(&s.Lanes[site])
	roof := s.room.siteRow(site, rowRoof)
	a.Roof = draw.B(seat.box.X, roof.Y, seat.box.W, roof.H)
	_, walls := seat.box.CutTop(roof.H*2/3, 0) // their round corners are under the roof
	a.Telling(role).Draw(s.Kit, walls, draw.Box{}, func(words ui.Kit) {
		outside := words
		if s.room.gable > 0 {
			s.drawGable(words, site, a.Target)
			outside = s.Kit
		} else {
			s.drawRoof(site, roof, a.Target)
		}
		s.drawVacancies(words, site)
		s.drawAwaitedCopies(words, site)
		for _, l := range s.LogsIn(site) {
			if !l.IsReplica {
				s.drawLog(words, l)
				continue
			}
			broker := draw.Group{ID: l.ID, Role: draw.RoleBroker, Nodes: l.Node.String(),
				Box:   s.room.brokerBox(l),
				Say:   s.In.Say("stage.broker", "n", int(l.Node.Local())),
				Names: subject.NameBroker + " " + l.Node.String()}
			s.Group(broker, func() { s.drawLog(words, l) })
		}
		s.In.DrawOutcome(outside, s.room.outcomeBox(site), seat.owners...)
	})
}

// drawRoof draws a site's name, its brokers, and what it does with writes.
func (s *scene) drawRoof(site int, row draw.Box, target nodeview.Target) {
	const slant, apart, numberRoom = 12, 10, 84
	fill, ink := s.T.Wood, s.T.Pale
	if s.IsDark(site) {
		fill, ink = s.T.Off().Fill.Mix(draw.Hex(0x000000), 0.5), s.T.Off().Edge
	}
	b := row.Pad(-sitePadding-eaves, 0)
	s.At(draw.Boxes, func() {
		s.Poly(draw.Fill(fill).Edged(s.T.Wood, 1), draw.P(b.X, b.Bottom()), draw.P(b.X+slant, b.Y),
			draw.P(b.Right()-slant, b.Y), draw.P(b.Right(), b.Bottom()))
		s.Rect(b.Pad(slant, 1), draw.Fill(fill)) // the ground of its words
	})
	if row.H < labelRow {
		return
	}
	row = s.drawSiteMoves(site, row).Meet(s.room.clearOfClients(row)).Pad(eaves, 0)
	l, name := &s.Lanes[site], s.In.Say("sites.name", "site", cluster.Letter(site))
	role, tint := s.role(l)
	if role != "" && (s.IsDark(site) || !s.In.Cue.Parts.Names(partSiteEpochs)) {
		tag := logview.Marker{ID: "role", Label: role, Tint: tint, Hollow: true}
		var place draw.Box
		place, row = row.CutRight(tag.Width(s.T), partsApart)
		tag.Badge(s.Kit, place.Mid())
	}
	words := s.T.Words(nodeview.NameSize).Bold().In(ink)
	title := row
	if s.In.Cue.Parts.Names(partSiteEpochs) || s.In.Cue.Parts.Names(partClusterIDs) {
		title.W = max(row.W-numberRoom, textLeast)
	} else if s.IsLive() && s.In.Machine == nil { // the topic's name comes before the word "site"
		racks := float32(finger * len(cluster.BrokerList(s.In.After, site)))
		topic := s.T.Words(theme.Body).Width(s.In.After.PartName(s.Topic, s.Part))
		title.W = max(row.W-racks-topic-apart, textLeast)
	}
	title, row = row.CutLeft(logview.Whole(s.Kit, title, words, name, cluster.Letter(site)), apart)
	target.Mark(s.Kit, title)
	if s.In.Cue.Parts.Names(partSiteEpochs) && l.IsMade {
		s.drawSiteEpoch(l, row)
		return
	}
	if s.In.Machine != nil && !s.room.wide { // the rest of the roof is for its buttons
		return
	}
	row = s.drawBrokers(site, row)
	logview.Whole(s.Kit, row, s.T.Words(theme.Body).In(ink), s.roofNotes(site)...)
}

// drawSiteMoves draws a site's buttons at the right of its roof, and returns the rest of the row.
// In a scene, the roof has room for one button, and on a phone only for a power switch.
func (s *scene) drawSiteMoves(site int, row draw.Box) draw.Box {
	moves := s.In.Moves.On(sitelogs.ClusterObject(site))
	fits := len(moves) == 1 && (moves[0].Power || s.room.wide)
	if len(moves) == 0 || s.In.Machine == nil && !fits {
		return row
	}
	width := moves.BriefWidth(s.T)
	if s.room.wide {
		width = moves.Width(s.T)
	}
	buttons, rest := row.CutRight(width+1, 0)
	s.drawButtons(moves, buttons)
	return rest
}

// drawGable names a site beside its logs.
func (s *scene) drawGable(k ui.Kit, site int, target nodeview.Target) {
	l := &s.Lanes[site]
	b, _ := s.room.seats[site].box.Pad(sitePadding, 1).CutLeft(s.room.gable-logMargin, 0)
	role, tint := s.role(l)
	label := nodeview.Label{Name: s.In.Say("sites.name", "site", cluster.Letter(site)), Tint: tint}
	label.Target = target
	if s.In.Cue.Parts.Names(partSiteEpochs) {
		role = s.In.Say("mirror.epoch", "n", int(l.Epoch))
	} else if s.In.Cue.Parts.Names(partClusterIDs) {
		role = s.roofNotes(site)[0]
	}
	if role != "" {
		label.State = []string{role}
	}
	if s.IsDark(site) {
		label.Tint = s.T.Off()
	}
	label.Note = nodeview.Text{Forms: []string{s.In.After.PartName(s.Topic, s.Part)},
		Words: k.T.Words(theme.Body).In(k.T.Mute)}
	label.Beside(k, b, b.Y)
}

// clearOfClients is the part of a row that no client passes on its way to another site.
func (y *layout) clearOfClients(row draw.Box) draw.Box {
	if y.wide {
		row.X, row.W = y.logs.X-y.names-logMargin, y.logs.W+y.names+2*logMargin
	}
	return row
}

// drawBrokers draws a rack for each broker, and returns the rest of the row. Selecting one opens
// the site's replicas.
func (s *scene) drawBrokers(site int, row draw.Box) draw.Box {
	const size = 14
	for _, b := range cluster.BrokerList(s.In.After, site) {
		if row.W < finger {
			break
		}
		var place draw.Box
		place, row = row.CutLeft(finger, 0)
		shape := nodeview.Server
		if !cluster.Up(s.In.Current(), b.ID) {
			shape = nodeview.DarkServer
		}
		rack := place.Pad((place.W-size)/2, (place.H-size)/2)
		if shape == nodeview.DarkServer && !s.IsDark(site) { // it would have the roof's colour
			s.drawCrossedRack(rack)
		} else {
			shape.Draw(s.Kit, rack)
		}
		name := s.In.Say("stage.broker", "n", cluster.Number(b.ID))
		s.press(draw.Hit{Box: place, Line: "select " + b.ID.String(), Say: name,
			Tip: s.In.Say("sites.open-replicas", "name", name)})
	}
	return row
}

// drawCrossedRack draws a broker that is down.
func (s *scene) drawCrossedRack(rack draw.Box) {
	pen, b := draw.Edge(s.T.Gone.Edge, 2), rack.Inset(logMargin)
	s.At(draw.Boxes, func() {
		s.Rect(rack, draw.Fill(s.T.Gone.Fill).Round(logMargin))
		s.Line(pen, draw.P(b.X, b.Y), draw.P(b.Right(), b.Bottom()))
		s.Line(pen, draw.P(b.X, b.Bottom()), draw.P(b.Right(), b.Y))
	})
}

// roofNotes are the words after the racks, longest first.
func (s *scene) roofNotes(site int) []string {
	if s.In.Cue.Parts.Names(partClusterIDs) {
		return []string{s.In.Say("sites.cluster-id", "id", site+1), fmt.Sprint("ID ", site+1)}
	}
	brokers := s.In.Say("sites.brokers", "n", len(cluster.BrokerList(s.In.After, site)))
	logs := s.LogsIn(site)
	name := s.In.After.PartName(logs[len(logs)-1].Topic, s.Part)
	logsHaveNames := s.Relays != nil && s.room.names > 0 || s.room.copiers != nil && site > 0
	if logsHaveNames && s.Partitions() == 1 {
		return []string{brokers}
	}
	if n := s.Partitions(); n > 1 {
		return []string{s.In.Say("sites.one-of", "name", name, "n", n), name}
	}
	return []string{brokers + " · " + name, name}
}

// drawLog draws a log with the rows that belong to it.
func (s *scene) drawLog(words ui.Kit, l *sitelogs.Lane) {
	y := s.room
	row, under := s.rowOf(l, y.logRow(l, partRecords)), y.logRow(l, partEpochs)
	if row.Box.Empty() {
		return
	}
	if y.names > 0 {
		row.Box = row.Box.Pad(0, 1)
		s.drawLogName(words, l, draw.B(row.Box.X-y.names, row.Box.Y, y.names-partsApart, row.Box.H))
	}
	s.drawCopyName(words, l)
	if offsets := y.logRow(l, rowOffsets); y.tiles != nil && !offsets.Empty() {
		s.drawTileOffsets(words, l, offsets)
	} else if !offsets.Empty() {
		s.ax.Ruler(words, offsets, theme.Body)
	}
	switch {
	case !l.IsMade:
		ground := row.Ground()
		if y.copiers != nil { // its columns differ in width
			ground = row.Box.Pad(-logMargin, 0)
		}
		s.noTopic(words, l, ground)
		return
	case y.tiles != nil:
		s.drawTiles(l, row)
		s.drawTileEpochs(l, row)
	default:
		s.drawCells(l, row)
	}
	s.drawLayers(words, l, row.Box)
	s.flags(l, row, y.logRow(l, partWatermarks))
	if s.hasPointerRow(l) {
		onFloor := *row
		onFloor.Kit = words
		onFloor.DrawReaders(y.logRow(l, partPositions))
	}
	s.drawMarks(words, l)
	s.drawReplaced(words, l)
	if s.selectsRecord() {
		s.bytes(l, under)
	} else if s.showsEpochs() && l.Source == nil && l.Family == 0 {
		row.DrawEpochs(under, s.ax.Left, logrow.EpochFlag{})
	}
}

// drawLogName tells a log from the others of its site: by its topic, or by its broker.
func (s *scene) drawLogName(k ui.Kit, l *sitelogs.Lane, b draw.Box) {
	lines := []string{l.ID}
	if l.IsReplica {
		lines[0] = s.In.Say("stage.broker", "n", int(l.Node.Local()))
		if !l.IsUp {
			lines = append(lines, s.In.Say("sites.replica-down"))
		} else if !l.Follows {
			lines = append(lines, s.In.Say("sites.leader"))
		}
	}
	logview.Note(k, "name "+l.ID, b,
		func() { sitecanvas.WriteLines(k, b, k.T.Words(theme.Body), lines...) })
}

// role is what a site does with writes to the partition, in words.
func (s *scene) role(l *sitelogs.Lane) (string, theme.Pair) {
	switch {
	case s.IsDark(l.Site):
		return s.In.Say("sites.down"), s.T.Gone
	case !l.IsMade && s.Relays != nil: // MirrorMaker's copy has the topic's name
	case !l.IsMade:
		return "", s.T.Plain
	case !l.IsUp:
		return s.In.Say("mirror.no-leader"), s.T.Gone
	case l.IsReadOnly() && s.Relays != nil: // MirrorMaker 2 writes to another topic there
		return cluster.TopicName(s.In.After, l.Topic) + ": " + s.In.Say("mirror.copy"), s.T.State
	case l.IsReadOnly():
		return s.In.Say("mirror.copy"), s.T.State
	}
	return s.In.Say("mirror.own"), theme.Pair{Fill: s.T.Card, Edge: s.T.Wood}
}

// leads says who leads the partition there, or for how long nobody has.
func (s *scene) leads(l *sitelogs.Lane) string {
	if l.IsUp {
		return s.In.Say("mirror.leads", "node", int(l.Node.Local()))
	}
	if !s.IsLive() && s.In.Outage(l.Node) != "" {
		return s.In.Say("mirror.down-for", "time", s.In.Outage(l.Node))
	}
	return s.In.Say("mirror.no-leader")
}
