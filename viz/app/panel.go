package app

import (
	"cmp"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/viz/i18n"
	"highwater/viz/internal/player"
	"highwater/viz/ui"
	"highwater/viz/view"
)

func itoa(n int) string { return strconv.Itoa(n) }

// panelOf is what stands around the stage, from the same parts as the status.
func (s *Session) panelOf() *view.Panel {
	r := s.run()
	if s.chrome == Canvas { // the page shows the rest
		return &view.Panel{Title: s.title(), Caption: s.caption(), Question: s.questionCard()}
	}
	p := &view.Panel{Part: s.part(r.Lesson.Part), Title: s.title(),
		Claim: r.Lesson.Claim.In(string(s.lang)), StopOf: s.stopOf("ui.stop-of"),
		StopShort: s.stopOf("ui.stop-of-short"), Caption: s.caption(),
		Clock: s.clock(), Question: s.questionCard(), Alerts: s.alerts()}
	for _, c := range s.variantChoices() {
		p.Variants = append(p.Variants, view.Button{Label: c.Label, Line: c.Line, On: c.On})
	}
	if r.Live() {
		p.Variants = nil // they are in the Presets and Challenges menus
	}
	if len(p.Variants) > 1 {
		p.Tools = append(p.Tools, view.Button{Icon: ui.Split, Label: s.say("ui.compare"),
			Tip: s.say("ui.compare"), Line: "compare", On: s.comparison.Beside() != nil})
	}
	for _, c := range s.toolControls() {
		p.Tools = append(p.Tools, button(c))
	}
	for _, c := range s.transport() {
		p.Transport = append(p.Transport, button(c))
	}
	for _, c := range s.speedControls() {
		p.Speeds = append(p.Speeds, button(c))
	}
	p.Navigation, p.Takeaway = buttons(s.navigation()), cmp.Or(s.takeaway(), s.task())
	p.Reading, p.Experiment = !s.experimenting(), button(s.experimentControl())
	p.Choices, p.Heading = s.drawnChoices(), s.heading()
	p.LongestCaption = s.run().LongestCaption(s.lang)
	if c := s.cureControl(); c != nil && s.chrome == Full {
		p.Cure = view.Button{Label: c.Label, Line: c.Line, On: !c.On} // filled until it is pressed
	}
	p.Why = s.whyCards()
	p.Try, p.TryTitle = choices(s.tryControls()), s.tryTitle()
	p.Quests, p.QuestTitle = buttons(s.questControls()), s.questTitle()
	if s.chrome == Full {
		p.ActionBar, p.Commands = buttons(s.actionBar()), s.commandButtons()
		if p.Goals = s.drawnGoals(p.Caption); s.taskStop() != nil {
			p.Takeaway = s.takeaway()
		}
	}
	if sel := s.selected(); sel != nil {
		p.FactsTitle = sel.Title
		for _, f := range sel.Facts {
			p.Facts = append(p.Facts, view.Fact{Name: f[0], Value: f[1]})
		}
	}
	if f := s.forkInfo(); f != nil {
		p.Fork = s.say("fork.text", "n", len(f.Lines), "line", f.Lines[len(f.Lines)-1])
		p.ForkBack = view.Button{Label: s.say("fork.back"), Line: f.Back}
	} else if p.Fork = s.left(); p.Fork != "" {
		p.ForkBack = view.Button{Label: s.say("ui.undo"), Line: "undo"}
	}
	if route := s.routeStatus(); route != nil && s.playhead.AtLastStop() {
		p.Next = view.Button{Label: route.Next.Label, Line: route.Next.Line}
	} else if next := s.neighbour(1); next != nil && s.playhead.AtLastStop() {
		p.Next = view.Button{Label: s.say("ui.next-lesson", "title", next.Title), Line: next.Line}
	}
	s.addIncident(p)
	return p
}

func buttons(list []Control) []view.Button {
	var out []view.Button
	for _, c := range list {
		out = append(out, button(c))
	}
	return out
}

// choices are buttons for the values of parameters, those of each by themselves.
func choices(list []Control) []view.Button {
	out := buttons(list)
	for i := 1; i < len(list); i++ {
		out[i].Apart = parameter(&list[i]) != parameter(&list[i-1])
	}
	return out
}

// parameter is what a control of tryControls sets.
func parameter(c *Control) string {
	name, _, _ := strings.Cut(c.ID, "=")
	return name
}

// icons of controls by their ids.
func icon(id string) ui.Icon {
	switch id {
	case "start":
		return ui.ToStart
	case "back":
		return ui.Back
	case "play":
		return ui.Play
	case "pause":
		return ui.Pause
	case "forward":
		return ui.Forward
	case "end":
		return ui.ToEnd
	case "lessons":
		return ui.Menu
	case "dark":
		return ui.Moon
	case "light":
		return ui.Sun
	case "help":
		return ui.Help
	case "share":
		return ui.Share
	case "submenu":
		return ui.Right
	case "undo":
		return ui.Undo
	}
	return ui.NoIcon
}

func button(c Control) view.Button {
	b := view.Button{Label: c.Label, Line: c.Line, Tip: c.Label, Icon: icon(c.ID), On: c.On,
		Off: c.Off}
	if c.Keys != "" {
		b.Tip += " · " + c.Keys
	}
	if c.Off && c.Reason != "" {
		b.Tip = c.Reason
	}
	if c.ID == "lang" {
		b.Tip, b.Label = c.Label, c.Short
	}
	if c.Short != "" {
		b.Label = c.Short
	}
	return b
}

