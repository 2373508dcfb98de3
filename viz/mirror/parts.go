package mirror

import (
	"slices"

	"highwater/viz/internal/fit"
	"highwater/viz/internal/logview"
	"highwater/viz/internal/parts/nodeview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

type (
	table = fit.Table[*scene]
	part  = fit.Part[*scene]
)

// The parts that a lesson can name.
const (
	partRecords        = "records"
	partOutcome        = "outcome"
	partWatermarks     = "watermarks"
	partFollowers      = "followers"
	partPositions      = "positions"
	partEpochs         = "epochs"
	partProducerEpochs = "producer-epochs"
	partLosses         = "losses"
	partStates         = "mirror-states"
	partEpochRuler     = "epoch-ruler"
	partCosts          = "costs"
)

// The other rows.
const (
	rowNotice  = "weakened-rules"
	rowWriters = "producers"
	rowReaders = "consumers"
	rowOffsets = "offsets"
	rowName    = "names"
	rowGap     = "mirror"
	rowMargin  = "margins"
)

// The priorities of the parts, from the first that is dropped.
const (
	keepClients = iota
	keepOffsets
	keepEpochs
	keepFlags
	keepStates
	keepEpochRuler
	keepLosses
	keepPositions
	keepNotice
	keepOutcome
)

// The heights of the picture, in points.
const (
	labelRow       = 19 // one line of text
	partsApart     = 5
	markerWithWord = 44 // a log in which a COMMIT or an ABORT is spelled out
	scaleRows      = 54
	scaleLarge     = 80 // the ruler of epochs in a scene that is about it
)

// seatPart is a row inside a seat.
type seatPart struct {
	part
	// needed reports whether a seat has it at a stop; nil if each always does.
	needed func(stop *scene, seat int) bool
}

func (p *planner) anyStop(test func(*scene) bool) bool { return slices.ContainsFunc(p.stops, test) }

func (p *planner) has(seat int, row seatPart) bool {
	return row.needed == nil || p.anyStop(func(s *scene) bool { return row.needed(s, seat) })
}

// names reports whether a stop asks for one of some parts.
func (p *planner) names(parts ...string) bool {
	return p.anyStop(func(s *scene) bool {
		return slices.ContainsFunc(parts, s.in.Cue.Parts.Names)
	})
}

func onlyIf(present bool, row part) part {
	if !present {
		row.Size = 0
	}
	return row
}

// table lists every part of the picture.
func (p *planner) table() table {
	const gap, gapLeast = 44, 21
	between := part{Name: rowGap, Size: gap, Least: gapLeast, Priority: fit.Essential}
	if p.picture != mirroredLogs {
		between.Size, between.Least = partsApart, partsApart/2
	}
	between.Count = len(p.seats) - 1
	rows := table{
		{Name: rowNotice, Size: p.clients.Notice, Priority: keepNotice, Named: !p.isOneOfTwo()},
		{Name: rowWriters, Size: p.clients.Above, Priority: keepClients,
			Named: p.clients.AboveNamed},
		{Name: rowReaders, Size: p.clients.Below, Priority: keepClients,
			Named: p.clients.BelowNamed},
		onlyIf(between.Count > 0, between),
	}
	for _, row := range p.seatParts() {
		for i := range p.seats {
			if p.has(i, row) {
				row.Count++
			}
		}
		rows = append(rows, onlyIf(row.Count > 0, row.part))
	}
	return append(rows, p.partsUnderSeats()...)
}

func (p *planner) partsUnderSeats() table {
	const states, statesLeast, costRows, costRowsNarrow = 26, 20, 3, 5
	shows := func(name string) bool {
		return p.anyStop(func(s *scene) bool { return s.link != nil && s.in.Cue.Parts.Shows(name) })
	}
	if p.picture != mirroredLogs {
		costs := part{Name: partCosts, Size: costRows*labelRow + 2*partsApart, Priority: keepStates}
		if p.side == 0 {
			costs.Size = costRowsNarrow*labelRow + partsApart
		}
		return table{onlyIf(shows(partCosts), costs)}
	}
	ruler := part{Name: partEpochRuler, Size: scaleRows + partsApart, Least: scaleRows + partsApart,
		Priority: keepClients}
	if p.names(partEpochRuler) {
		ruler.Size, ruler.Priority, ruler.Named = scaleLarge+partsApart, keepEpochRuler, true
	}
	selected := p.in.Select.Kind == view.SelectMirror
	return table{
		onlyIf(shows(partStates) || selected, part{Name: partStates, Size: states + partsApart,
			Least: statesLeast + partsApart, Priority: keepStates,
			Named: selected || p.names(partStates)}),
		onlyIf(shows(partEpochRuler), ruler),
	}
}

// seatParts lists the rows of a seat, from the top.
func (p *planner) seatParts() []seatPart {
	const log, logLow, blocksLow, relay, relayLow = 58, 37, 26, 300, 110
	margin := seatPart{part: part{Name: rowMargin, Size: clusterEdge, Least: 2,
		Priority: fit.Essential}}
	name := seatPart{part: onlyIf(p.side == 0,
		part{Name: rowName, Size: nodeview.NameHeight, Least: labelRow + 1,
			Priority: fit.Essential})}
	records := seatPart{part: part{Name: partRecords, Size: log, Least: logLow,
		Priority: fit.Essential}}
	positions := seatPart{part: part{Name: partPositions, Size: labelRow + 3, Least: labelRow,
		Priority: keepPositions, Named: p.names(partPositions)}}
	switch p.picture {
	case relayedLogs:
		records.Size, records.Least = relay, relayLow
		return []seatPart{records}
	case comparedLogs:
		records.Least = blocksLow
		positions.needed = func(s *scene, _ int) bool { return s.in.Cue.Parts.Shows(partPositions) }
		return []seatPart{margin, name, records, positions, p.outcomePart(), margin}
	}
	if p.anyLane((*scene).namesMarker) {
		records.Least = markerWithWord
	}
	positions.needed = inLane(func(s *scene, l *lane) bool {
		return s.in.Cue.Parts.Shows(partPositions) && len(l.readers) > 0
	})
	troubled := p.anyLane(func(s *scene, l *lane) bool { return len(s.troubles(l)) > 0 })
	flags := seatPart{needed: inLane((*scene).hasFlags), part: part{Name: partWatermarks,
		Size: logview.MarkerHeight, Priority: keepFlags, Named: troubled}}
	offsets := seatPart{needed: func(_ *scene, seat int) bool { return seat == 0 },
		part: part{Name: rowOffsets, Size: labelRow, Least: theme.Body + 3, Priority: keepOffsets,
			Named: true}}
	return []seatPart{margin, name, offsets, flags, records, positions, p.underPart(),
		p.outcomePart(), margin}
}

// underPart is the row of a log's epochs, which its losses or a selected batch take over.
func (p *planner) underPart() seatPart {
	row := part{Name: partEpochs, Size: logview.BarHeight, Least: logview.MarkerHeight,
		Priority: keepEpochs, Named: p.names(partEpochs, partProducerEpochs)}
	if p.anyLane((*scene).hasLosses) || p.anyStop((*scene).selectsRecord) {
		row.Priority, row.Named = keepLosses, true
	}
	return seatPart{part: row, needed: inLane(func(s *scene, l *lane) bool {
		return s.showsEpochs() || s.selectsRecord() || s.hasLosses(l)
	})}
}

// outcomePart is the row of an outcome that has no room beside the log. A low one has no note.
func (p *planner) outcomePart() seatPart {
	const oneLine = theme.Title + 4
	height := func(seat int) float32 {
		return p.in.OutcomeRoom(min(p.body.W-2*clusterEdge, logLegible), p.seats[seat].owners...).Y
	}
	row := part{Name: partOutcome, Least: oneLine, Priority: keepOutcome, Named: true}
	for i := range p.seats {
		row.Size = max(row.Size, height(i))
	}
	return seatPart{part: onlyIf(p.aside == 0, row),
		needed: func(_ *scene, seat int) bool { return height(seat) > 0 }}
}

// inLane applies a test to the cluster in a seat, if the stop has it.
func inLane(test func(*scene, *lane) bool) func(*scene, int) bool {
	return func(s *scene, seat int) bool { return seat < len(s.lanes) && test(s, &s.lanes[seat]) }
}

func (p *planner) anyLane(test func(*scene, *lane) bool) bool {
	return p.anyStop(func(s *scene) bool {
		return slices.ContainsFunc(s.lanes, func(l lane) bool { return test(s, &l) })
	})
}

// hasFlags reports whether anything stands above a log. A source's watermarks are beside the point.
func (s *scene) hasFlags(l *lane) bool {
	return l.copy != nil && s.in.Cue.Parts.Shows(partWatermarks) || len(s.troubles(l)) > 0
}

// namesMarker reports whether a log has a control record of the subject.
func (s *scene) namesMarker(l *lane) bool {
	return slices.ContainsFunc(l.Has, func(r *view.Record) bool {
		return r.Kind > view.KindTombstone && s.in.Cue.About(s.topic, s.part, r)
	})
}

func (s *scene) hasLosses(l *lane) bool {
	text, _, _ := s.lossLabel(l)
	return text != ""
}

func (s *scene) showsEpochs() bool {
	return s.in.Cue.Parts.Shows(partEpochs) || s.in.Cue.Parts.Wants(partProducerEpochs)
}

func (s *scene) selectsRecord() bool {
	return s.in.Select.Kind == view.SelectRecord && s.in.Select.Topic == s.topic
}
