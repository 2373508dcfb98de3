package app

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/book/course"
	"highwater/core/api"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/ui"
	"highwater/viz/view"
)

func itoa(n int) string { return strconv.Itoa(n) }

// panelOf is what stands around the stage, from the same parts as the status.
func (s *snapshot) panelOf() *view.Panel {
	p := &view.Panel{Title: s.title(), Caption: s.caption(), Question: s.questionCard()}
	if s.chrome != Plate {
		p.TaskActions, p.Slider = s.taskActions(), s.comparisonSlider()
		p.InTask = s.inTask() || len(p.TaskActions) > 0
	}
	if s.chrome == Canvas { // the page shows the rest
		return p
	}
	p.Column, p.Heading, p.Why = s.column, s.heading(), s.reasons().Cards(s.whyAnswers())
	p.LongestCaption = *cmp.Or(s.figure.Caption, new(s.run().LongestCaption(s.lang)))
	s.addIncident(p)
	if s.chrome == Full {
		s.addTools(p)
		s.addWords(p)
		s.addLinks(p)
		if !s.run().Live() {
			s.addStory(p)
		}
		s.addSandbox(p)
		p.Slide = s.slideLine(p)
	}
	return p
}

// slideLine is all that a presentation says at this moment, or "" if it needs the column.
func (s *snapshot) slideLine(p *view.Panel) string {
	r := s.run()
	stop := r.StopAhead(s.playhead.Beat)
	if !s.display.presenting || !p.Reading || stop < 0 || stop >= len(r.Stops) || r.Forked ||
		!player.InStory(&r.Stops[stop]) || p.Question != nil || s.menu.panel != "" {
		return ""
	}
	return r.StopTitle(stop, s.lang)
}

// addTools adds the header and the transport.
func (s *snapshot) addTools(p *view.Panel) {
	r := s.run()
	if len(s.variantChoices()) > 1 && !r.Live() { // a sandbox has them in its menus
		p.Tools = append(p.Tools, view.Button{Icon: ui.Split, Label: s.say("ui.compare"),
			Tip: s.say("ui.compare"), Line: "compare", On: s.comparison.Beside() != nil})
	}
	p.Part, p.Tools = s.part(r.Lesson.Part), append(p.Tools, buttons(s.toolControls())...)
	p.Reading, p.Experiment = !s.experimenting(), button(s.experimentControl())
	p.Transport, p.ActionBar = buttons(s.transport()), buttons(s.actionBar())
	if r.IsMachine() { // its Time menu has the rest
		p.Transport = slices.DeleteFunc(p.Transport,
			func(b view.Button) bool { return b.Line != "toggle" })
	} else if !r.Live() {
		p.Navigation = buttons(s.navigation())
	}
	if c := s.pictureControl(); c != nil {
		p.Picture = button(*c)
	}
}

// addWords adds what the column says besides the caption.
func (s *snapshot) addWords(p *view.Panel) {
	p.Clock, p.Verdict = s.clock(), s.verdict()
	p.Goals, p.Commands = s.drawnGoals(), s.commandButtons()
	for _, goal := range p.Goals { // nothing is said twice
		p.Caption = strings.TrimSpace(strings.TrimSuffix(p.Caption, goal.Text))
	}
	for _, c := range s.checks() {
		p.Alerts = append(p.Alerts, view.Alert{Text: c.Text})
	}
	if sel := s.selected(); sel != nil {
		p.FactsTitle = sel.Title
		for _, f := range sel.Facts {
			p.Facts = append(p.Facts, view.Fact{Name: f[0], Value: f[1]})
		}
	}
}

// addStory adds what only a run with a written end has, as reportStory does.
func (s *snapshot) addStory(p *view.Panel) {
	p.StopOf, p.Takeaway, p.Choices = s.stopOf(), s.takeaway(), s.drawnChoices()
	if s.taskStop() == nil {
		p.Takeaway = cmp.Or(p.Takeaway, s.task())
	}
	if s.shownTopic() != nil { // its own button leads back
		return
	}
	if f := s.forkInfo(); f != nil {
		p.Fork = s.say("fork.text", "n", len(f.Lines))
		p.ForkBack = view.Button{Label: s.say("fork.back"), Line: f.Back}
	} else if p.Fork = s.left(); p.Fork != "" {
		p.ForkBack = view.Button{Label: s.say("ui.undo"), Line: "undo"}
	}
}

// addLinks adds the column's searches and its ways on.
func (s *snapshot) addLinks(p *view.Panel) {
	p.Quests, p.QuestTitle = buttons(s.questControls()), s.questTitle()
	if c := s.cureControl(); c != nil {
		p.Cure = view.Button{Label: c.Label, Line: c.Line, On: !c.On} // filled until it is pressed
	}
	if s.valueForm() != nil && p.Cure.Line == "" { // a stop offers one of the two
		p.Links = append(p.Links,
			view.Button{Label: s.say("ui.own-value") + "…", Line: "panel form"})
	}
	for _, c := range []*Control{s.topicControl(), s.adviceControl()} {
		if c != nil {
			p.Links = append(p.Links, view.Button{Label: c.Label, Line: c.Line})
		}
	}
}

