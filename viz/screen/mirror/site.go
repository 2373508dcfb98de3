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
	"highwater/viz/theme"
	"highwater/viz/ui"
)

func (s *scene) clusterName(index int) string {
	return s.in.Say("mirror.cluster", "n", cluster.Letter(index))
}

// clusterObject is the name of a cluster in a select command, and the ID of its group.
func clusterObject(index int) string { return fmt.Sprint("cluster:", index+1) }

// isDark reports whether no broker of a site runs.
func (s *scene) isDark(site int) bool { return actor.ClusterIsDown(s.in.Current(), site) }

// floor is the colour of a site's ground.
func (s *scene) floor(site int) draw.RGBA {
	if s.isDark(site) {
		return s.T.Off().Fill
	}
	return s.T.Panel
}

// drawSite draws a building with its logs, the places of its clients and its outcome.
func (s *scene) drawSite(site int) {
	seat := &s.room.seats[site]
	name := s.in.Say("sites.name", "site", cluster.Letter(site))
	a := actor.Cluster(s.in, s.in.Current(), site, name)
	role, _ := s.role(&s.lanes[site])
	a.Target.Say, a.Target.Tip = name+" · "+role, s.leads(&s.lanes[site])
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
		for _, l := range s.logsIn(site) {
			if !l.replica {
				s.drawLog(words, l)
				continue
			}
			broker := draw.Group{ID: l.id, Role: draw.RoleBroker, Nodes: l.Node.String(),
				Box:   s.room.brokerBox(l),
				Say:   s.in.Say("stage.broker", "n", int(l.Node.Local())),
				Names: subject.NameBroker + " " + l.Node.String()}
			s.Group(broker, func() { s.drawLog(words, l) })
		}
		s.in.DrawOutcome(outside, s.room.outcomeBox(site), seat.owners...)
	})
}

