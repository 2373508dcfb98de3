package disk

import (
	"slices"
	"strings"

	"highwater/explain/subject"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/actor"
	"highwater/viz/parts/fit"
	"highwater/viz/parts/nodeview"
	"highwater/viz/ui"
)

// drawBroker draws the broker's box with all that is in it.
func (s *shot) drawBroker() {
	l := s.layout
	above, inside, _ := l.splitRows()
	box, _ := s.box.Shift(0, above.Total()).CutTop(inside.Total(), 0)
	if sent := s.sent(box); sent != nil {
		s.drawProducer(sent)
		box.H = sent.box.Y - producerGap - box.Y
	}
	broker := actor.Broker(s.in, s.current(), s.node)
	broker.Say, broker.Owners = s.brokerSentence(), nil
	broker.Target.Tip = broker.Target.Say
	if s.idle {
		broker.Target = nodeview.Target{}
	}
	if l.topics > 1 {
		broker.ID += ":" + s.dir()
	}
	broker.Draw(s.Kit, box, draw.Box{}, func(onBroker ui.Kit) {
		words := *s
		in := *s.in
		in.Theme = onBroker.T
		words.Kit, words.in = onBroker, &in
		words.head(broker.Target)
		if s.idle {
			return
		}
		if broker.Down() {
			s.diskGround()
		}
		inside.Draw(s, box.Pad(l.padding, 0))
		s.outcome(onBroker)
	})
}

// diskGround keeps the files of an offline broker on a light ground: they are still there.
func (s *shot) diskGround() {
	const margin, radius = 4, 8
	b := s.rowBox(recordsRow)
	if s.layout.inColumns() {
		b = s.logBox()
	}
	b.H = s.rowBox(outcomeRow).Y - b.Y
	s.At(draw.Back, func() { s.Rect(b.Pad(-margin, -1), draw.Fill(s.T.Panel).Round(radius)) })
}

func (s *shot) brokerName() string { return s.in.Say("stage.broker", "n", cluster.Number(s.node)) }

func (s *shot) brokerSentence() string {
	return sentence(slices.Concat([]word{{text: s.brokerName()}}, s.troubles(), s.settings()))
}

// sentence joins the texts of some words.
func sentence(list []word) string {
	var texts []string
	for _, w := range list {
		if w.text != "" {
			texts = append(texts, w.text)
		}
	}
	return strings.Join(texts, ", ")
}

// form is how a log is drawn.
type form uint8

const (
	asBytes form = iota
	asCells
	asAges
	asTiers
)

// form draws a compacted log, or several logs, in bytes only if a stop asks for that or the reader
// zooms in.
func (s *shot) form() form {
	c := s.now().Config
	switch {
	case s.inBytes:
		return asBytes
	case s.timeAxis && s.draws("time-axis") && s.deletesByAge():
		return asAges
	case c.Tiered() || len(s.now().Remote) > 0:
		return asTiers
	case s.in.View.Zoom > 1 || s.in.Cue.Parts.Wants("byte-scale"):
		return asBytes
	case c.Compact || !s.draws("byte-scale"),
		len(s.in.Cue.Scene.Cast.Topics) > 1 && !s.asks("byte-scale"):
		return asCells
	}
	return asBytes
}

func (s *shot) deletesByAge() bool {
	c := s.now().Config
	return !c.Compact && c.Delete && c.RetentionMs > 0
}

// logPart measures the log at a stop. Unless it has cells, it may be squeezed to some height.
func (s *shot) logPart(l *layout, squeezed float32) part {
	p := part{Name: recordsRow, Priority: fit.Essential, Draw: (*shot).drawLog}
	switch form := s.form(); {
	case s.showsRefusal():
		p.Size = s.refusalHeight(l.logWidth()) + refusalMargin
		p.Least = p.Size
	case form == asCells && l.grid != nil:
		p.Size, p.Least = l.grid.heights()
		return p
	case form == asAges:
		p.Size, p.Least = agesHeight, agesLeast
	case form == asTiers:
		p.Size, p.Least = tierHeight, tierLeast
	default:
		p.Size, p.Least = s.tapeHeights()
	}
	p.Least = min(p.Least, squeezed)
	return p
}

// drawLog draws the log in its form, and the panel beside it. A rejected config replaces the log.
func (s *shot) drawLog(row draw.Box) {
	l, b := s.layout, s.logBox()
	group := draw.Group{ID: s.dir(), Role: draw.RoleLog, Box: b, Names: subject.NameLog,
		Partition: s.dir()}
	s.Group(group, func() {
		switch form := s.form(); {
		case s.showsRefusal():
			s.nothing(b)
		case form == asCells && l.grid != nil:
			s.records(l.grid.placed(b))
		case form == asAges:
			s.ages(b, s.now().Config)
		case form == asTiers:
			s.localTier(b)
		default:
			s.tape(b)
		}
	})
	if l.panelBeside() {
		side, _ := row.CutRight(l.right-columnSpace, 0)
		l.panel.Draw(s, side)
	}
}
