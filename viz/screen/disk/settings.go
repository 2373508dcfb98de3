package disk

import (
	"strings"

	"highwater/core/metadata"
	"highwater/viz/cluster"
	"highwater/viz/draw"
	"highwater/viz/parts/logview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// Settings draws the directory of a partition, and beside it the places where the setting that was
// changed last may stand, one above the other: the topmost that has a value counts.
type Settings struct{}

// Draw implements view.Screen.
func (Settings) Draw(k ui.Kit, in *view.Input, area draw.Box, f view.Form) {
	screen{panel: (*shot).sourcesPart, panelWidth: (*shot).ladderWidth}.draw(k, in, area)
}

func (s *shot) ladderWidth() float32 { return 380 }

// ladderPart is the panel of a title, some places, and notes that may be left out.
func ladderPart(name string, places, notes int, paint func(*shot, draw.Box)) part {
	const air = 4
	return part{Name: name, Priority: panelPriority, Named: true,
		Size:  float32(places+1)*(panelRow+air) + float32(notes)*panelRow,
		Least: float32(places) * panelRowLeast,
		Draw: func(s *shot, b draw.Box) {
			if s.draws(name) {
				logview.Part(s.Kit, name, b, func() { paint(s, b) })
			}
		}}
}

func (s *shot) sourcesPart() part {
	if !s.draws("sources") {
		return part{}
	}
	return ladderPart("sources", len(s.places()), len(s.keepers()), func(s *shot, b draw.Box) {
		s.ladder(b, s.in.Setting, s.places(), s.keepers())
	})
}

// place is where a setting may stand.
type place struct {
	name string
	// given is what stands there, as key=value where it has another name; "" if nothing does. never
	// says that nothing can.
	given, never string
	advice       string // stands in for a value that can only be given here
	counts       bool
	beaten       bool // by a place that counts before it
	changed      bool // by the step that is playing
}

// places are all of them, those first that count before others.
func (s *shot) places() []place {
	list := s.placesIn(s.in.After)
	if s.t >= 1 || !cluster.Made(s.in.Before) {
		return list
	}
	before := s.placesIn(s.in.Before)
	for i := range list {
		changed := list[i].given != before[i].given
		if s.t < 0.5 {
			list[i] = before[i]
		}
		list[i].changed = changed
	}
	return list
}

func (s *shot) placesIn(w *cluster.World) []place {
	key, fixed, restart := s.in.Setting, "", ""
	topic := cluster.Topic(w, s.topic)
	if !cluster.OfTopics(key) {
		topic = nil
		if !metadata.Dynamic(key) {
			fixed, restart = s.in.Say("settings.not-here"), s.in.Say("settings.fixed")
		}
	}
	name := cluster.TopicName(w, s.topic)
	list := []place{
		metadata.OfTopic:  {name: s.in.Say("settings.topic", "name", name)},
		metadata.OfBroker: {name: s.in.Say("stage.broker", "n", int(s.node)), never: fixed},
		metadata.OfAll:    {name: s.in.Say("settings.all"), never: fixed},
		metadata.OfFile:   {name: "server.properties", advice: restart},
		metadata.OfKafka:  {name: s.in.Say("settings.kafka")},
	}
	if topic == nil {
		list[metadata.OfTopic].never = s.in.Say("settings.no-topic")
	}
	for i, g := range cluster.Given(w, topic, s.node, key) {
		if p := &list[g.Source]; p.given == "" {
			p.given = s.value(g.Key, g.Value)
			p.counts, p.beaten = i == 0 && !s.asked(), i > 0 && !s.asked()
			if g.Key != key {
				p.given = g.Key + "=" + p.given
			}
		}
	}
	return list
}

// keepers say what keeps the values of the places that begin with one.
func (s *shot) keepers() map[int]string {
	if !s.draws("source-notes") {
		return nil
	}
	return map[int]string{
		int(metadata.OfTopic): "__cluster_metadata · " + s.in.Say("settings.running"),
		int(metadata.OfFile):  s.in.Say("settings.disk"),
		int(metadata.OfKafka): s.in.Say("settings.code"),
	}
}

// ladder writes places under each other, with a title above them and, where there is room, what is
// said over some of them.
func (s *shot) ladder(b draw.Box, title string, list []place, over map[int]string) {
	t := s.in.Theme
	leastRung, line := max(16, s.T.Least+6), s.px+12
	if b.H < float32(len(list))*leastRung {
		return
	}
	lines := float32(len(over) + 1)
	if b.H < (float32(len(list))+lines)*(line-4) {
		lines, over = 1, nil
	}
	if over != nil {
		line = min(line, b.H/(float32(len(list))+lines)-1)
	}
	rest := b
	if b.H-lines*line < float32(len(list))*leastRung {
		lines = 0 // The title gives way to the rows.
	} else {
		var head draw.Box
		head, rest = b.CutTop(line, 0)
		s.write(head, title, fitting(title, b.W, t.Data(theme.Lead).Bold()))
	}
	pitch := min((b.H-lines*line)/float32(len(list)), panelRow+8)
	for i := range list {
		var row draw.Box
		if text := over[i]; text != "" {
			row, rest = rest.CutTop(line, 0)
			_, short, _ := strings.Cut(text, " · ")
			logview.Whole(s.Kit, row, t.Words(theme.Body).In(t.Mute), text, short)
		}
		row, rest = rest.CutTop(pitch, 0)
		row.H -= min(5, pitch/6)
		s.place(row, &list[i])
	}
}

// place is one rung: where a value stands, and the value. That which counts is lit, those below it
// are struck out; while a question waits, the picture does not say.
func (s *shot) place(row draw.Box, p *place) {
	t := s.in.Theme
	words, data := t.Words(s.px).In(t.Mute), t.Data(s.px).In(t.Mute)
	style := draw.Fill(t.Card).Edged(t.Line, 1).Round(6)
	text := p.given
	switch {
	case p.counts:
		words, data = t.Words(s.px).Bold(), t.Data(s.px).Bold()
		style = t.Flight.Style(1.6, 6)
	case p.never != "":
		text, data, style = p.never, words, style.Dashed(4, 5)
	case text == "" && p.advice != "":
		words = words.In(t.Wait.Edge)
		text, data, style = p.advice, words.Bold(), t.Wait.Style(1.6, 6)
	case text == "":
		text, style = "–", style.Dashed(4, 5)
	}
	s.At(draw.Boxes, func() { s.Rect(row, style) })
	if p.changed && !s.in.Reduced {
		logview.Flash(s.Kit, row, s.t)
	}
	said := p.name + ": " + text
	s.Hit(draw.Hit{Box: row, Tip: said, Say: said})
	in := row.Pad(10, 0)
	name := fitting(p.name, in.W*0.42, words)
	left := name.Width(p.name) + 12
	right := draw.B(in.X+left, in.Y, in.W-left, in.H)
	if _, bare, named := strings.Cut(text, "="); named &&
		fitting(text, right.W, data).Width(text) > right.W {
		text = shortSetting(text, bare)
	}
	data = fitting(text, right.W, data).At(draw.End)
	s.write(in, p.name, name)
	logview.Whole(s.Kit, right, data, text)
	if p.beaten {
		width := data.Width(text)
		y := row.Mid().Y
		s.At(draw.Labels, func() {
			s.Line(draw.Edge(t.Mute, 1).MayCross(), draw.P(right.Right()-width, y),
				draw.P(right.Right(), y))
		})
	}
}

// shortSetting shortens key=value to the value, and keeps the unit that only the key names.
func shortSetting(setting, value string) string {
	if strings.HasSuffix(strings.TrimSuffix(setting, "="+value), ".ms") {
		return value
	}
	return "…" + setting[max(strings.LastIndex(strings.TrimSuffix(setting, value), "."), 0):]
}
