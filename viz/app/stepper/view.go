package stepper

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/explain/conversation"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/text/markup"
	"highwater/viz/parts/stepview"
	"highwater/viz/ui"
	"highwater/viz/view"
	"highwater/viz/words/turns"
)

// wordedMax is how many told turns up to the current one get their words. No diagram holds more.
const wordedMax = 100

// writer builds a stepper's view in the language and the colours of a picture's input.
type writer struct {
	*Stepper
	in    *view.Input
	nodes map[api.NodeID]stepview.Node
}

// View is what stands around the picture of the turn, in that picture's language and colours.
func (s *Stepper) View(in *view.Input) *stepview.View {
	w, p := writer{Stepper: s, in: in, nodes: map[api.NodeID]stepview.Node{}}, s.current()
	words, said := s.wordsOf(p, in.Lang), w.said(p)
	v := &stepview.View{At: s.at, Sheet: s.sheet, Say: in.Say, Headline: said.Headline,
		Detail: said.Detail, Heading: said.Heading, Test: said.Test, Card: said.Card}
	for i := range s.toldTurns {
		v.Rows = append(v.Rows, w.row(i))
	}
	v.Mapped, v.Ahead = s.mapped(), s.Ahead()
	w.addMarks(v, p)
	w.addGauges(v, p)
	w.addTraffic(v, p)
	w.addLinks(v, words)
	w.addRecords(v)
	w.addBar(v)
	return v
}

// said returns all the text shown for a told turn: its sentences, its test and its message's card.
func (w writer) said(p *toldTurn) stepview.Said {
	words := w.wordsOf(p, w.in.Lang)
	said := stepview.Said{Sentences: w.sentencesOf(p, w.in.Lang), Test: words.Formula}
	if p.Message != nil {
		said.Card = w.card(p, words.Title)
		said.Card.Badge = words.Badge
	}
	if !words.IsAuthors {
		said.Detail = strings.TrimSpace(said.Detail + " " + w.leftOut(p))
	}
	return said
}

func (s *Stepper) sentencesOf(p *toldTurn, lang i18n.Lang) stepview.Sentences {
	words := s.wordsOf(p, lang)
	heading := words.Reached
	if s.Parent != nil && p != s.toldTurns[0] { // a link can open any step of a branch
		heading = s.WhatIfQuestion(lang)
	} else if p != s.toldTurns[0] {
		heading = cmp.Or(s.question, heading)
	}
	return stepview.Sentences{Heading: heading, Headline: words.Headline,
		Detail: strings.TrimSpace(words.Explanation + " " + words.Origin)}
}

// Caption is what is said of the turn, with markup.
func (s *Stepper) Caption(lang i18n.Lang) string {
	words := s.wordsOf(s.current(), lang)
	return strings.TrimSpace(words.Headline + " " + words.Explanation + " " + words.Origin)
}

func (s *Stepper) wordsOf(p *toldTurn, lang i18n.Lang) *turns.Words {
	if s.told != nil {
		s.told.Lang = lang
	}
	if p.lang == lang {
		return &p.words
	}
	p.lang = lang
	if p == s.toldTurns[0] {
		p.words = turns.Words{Label: s.texts.Say(lang, "steps.start-label")}
		p.words.Headline, p.words.Explanation = s.opening(lang)
	} else {
		p.words = s.told.Words(p.Turn)
	}
	s.addAccount(p, lang)
	return &p.words
}

// opening is what is said before the first turn.
func (s *Stepper) opening(lang i18n.Lang) (headline, explanation string) {
	say := func(key string) (string, string) {
		return s.texts.Say(lang, key), s.texts.Say(lang, key+"-says")
	}
	switch err := s.Check(lang); {
	case s.IsReading():
		return s.texts.Say(lang, "steps.reading", "n", s.reading.percent), ""
	case s.isTable:
		table := s.steps.Fates.View(lang)
		return table.Title + ".", table.Moment
	case err != nil:
		return markup.Escape(err.Error()), ""
	case len(s.toldTurns) == 1 && s.Head.Run.Lesson.History != nil:
		return s.texts.Say(lang, "steps.none"), s.texts.Say(lang, "history.empty")
	case len(s.toldTurns) == 1:
		return say("steps.none")
	case s.Parent != nil:
		return s.WhatIfQuestion(lang), s.whatIfOpening(lang)
	case s.question != "" && s.IsWritten():
		return s.question, s.steps.Written.Opening.In(string(lang))
	case s.question != "":
		return s.question, s.texts.Say(lang, "steps.start-says")
	case s.told.Opening() == "" && s.told.Heading() != "":
		return s.told.Heading(), s.texts.Say(lang, "steps.follow-says")
	}
	headline, explanation = say("steps.start")
	question, r := s.told.Opening(), s.Head.Run
	for _, stop := range r.StopsOf(r.SceneAt(r.StopAhead(s.Head.Beat)).Name) {
		if line := r.Stops[stop].Line.In(string(lang)); !r.Forked && !r.Live() && line != "" &&
			r.Steps[stop] == s.toldTurns[0].Address.Step {
			if question == "" { // the author's line is better than the general question
				return line, explanation
			}
			return question, line
		}
	}
	return cmp.Or(question, headline), explanation
}

