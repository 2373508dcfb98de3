package wire

import (
	"highwater/viz/draw"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/nodeview"
)

// part is a row of the screen.
type part = fit.Part[*diagram]

// The priorities of the rows that a low stage can do without. The lowest goes first.
const (
	keepFollowers = iota
	keepMemory
	keepOffsets
	keepOrder
	keepClients
	keepOutbox
	keepLimit
	keepReasons
)

// when is a size, or 0 for a part that is not needed.
func when(needed bool, size float32) float32 {
	if needed {
		return size
	}
	return 0
}

// table lists the rows of the producer, of the network, of each leader, and those under them.
func (l *layout) table(s *scene) fit.Table[*diagram] {
	const always = fit.Essential
	sends, leaders := !l.logsAlone, len(s.parts)
	actors := leaders + int(when(sends, 1))
	width := l.area.W - 2*nodeview.Padding
	senderOutcome := when(l.senderOutcome, s.in.OutcomeRoom(width, s.clientName()).Y)
	leaderOutcome := when(l.leaderOutcome, s.in.OutcomeRoom(width, s.leaderNames(s.parts...)...).Y)
	network := 68 + when(s.in.Name != "", 60) // nothing centres two runs, so they take more room
	memoryLeast := 31 + when(l.inFlight, 13)  // with a word under a forgotten number

	// A mark stands above its batch, both in flight and in the log.
	network += when(l.ordinals, logview.MarkerHeight)
	marks := when(l.ordinals, markRise+logview.MarkerHeight/2)

	slant := 22 + when(!l.narrow, 14) // a longer way needs more height
	errors := float32(l.errorRows) * errorRow
	return append(fit.Table[*diagram]{
		l.outboxRow(),
		{Name: "padding", Size: 8, Least: 2, Count: 2*actors + leaders - 1, Priority: always},
		{Name: "names", Size: when(l.narrow, 22), Least: 17, Count: actors, Priority: always},
		{Name: "records", Size: logview.RecordHeight, Least: logview.RecordHeightLeast,
			Count: actors, Priority: always},
		{Name: "sender-outcome", Size: senderOutcome, Least: 20, Priority: always},
		{Name: "in-flight", Size: when(l.inFlight, 46), Least: 40, Priority: keepLimit},
		{Name: "tags", Size: when(sends, 18), Priority: always},
		{Name: "requests", Size: when(sends, network), Least: 22, Priority: always},
		{Name: "gate", Size: when(sends, 24), Least: 6, Count: leaders, Priority: always},
		{Name: "chute", Size: marks + when(l.passes, slant), Least: marks + when(l.passes, 6),
			Count: leaders, Priority: always},
		{Name: "producer-state", Size: when(l.numbers, 54), Least: memoryLeast, Count: leaders,
			Priority: keepMemory},
		{Name: "log", Size: 2 * logview.LogPadding, Least: 6, Count: leaders, Priority: always},
		{Name: "offsets", Size: 20, Least: textLine, Count: leaders, Priority: keepOffsets},
		{Name: "reasons", Size: errors + when(l.reasons, 2*textLine+10),
			Least: errors + when(l.reasons, textLine+4), Count: leaders,
			Priority: keepReasons, Named: true},
		{Name: "leader-outcome", Size: leaderOutcome, Least: 20, Priority: always},
	}, l.footer.rows(s, l.area.W)...)
}

// place fits the rows into an area, of which it takes up to some width.
func (l *layout) place(s *scene, area draw.Box, width float32) {
	area.W = min(area.W, width)
	l.area, l.window = area, l.windowIn(area)
	l.rows = l.table(s).Fit(area.H, s.in.Demands())
	y := area.Y
	take := func(name string) draw.Box {
		b := draw.B(area.X, y, area.W, l.rows.Size(name))
		y += b.H
		return b
	}
	l.sender, l.leaders = senderBoxes{outbox: take("outbox")}, nil
	if !l.logsAlone {
		l.placeSender(take)
	}
	l.network = take("requests")
	outcomeFree := true
	for i, id := range s.parts {
		if i > 0 {
			take("padding")
		}
		owns := outcomeFree && s.in.OutcomeRoom(area.W, s.leaderNames(id)...).Y > 0
		outcomeFree = outcomeFree && !owns
		l.placeLeader(take, owns)
	}
	l.window.H = y - area.Y
}

func (l *layout) placeSender(take func(string) draw.Box) {
	b := &l.sender
	b.whole = take("padding")
	b.name = take("names")
	b.outcome = take("sender-outcome")
	b.limit = take("in-flight")
	b.tags = take("tags")
	b.cells = take("records")
	b.whole.H = take("padding").Bottom() - b.whole.Y
}

func (l *layout) placeLeader(take func(string) draw.Box, ownsOutcome bool) {
	var b leaderBoxes
	b.gate = take("padding")
	b.gate.H += take("gate").H
	b.chute = take("chute")
	b.memory = take("producer-state")
	b.log = take("log")
	b.cells = take("records").Shift(0, -b.log.H/2)
	b.log.H += b.cells.H
	b.log.X = l.window.X - min(l.gap+1, logview.LogPadding, l.window.X-l.area.X-narrowMargin)
	b.log.W = l.window.Right() + narrowMargin - b.log.X
	b.offsets = take("offsets")
	b.reasons = take("reasons")
	if ownsOutcome {
		b.outcome = take("leader-outcome")
	}
	b.name = take("names")
	b.whole = b.gate
	b.whole.H = take("padding").Bottom() - b.whole.Y
	l.leaders = append(l.leaders, b)
}