// transport is the five buttons.
func (s *Session) transport() []Control {
	play := Control{ID: "play", Label: s.say("ui.play"), Line: "toggle"}
	if s.playhead.Moving() {
		play = Control{ID: "pause", Label: s.say("ui.pause"), Line: "toggle", On: true}
	}
	list := []Control{
		{ID: "start", Label: s.say("ui.start"), Line: "begin"},
		{ID: "back", Label: s.say("ui.back"), Line: "back"}, play,
		{ID: "forward", Label: s.say("ui.forward"), Line: "step"},
		{ID: "end", Label: s.say("ui.end"), Line: "end"}}
	for i := range list {
		list[i].Keys = keyOf(list[i].Line)
	}
	atEnd := s.playhead.Beat >= s.run().Plan.Total-1e-3 || s.playhead.Ticking()
	list[0].Off, list[1].Off = s.playhead.Beat <= 0, s.playhead.Beat <= 0
	list[3].Off, list[4].Off = atEnd && !s.run().Live(), atEnd
	return list
}

// marks of speeds as they are shown.
var speedNames = [...]string{"¼×", "½×", "1×", "2×", "4×", "8×"}

func (s *Session) speedControls() []Control {
	var out []Control
	for i, sp := range speeds {
		out = append(out, Control{ID: sp.name, Short: speedNames[i], Line: "speed " + sp.name,
			Label: s.say("ui.speed", "factor", speedNames[i]), On: s.playhead.Speed == sp.f,
			Keys: keyOf("speed " + sp.name)})
	}
	return out
}

// toolControls are the settings that a frame with full chrome draws.
func (s *Session) toolControls() []Control {
	lang := "ru"
	if s.lang == i18n.RU {
		lang = "en"
	}
	mode := Control{ID: "dark", Label: s.say("ui.theme-dark"), Line: "theme dark"}
	if s.display.dark() {
		mode = Control{ID: "light", Label: s.say("ui.theme-light"), Line: "theme light"}
	}
	list := []Control{
		{ID: "lessons", Label: s.say("ui.lessons"), Line: "panel lessons",
			On:   s.menu.panel == "lessons",
			Keys: keyOf("panel lessons")},
		{ID: "lang", Label: s.say("ui.lang"), Short: s.say("ui.lang-short"), Line: "lang " + lang},
		mode,
		{ID: "share", Label: s.say("ui.share"), Line: "panel link", On: s.menu.panel == "link"},
		{ID: "help", Label: s.say("ui.keys"), Line: "panel keys", On: s.menu.panel == "keys",
			Keys: "?"},
	}
	undo := Control{ID: "undo", Label: s.say("ui.undo"), Line: "undo", Keys: keyOf("undo"),
		Off: s.run().Before == nil}
	return append([]Control{undo}, list...)
}

func (s *Session) variantName(r *player.Run) string {
	if v, ok := r.Lesson.Variant(r.Variant); ok {
		return v.Title.In(string(s.lang))
	}
	return r.Variant
}

func (s *Session) variantChoices() []Choice {
	var out []Choice
	for _, v := range s.run().Lesson.Variants {
		if v.Unlisted && v.ID != s.run().Variant {
			continue
		}
		out = append(out, Choice{ID: v.ID, Label: v.Title.In(string(s.lang)), Line: "variant " +
			v.ID, Unlisted: v.Unlisted,
			On: v.ID == s.run().Variant &&
				len(notOf(s.run().Lesson, v, s.run().Settings)) == len(s.run().Settings)})
	}
	if len(out) == 1 && len(s.run().Lesson.Variants) > 1 {
		return nil // the others are unlisted
	}
	return out
}

// part is the heading of a group of lessons.
func (s *Session) part(key string) string {
	if key == "" || !s.texts.Has("part."+key) {
		return key
	}
	return s.say("part." + key)
}

// clock is the simulated time since the beginning, in words.
func (s *Session) clock() string {
	n, phase := s.run().Plan.At(s.playhead.Beat)
	now := api.Start
	if n > 0 {
		now = s.run().Timeline.Step(n).At
		if phase < 1 {
			before := api.Start
			if n > 1 {
				before = s.run().Timeline.Step(n - 1).At
			}
			passed := s.run().Plan.Beats[n-1].Passed(phase)
			now = before + api.Time(float64(now-before)*float64(passed))
		}
	}
	ms := now.Since().MS()
	if ms > 60_000 || s.playhead.Ticking() {
		ms = ms / 1000 * 1000
	} else if ms > 1000 {
		ms = ms / 10 * 10
	}
	return s.say("ui.clock", "ms", ms)
}

// dialog is the list that lies over the picture, if one is open.
func (s *Session) dialog() *view.Dialog {
	d := s.list()
	if d != nil {
		d.At = s.menu.item
	}
	return d
}

func (s *Session) list() *view.Dialog {
	closeIt := view.Button{Label: s.say("ui.close"), Line: "panel " + s.menu.panel}
	switch s.menu.panel {
	case "lessons":
		d := &view.Dialog{Title: s.say("ui.lessons"), Close: closeIt}
		for _, l := range s.lessonList() {
			d.Items = append(d.Items, view.Button{Label: l.Part + " · " + l.Title, Line: l.Line,
				On: l.Current})
		}
		return d
	case "link":
		return &view.Dialog{Title: s.say("ui.share"), Close: closeIt, Text: s.say("ui.share-how"),
			Data: s.Link()}
	case "keys":
		d := &view.Dialog{Title: s.say("ui.keys"), Close: closeIt}
		move := view.Button{Label: s.say("ui.motion-none"), Line: "motion none"}
		if s.display.reduced() {
			move = view.Button{Label: s.say("ui.motion-full"), Line: "motion full"}
		}
		d.Items = []view.Button{move}
		for _, k := range s.keyList() {
			d.Rows = append(d.Rows, view.Fact{Name: k[0], Value: k[1]})
		}
		return d
	}
	return nil
}