// drawRoof draws a site's name, its brokers, and what it does with writes.
func (s *scene) drawRoof(site int, row draw.Box, target nodeview.Target) {
	const slant, apart, numberRoom = 12, 10, 84
	fill, ink := s.T.Wood, s.T.Pale
	if s.isDark(site) {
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
	l, name := &s.lanes[site], s.in.Say("sites.name", "site", cluster.Letter(site))
	role, tint := s.role(l)
	if role != "" && (s.isDark(site) || !s.in.Cue.Parts.Names(partSiteEpochs)) {
		tag := logview.Marker{ID: "role", Label: role, Tint: tint, Hollow: true}
		var place draw.Box
		place, row = row.CutRight(tag.Width(s.T), partsApart)
		tag.Badge(s.Kit, place.Mid())
	}
	words := s.T.Words(nodeview.NameSize).Bold().In(ink)
	title := row
	if s.in.Cue.Parts.Names(partSiteEpochs) || s.in.Cue.Parts.Names(partClusterIDs) {
		title.W = max(row.W-numberRoom, textLeast)
	} else if s.isLive() && s.in.Machine == nil { // the topic's name comes before the word "site"
		racks := float32(finger * len(cluster.BrokerList(s.in.After, site)))
		topic := s.T.Words(theme.Body).Width(s.in.After.PartName(s.topic, s.part))
		title.W = max(row.W-racks-topic-apart, textLeast)
	}
	title, row = row.CutLeft(logview.Whole(s.Kit, title, words, name, cluster.Letter(site)), apart)
	target.Mark(s.Kit, title)
	if s.in.Cue.Parts.Names(partSiteEpochs) && l.made {
		s.drawSiteEpoch(l, row)
		return
	}
	if s.in.Machine != nil && !s.room.wide { // the rest of the roof is for its buttons
		return
	}
	row = s.drawBrokers(site, row)
	logview.Whole(s.Kit, row, s.T.Words(theme.Body).In(ink), s.roofNotes(site)...)
}

// drawSiteMoves draws a site's buttons at the right of its roof, and returns the rest of the row.
// In a scene, the roof has room for one button, and on a phone only for a power switch.
func (s *scene) drawSiteMoves(site int, row draw.Box) draw.Box {
	moves := s.in.Moves.On(clusterObject(site))
	fits := len(moves) == 1 && (moves[0].Power || s.room.wide)
	if len(moves) == 0 || s.in.Machine == nil && !fits {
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
	l := &s.lanes[site]
	b, _ := s.room.seats[site].box.Pad(sitePadding, 1).CutLeft(s.room.gable-logMargin, 0)
	role, tint := s.role(l)
	label := nodeview.Label{Name: s.in.Say("sites.name", "site", cluster.Letter(site)), Tint: tint}
	label.Target = target
	if s.in.Cue.Parts.Names(partSiteEpochs) {
		role = s.in.Say("mirror.epoch", "n", int(l.epoch))
	} else if s.in.Cue.Parts.Names(partClusterIDs) {
		role = s.roofNotes(site)[0]
	}
	if role != "" {
		label.State = []string{role}
	}
	if s.isDark(site) {
		label.Tint = s.T.Off()
	}
	label.Note = nodeview.Text{Forms: []string{s.in.After.PartName(s.topic, s.part)},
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
	for _, b := range cluster.BrokerList(s.in.After, site) {
		if row.W < finger {
			break
		}
		var place draw.Box
		place, row = row.CutLeft(finger, 0)
		shape := nodeview.Server
		if !cluster.Up(s.in.Current(), b.ID) {
			shape = nodeview.DarkServer
		}
		rack := place.Pad((place.W-size)/2, (place.H-size)/2)
		if shape == nodeview.DarkServer && !s.isDark(site) { // it would have the roof's colour
			s.drawCrossedRack(rack)
		} else {
			shape.Draw(s.Kit, rack)
		}
		name := s.in.Say("stage.broker", "n", cluster.Number(b.ID))
		s.press(draw.Hit{Box: place, Line: "select " + b.ID.String(), Say: name,
			Tip: s.in.Say("sites.open-replicas", "name", name)})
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
	if s.in.Cue.Parts.Names(partClusterIDs) {
		return []string{s.in.Say("sites.cluster-id", "id", site+1), fmt.Sprint("ID ", site+1)}
	}
	brokers := s.in.Say("sites.brokers", "n", len(cluster.BrokerList(s.in.After, site)))
	logs := s.logsIn(site)
	name := s.in.After.PartName(logs[len(logs)-1].Topic, s.part)
	logsHaveNames := s.relays != nil && s.room.names > 0 || s.room.copiers != nil && site > 0
	if logsHaveNames && s.partitions() == 1 {
		return []string{brokers}
	}
	if n := s.partitions(); n > 1 {
		return []string{s.in.Say("sites.one-of", "name", name, "n", n), name}
	}
	return []string{brokers + " · " + name, name}
}

// drawLog draws a log with the rows that belong to it.
func (s *scene) drawLog(words ui.Kit, l *lane) {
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
	case !l.made:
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
	} else if s.showsEpochs() && l.source == nil && l.family == 0 {
		row.DrawEpochs(under, s.ax.Left, logrow.EpochFlag{})
	}
}

// drawLogName tells a log from the others of its site: by its topic, or by its broker.
func (s *scene) drawLogName(k ui.Kit, l *lane, b draw.Box) {
	lines := []string{l.id}
	if l.replica {
		lines[0] = s.in.Say("stage.broker", "n", int(l.Node.Local()))
		if !l.up {
			lines = append(lines, s.in.Say("sites.replica-down"))
		} else if !l.follows {
			lines = append(lines, s.in.Say("sites.leader"))
		}
	}
	logview.Note(k, "name "+l.id, b, func() { writeLines(k, b, k.T.Words(theme.Body), lines...) })
}

// writeLines writes as many lines as a box holds in its middle, the first one in bold.
func writeLines(k ui.Kit, b draw.Box, words draw.Words, lines ...string) {
	const pitch = textLeast - 1
	lines = lines[:min(len(lines), int(b.H/pitch))]
	row := draw.B(b.X, b.Mid().Y-float32(len(lines))*pitch/2-1, b.W, pitch+2)
	for i, text := range lines {
		style := words
		if i == 0 {
			style = words.Bold()
		}
		k.At(draw.Labels, func() { k.TextIn(row, text, style) })
		row.Y += pitch
	}
}

// role is what a site does with writes to the partition, in words.
func (s *scene) role(l *lane) (string, theme.Pair) {
	switch {
	case s.isDark(l.at):
		return s.in.Say("sites.down"), s.T.Gone
	case !l.made && s.relays != nil: // MirrorMaker's copy has the topic's name
	case !l.made:
		return "", s.T.Plain
	case !l.up:
		return s.in.Say("mirror.no-leader"), s.T.Gone
	case l.isReadOnly() && s.relays != nil: // MirrorMaker 2 writes to another topic there
		return cluster.TopicName(s.in.After, l.Topic) + ": " + s.in.Say("mirror.copy"), s.T.State
	case l.isReadOnly():
		return s.in.Say("mirror.copy"), s.T.State
	}
	return s.in.Say("mirror.own"), theme.Pair{Fill: s.T.Card, Edge: s.T.Wood}
}

// leads says who leads the partition there, or for how long nobody has.
func (s *scene) leads(l *lane) string {
	if l.up {
		return s.in.Say("mirror.leads", "node", int(l.Node.Local()))
	}
	if !s.isLive() && s.in.Outage(l.Node) != "" {
		return s.in.Say("mirror.down-for", "time", s.in.Outage(l.Node))
	}
	return s.in.Say("mirror.no-leader")
}