func buttons(list []Control) []view.Button {
	var out []view.Button
	for _, c := range list {
		out = append(out, button(c))
	}
	return out
}

// icons of controls by their ids.
var icons = map[string]ui.Icon{"start": ui.ToStart, "back": ui.Back, "play": ui.Play,
	"pause": ui.Pause, "forward": ui.Forward, "end": ui.ToEnd, "lessons": ui.Menu, "dark": ui.Moon,
	"light": ui.Sun, "help": ui.Help, "share": ui.Share, "undo": ui.Undo}

func button(c Control) view.Button {
	b := view.Button{Label: cmp.Or(c.Short, c.Label), Line: c.Line, Tip: c.Label,
		Icon: icons[c.ID], On: c.On, Off: c.Off}
	if c.Keys != "" {
		b.Tip += " · " + c.Keys
	}
	if c.Off && c.Reason != "" {
		b.Tip = c.Reason
	}
	return b
}

// transport is the five buttons.
func (s *snapshot) transport() []Control {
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

func (s *snapshot) speedControls() []Control {
	var out []Control
	for _, sp := range speeds {
		out = append(out, Control{ID: sp.name, Short: sp.mark, Line: "speed " + sp.name,
			Label: s.say("ui.speed", "factor", sp.mark), On: s.playhead.Speed == sp.f,
			Keys: keyOf("speed " + sp.name)})
	}
	return out
}

// toolControls are the settings that a frame with full chrome draws.
func (s *snapshot) toolControls() []Control {
	lang := "ru"
	if s.lang == i18n.RU {
		lang = "en"
	}
	mode := Control{ID: "dark", Label: s.say("ui.theme-dark"), Line: "theme dark"}
	if s.display.dark() {
		mode = Control{ID: "light", Label: s.say("ui.theme-light"), Line: "theme light"}
	}
	return []Control{
		{ID: "undo", Label: s.say("ui.undo"), Line: "undo", Keys: keyOf("undo"),
			Off: s.run().Before == nil},
		{ID: "lessons", Label: s.say("ui.lessons"), Line: "panel lessons",
			On:   s.menu.panel == "lessons",
			Keys: keyOf("panel lessons")},
		{ID: "lang", Label: s.say("ui.lang"), Short: s.say("ui.lang-short"), Line: "lang " + lang},
		mode,
		{ID: "share", Label: s.say("ui.share"), Line: "panel link", On: s.menu.panel == "link"},
		{ID: "help", Label: s.say("ui.keys"), Line: "panel keys", On: s.menu.panel == "keys",
			Keys: "?"},
	}
}

func (s *snapshot) variantName(r *player.Run) string {
	if v, ok := r.Lesson.Variant(r.Variant); ok {
		return v.Title.In(string(s.lang))
	}
	return r.Variant
}

func (s *snapshot) variantChoices() []Choice {
	var out []Choice
	for _, v := range s.run().Lesson.Variants {
		if v.Unlisted && v.ID != s.run().Variant {
			continue
		}
		out = append(out, Choice{ID: v.ID, Label: v.Title.In(string(s.lang)),
			Line: "variant " + v.ID,
			On: v.ID == s.run().Variant &&
				len(notOf(s.run().Lesson, v, s.run().Settings)) == len(s.run().Settings)})
	}
	if len(out) == 1 && len(s.run().Lesson.Variants) > 1 {
		return nil // the others are unlisted
	}
	return out
}

// part is the heading of a group of lessons.
func (s *snapshot) part(key string) string {
	if chapter := course.Builtin().Find(key); chapter != nil {
		return s.say(chapter.TitleKey())
	}
	if key == "" || !s.texts.Has("part."+key) {
		return key
	}
	return s.say("part." + key)
}

// clock is the simulated time since the beginning, in words.
func (s *snapshot) clock() string {
	n, phase := s.run().Plan.At(s.playhead.Beat)
	now := s.run().TimeAfter(n)
	if phase < 1 {
		before, passed := s.run().TimeAfter(n-1), s.run().Plan.Beats[n-1].Passed(phase)
		now = before + api.Time(float64(now-before)*float64(passed))
	}
	ms := now.Since().MS()
	if ms > 60_000 || s.playhead.Ticking() {
		ms = ms / 1000 * 1000
	} else if ms > 1000 {
		ms = ms / 10 * 10
	}
	return s.say("ui.clock", "ms", ms)
}

// dialog is the list that takes the picture's place, if one is open.
func (s *snapshot) dialog() *view.Dialog {
	d := &view.Dialog{At: s.menu.item,
		Close: view.Button{Label: s.say("ui.close"), Line: "panel " + s.menu.panel}}
	switch s.menu.panel {
	case "lessons":
		d.Title = s.say("ui.lessons")
		for _, l := range s.lessonList() {
			d.Items = append(d.Items, view.Button{Label: l.Part + " · " + l.Title, Line: l.Line,
				On: l.Current})
		}
	case "link":
		d.Title, d.Text, d.Data = s.say("ui.share"), s.say("ui.share-how"), s.link().String()
	case "keys":
		d.Title = s.say("ui.keys")
		for _, k := range s.keyList() {
			d.Rows = append(d.Rows, view.Fact{Name: k[0], Value: k[1]})
		}
	default:
		return nil
	}
	return d
}
