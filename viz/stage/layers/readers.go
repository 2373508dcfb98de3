package layers

import (
	"slices"
	"strings"

	"highwater/text/sorting"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/logfiles"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
	"highwater/viz/parts/planner"
	"highwater/viz/stage"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// One replica has no other to be compared with. So its table stands in the consumers that have read
// it, each with what it holds.

const (
	readersMost, readCellsMost = 3, 8
	// readCellLeast is the width to which a card narrows its cells, in points.
	readCellLeast = 48
)

// hasReaders reports whether the picture has those cards in place of the usual ones.
func (m moment) hasReaders() bool {
	return m[0].isAlone && !slices.ContainsFunc(m[0].in.Stops(),
		func(in *view.Input) bool { return in.Cue.Parts.Names("clients") })
}

// readersCast has the consumers that show their records or own an outcome at some stop. They talk
// only to the broker, so that stands between them and remote storage.
func readersCast(stops []moment, hasTiers bool) planner.Cast {
	cast := planner.Cast{Record: draw.P(logview.RecordWidth, stage.TrayHeight),
		RecordLeast:    draw.P(readCellLeast, stage.TrayHeight),
		ProducersAbove: !stops[0][0].isOneOfMany}
	var cards []planner.Client
	for _, m := range stops {
		cast.Outcomes = append(cast.Outcomes, m[0].in.Outcomes...)
		cast.RecordLeast.X = max(cast.RecordLeast.X, m.readCellWidth())
		for _, s := range m {
			for i := 0; s.lanes != nil && i < len(s.lanes[0].files.Readings()); i++ {
				cards = withReader(cards, s.lanes[0].files, s.lanes[0].files.Readings()[i])
			}
		}
	}
	cast.Record.X = max(cast.Record.X, cast.RecordLeast.X)
	cards = cards[max(len(cards)-readersMost, 0):]
	if hasTiers {
		cast.Producers = cards
	} else {
		cast.Consumers = cards
	}
	return cast
}

// readCellWidth is the least in which the keys that the consumers hold can be read.
func (m moment) readCellWidth() float32 {
	const widest, spare = 120, 5.5 // of the margins of a cell
	width := float32(readCellLeast)
	for _, s := range m {
		for i := 0; s.lanes != nil && i < len(s.lanes[0].files.Readings()); i++ {
			files, r := s.lanes[0].files, s.lanes[0].files.Readings()[i]
			rows, _ := heldBy(files, r, r.To, readCellsMost)
			for _, row := range rows {
				cell := logview.Cell{Key: row.Key}
				width = max(width, cell.Width(s.in.Theme, theme.Body)-spare)
			}
		}
	}
	return min(width, widest)
}

// withReader makes a consumer's card ready for a read.
func withReader(cards []planner.Client, s *logfiles.Log, r *view.Reading) []planner.Client {
	name := s.In.After.Name(r.Client)
	_, owns := s.In.OutcomeOf([]string{name})
	owns = owns && s.In.Scene != nil
	if !owns && !showsTable(s, r) {
		return cards
	} else if !slices.ContainsFunc(cards, func(c planner.Client) bool { return c.Name == name }) {
		cards = append(cards, planner.Client{Name: name, Shape: nodeview.Client,
			Role:  s.In.Say("disk.consumer"),
			Lines: []planner.Line{{Words: s.In.Theme.Words(theme.Body)}}})
	}
	c := &cards[slices.IndexFunc(cards, func(c planner.Client) bool { return c.Name == name })]
	if owns {
		c.Owners = []string{name}
	} else {
		c.Lines[0].Texts = append(c.Lines[0].Texts, s.In.Say("disk.has-read", "n", r.Records))
	}
	c.Named = c.Named || owns || s.Asks(partTable)
	if showsTable(s, r) {
		rows, _ := heldBy(s, r, r.To, readCellsMost)
		c.Records = max(c.Records, float32(len(rows)))
	}
	return cards
}

// showsTable reports whether a consumer's records are drawn. Records without keys make no table.
func showsTable(s *logfiles.Log, r *view.Reading) bool {
	isWanted := s.Draws(partTable) && s.FollowsClient(s.In.After.Name(r.Client))
	return isWanted && (r.Keyed() || r.Records == 0 && s.Form() != logfiles.AsTiers)
}

// addReaders has a card for each, which is idle until it has read.
func (m moment) addReaders(model *stage.Model, p *plan) {
	in := m[0].in
	for _, place := range slices.Concat(p.Producers, p.Consumers) {
		name := place.Client.Name
		a := actor.Consumer(in, in.After, name)
		a.Owners = place.Client.Owners
		c := stage.Client{Actor: a.Model(), Name: name, Lines: make([]stage.Text, 1)}
		for _, s := range m {
			if s.lanes != nil {
				fillReader(&c, s.lanes[0].files, int((place.Records.W+1)/m.readCellWidth()))
			}
		}
		model.Clients = append(model.Clients, c)
	}
}

// fillReader gives a card at most some of its records, as they arrive.
func fillReader(c *stage.Client, s *logfiles.Log, most int) {
	say := func(key string, n any) {
		c.Lines[0] = stage.Text{Forms: []string{s.In.Say(key, "n", n)}, Tone: stage.Muted}
	}
	for _, r := range s.Readings() {
		if s.In.After.Name(r.Client) != c.Name {
			continue
		}
		own := cluster.Consumer(s.In.After, r.Client)
		if own != nil && own.Group == "" && !s.IsReading(r) && c.Outcome.Text == "" {
			say("disk.has-read", r.Records)
		}
		if !showsTable(s, r) {
			continue
		}
		earlier, _ := heldBy(s, r, r.From, min(most, readCellsMost))
		rows, omitted := heldBy(s, r, r.To, min(most, readCellsMost))
		if omitted > 0 {
			say("replicas.more", omitted)
		}
		for i := range rows {
			held := stage.Received{Cell: cellInReader(s, &rows[i]),
				Left: 1 - wayToCard(s, r, rows[i].Offset)}
			if i < len(earlier) {
				held.Replaces = new(cellInReader(s, &earlier[i]))
			}
			if !s.In.Reduced {
				held.From = s.Row().Selecting(s.Node, rows[i].Offset)
			}
			c.Tray.Cells = append(c.Tray.Cells, held)
		}
	}
	if response := remoteResponse(s, c.Name); response.Forms != nil {
		c.Tray.Instead = response
		c.Say = strings.Join([]string{c.Say, response.Forms[0]}, ", ")
	}
}

// heldBy returns the subject's records in a consumer's table, once it has read up to an offset. If
// there are more than some number, those that the stop names or that are deleted come first, and
// the others are counted.
func heldBy(s *logfiles.Log, r *view.Reading, upTo int64, most int) (rows []view.Record,
	omitted int) {
	rows = slices.DeleteFunc(r.Table(upTo), func(row view.Record) bool { return !s.Follows(&row) })
	gotAll := r.Records == r.To-r.From // a read may have passed over aborted records
	named := s.NamedRecords(r.From, upTo)
	if s.Form() == logfiles.AsTiers && gotAll && named != nil {
		rows = nil // a tiered topic is never compacted: each of its records counts
		for _, record := range named {
			rows = append(rows, *record)
		}
	}
	if len(rows) <= most {
		return rows, 0
	}
	rank := func(row view.Record) int {
		switch {
		case s.Stresses(&row):
			return 0
		case row.Kind == view.KindTombstone ||
			s.In.Diary.Of(s.Topic, s.Part).Missed(&row, s.In.Step.N):
			return 1
		}
		return 2
	}
	sorting.Stable(rows, func(a, b view.Record) int { return rank(a) - rank(b) })
	return rows[:most], len(rows) - most
}

// wayToCard is how far a record has come from the log to a consumer. They leave in order.
func wayToCard(s *logfiles.Log, r *view.Reading, offset int64) float32 {
	const flight = 0.45 // of the read's time
	if !s.IsReading(r) || offset < r.From {
		return 1
	}
	if s.Form() == logfiles.AsTiers { // one fetch brings the records of one segment
		bases := basesOf(s.After)
		turn, _ := slices.BinarySearch(bases, offset+1)
		return theme.Clamp(float32(s.Done*float32(len(bases))) - float32(turn-1))
	}
	leaves := (1 - flight) * float32(offset-r.From) / float32(max(r.To-r.From, 1))
	return theme.Clamp((s.Done - leaves) / flight)
}

// cellInReader is a record in a consumer. It has a red ring once its deletion can no longer be
// read.
func cellInReader(s *logfiles.Log, r *view.Record) logview.Cell {
	c := s.Cell(r)
	c.Marks = 0
	if s.In.Diary.Of(s.Topic, s.Part).Missed(r, s.In.Told()) {
		c.Marks = logview.Wrong
	}
	return c
}