func (w writer) row(i int) stepview.Row {
	p := w.toldTurns[i]
	r := stepview.Row{From: w.node(p, p.From)}
	switch {
	case p.Message != nil:
		r.Shape, r.To, r.Lost = stepview.Request, w.node(p, p.To), p.Name == conversation.Lost
		r.Departs = p.Leg == conversation.Departure
		if p.Left != (conversation.Address{}) {
			r.Flight = i - w.indexOf(p.Left)
		}
		r.Message = p.Wire.ID
		if p.Message.Response {
			r.Shape, r.Rejects = stepview.Response, p.errorCode() != ""
		}
		if r.Flight > 0 {
			r.Colour = w.tintOf(p).Edge
		}
	case p.IsExpulsion():
		r.Shape, r.From = stepview.Note, w.node(p, p.Coordinator())
	case p.From != 0:
		r.Shape = stepview.Note
	}
	if i > w.at && !w.ShowsList() || i > w.at+wordedMax || i < w.at-wordedMax {
		return r
	}
	words := w.wordsOf(p, w.in.Lang)
	r.ID, r.Label = strconv.Itoa(i), markup.Plain(words.Label)
	r.Press = ui.Say{Line: lineTo(i), Name: markup.Plain(words.Headline)}
	if p.Kind == conversation.Fold && p.hasFold() {
		r.Label, r.Press.Line = "+ "+r.Label, unfoldLine+" to="+r.ID
	}
	return r
}

func (w writer) node(p *toldTurn, id api.NodeID) stepview.Node {
	n, known := w.nodes[id]
	if known || id == 0 {
		return n
	}
	n.Name, n.Title = p.After.Name(id), w.told.Title(p.After, id, w.in.Lang)
	switch {
	case id.IsBroker():
		n.Site, n.Rank = fmt.Sprint("cluster:", id.Cluster()+1), int(id)
		if w.told.NamesClusters() {
			n.Name, n.Rank = n.Site, id.Cluster()+1
		} else if slices.ContainsFunc(w.toldTurns,
			func(o *toldTurn) bool { return o.Coordinator() == id }) {
			n.Role = w.in.Say("turn.coordinator")
		}
	case id.IsController():
		n.Rank = math.MaxInt
		if id.Cluster() == 0 {
			n.Name = "controller"
		}
	}
	w.nodes[id] = n
	return n
}

// nameOf is the name that pictures have for an object. A log's end is shown by its last record.
func nameOf(o conversation.Object) string {
	switch o.Part {
	case conversation.RecordAt:
		return subject.OffsetName(o.Offset)
	case conversation.LogEnd:
		return subject.OffsetName(o.Offset - 1)
	case conversation.Segment:
		return fmt.Sprint(subject.NameSegment, ":", o.Offset)
	case conversation.HighWatermark:
		return subject.NameHW
	case conversation.GroupCommit:
		return subject.NameBookmark
	case conversation.CleanOffset:
		return "mcco"
	}
	return ""
}

func (w writer) addLinks(v *stepview.View, words *turns.Words) {
	p := w.current()
	for i, at := range p.Causes {
		cause, key, command := w.indexOf(at), "steps.why-step", whyLine
		if i > 0 {
			key, command = "steps.why-also", fmt.Sprint(whyLine, " cause=", i+1)
		}
		v.Why = append(v.Why, ui.Say{Line: command, Name: w.in.Say(key, "n", cause),
			Tip: markup.Plain(w.wordsOf(w.toldTurns[cause], w.in.Lang).Headline)})
	}
	if asked := w.wayBack(); asked > 0 {
		v.Return = ui.Say{Line: lineTo(asked), Name: w.in.Say("steps.return", "n", asked)}
	} else if w.tellsGame() && w.isAtEnd() && w.at > 0 {
		v.Why, v.Return = nil, ui.Say{Line: lineTo(0), Name: w.in.Say("steps.walk")}
	}
	v.WhatIf = w.offers(w.in.Lang)
	if p.hasFold() {
		v.Unfold = ui.Say{Line: unfoldLine, Name: w.in.Say("steps.unfold", "what", words.Folded)}
	}
	if w.openFold() != nil {
		v.Fold = ui.Say{Line: foldLine, Name: w.in.Say("steps.fold")}
	}
}

func (w writer) addBar(v *stepview.View) {
	say := w.in.Say
	v.Back = ui.Say{Line: backLine, Name: say("ui.nav-back"), Off: w.at == 0 && w.Parent == nil}
	v.Next = ui.Say{Line: nextLine, Name: say("steps.next"), On: true}
	v.Leave = ui.Say{Line: w.leaveLine(), Name: say("steps.leave")}
	if w.isAtEnd() && w.FromText {
		v.Next.Line, v.Next.Name = toTextLine, say("page.to-book")
	} else if w.isAtEnd() {
		v.Next.Line, v.Next.Name = offLine, say("steps.done")
	}
	if w.Root().FromSandbox && !w.Root().FromTable {
		v.Leave.Name = say("sandbox.leave-steps")
	} else if w.Head.Run.Lesson.History != nil || w.Root().FromTable {
		// Only its table lies behind its steps.
		v.Leave = (ui.Say{Line: stepview.Records.Line(), Name: say("fate.open")})
		if w.isAtEnd() {
			v.Next = ui.Say{Line: nextLine, Name: say("steps.next"), Off: true}
		}
	}
	v.Position = say("steps.position", "n", w.at, "of", len(w.toldTurns)-1)
	if w.isTable {
		v.Next = ui.Say{Line: nextLine, Name: say("page.steps"), On: true}
		v.Position = ""
		if !w.Root().FromSandbox {
			v.Leave = ui.Say{Line: offLine, Name: say("steps.leave")}
		}
	}
	if w.IsReading() {
		v.Position = fmt.Sprint(w.reading.percent, "%")
		v.Next = ui.Say{Line: nextLine, Name: say("steps.next"), Off: true}
	}
}
