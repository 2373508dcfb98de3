package stepper

import (
	"fmt"
	"math"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/why"
	"highwater/internal/base/markup"
	"highwater/internal/base/subject"
	"highwater/internal/model/conversation"
	"highwater/viz/cluster"
	"highwater/viz/i18n"
	"highwater/viz/internal/stepview"
	"highwater/viz/internal/words/turns"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// wordedMax is how many presses up to the current one get their words. No diagram holds more.
const wordedMax = 40

// writer words a stepper for the input of its picture.
type writer struct {
	*Stepper
	in    *view.Input
	nodes map[api.NodeID]stepview.Node
}

// View is what stands around the picture of the turn, in that picture's language and colours.
func (s *Stepper) View(in *view.Input) *stepview.View {
	w, p := writer{Stepper: s, in: in, nodes: map[api.NodeID]stepview.Node{}}, s.current()
	words := s.wordsOf(p, in.Lang)
	v := &stepview.View{At: s.at, Sheet: s.sheet, Say: in.Say, Headline: words.Headline,
		Detail: strings.TrimSpace(words.Explanation + " " + words.Origin),
		Test:   markup.Plain(words.Formula), Legend: words.Legend}
	for i := range s.presses {
		v.Rows = append(v.Rows, w.row(i))
	}
	if p.Message != nil {
		v.Card = w.card(p, words.Title)
		v.Card.Badge = words.Badge
	}
	v.IsResult = p.Kind == conversation.Result
	v.Mapped, v.Partitions = s.mapped(), partitionsOf(p.After)
	w.addMarks(v, p)
	w.addLinks(v, words)
	w.addBar(v)
	return v
}

// Caption is what is said of the turn, with markup.
func (s *Stepper) Caption(lang i18n.Lang) string {
	words := s.wordsOf(s.current(), lang)
	return strings.TrimSpace(words.Headline + " " + words.Explanation + " " + words.Origin)
}

func (s *Stepper) wordsOf(p *press, lang i18n.Lang) *turns.Words {
	if p.told != nil {
		p.told.Lang = lang
	}
	if p.lang == lang {
		return &p.words
	}
	if p.lang = lang; p.told != nil {
		p.words = p.told.Words(p.Turn)
		return &p.words
	}
	key, says := "steps.start", "steps.start-says"
	if len(s.presses) == 1 {
		key, says = "steps.none", "steps.none-says"
	} else if s.Parent != nil {
		key, says = "steps.branch", "steps.branch-says"
	}
	p.words = turns.Words{Headline: s.texts.Say(lang, key),
		Explanation: s.texts.Say(lang, says), Label: s.texts.Say(lang, "steps.start-label")}
	r := s.Head.Run
	for _, stop := range r.StopsOf(r.SceneAt(r.StopAhead(s.Head.Beat)).Name) {
		if key != "steps.start" || r.Forked || r.Live() {
			break
		}
		line := r.Stops[stop].Line.In(string(lang))
		if r.Steps[stop] == p.Address.Step && line != "" {
			p.words.Headline, p.words.Explanation = line, s.texts.Say(lang, says)
			break
		}
		if claim := r.Stops[stop].Claim.In(string(lang)); claim != "" {
			p.words.Headline, p.words.Explanation = s.texts.Say(lang, "steps.claim"), claim
		}
	}
	return &p.words
}

func (w writer) row(i int) stepview.Row {
	p := w.presses[i]
	r := stepview.Row{From: w.node(p, p.From)}
	switch {
	case p.Message != nil:
		r.Shape, r.To, r.Lost = stepview.Request, w.node(p, p.To), p.Wire.Lost != why.None
		if p.Message.Response {
			r.Shape = stepview.Response
		}
	case p.From != 0:
		r.Shape = stepview.Note
	}
	if i > w.at || i < w.at-wordedMax {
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

func (w writer) node(p *press, id api.NodeID) stepview.Node {
	n, known := w.nodes[id]
	if known || id == 0 {
		return n
	}
	switch n.Name = p.After.Name(id); {
	case id.IsMaker():
		n.Name, n.Title = "mirrormaker", "MirrorMaker"
	case id.IsClient():
		n.Title = n.Name
	case id.IsBroker() && p.told != nil && p.told.NamesClusters():
		n.Site, n.Rank = fmt.Sprint("cluster:", id.Cluster()+1), id.Cluster()+1
		n.Name, n.Title = n.Site, w.in.Say("steps.cluster", "letter", cluster.Letter(id.Cluster()))
	case id.IsBroker():
		n.Title = w.in.Say("stage.broker", "n", cluster.Number(id))
		if system := turns.System(p.After, id); system != "" {
			n.Title = fmt.Sprint(system, " ", id.Local())
		}
		n.Rank, n.Site = int(id), fmt.Sprint("cluster:", id.Cluster()+1)
	default:
		n.Title, n.Rank = w.in.Say("cluster.controller"), math.MaxInt
		if id.Cluster() == 0 {
			n.Name = "controller"
		}
		if cluster.Clusters(p.After) > 1 {
			n.Title += " " + cluster.Letter(id.Cluster())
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
	case conversation.CleanOffset:
		return "mcco"
	}
	return ""
}

func (w writer) addLinks(v *stepview.View, words *turns.Words) {
	if cause := w.cause(); cause > 0 {
		v.Why = ui.Say{Line: whyLine, Name: w.in.Say("steps.why-step", "n", cause),
			Tip: markup.Plain(w.wordsOf(w.presses[cause], w.in.Lang).Headline)}
	}
	if w.asked > w.at {
		v.Return = ui.Say{Line: lineTo(w.asked), Name: w.in.Say("steps.return", "n", w.asked)}
	}
	for i, question := range words.WhatIf {
		v.WhatIf = append(v.WhatIf,
			ui.Say{Line: fmt.Sprint("steps if=", i+1), Name: markup.Plain(question)})
	}
	if p := w.current(); p.hasFold() {
		v.Unfold = ui.Say{Line: unfoldLine, Name: w.in.Say("steps.unfold", "n", len(p.Folded))}
	}
}

func (w writer) addBar(v *stepview.View) {
	say := w.in.Say
	v.Back = ui.Say{Line: backLine, Name: say("ui.nav-back"), Off: w.at == 0 && w.Parent == nil}
	v.Next = ui.Say{Line: nextLine, Name: say("steps.next"), On: true}
	v.Leave = ui.Say{Line: offLine, Name: say("steps.leave")}
	if w.isAtEnd() && w.FromText {
		v.Next.Line, v.Next.Name = toTextLine, say("page.to-book")
	} else if w.isAtEnd() {
		v.Next.Line, v.Next.Name = offLine, say("steps.done")
	}
	v.Position = say("steps.position", "n", w.at, "of", len(w.presses)-1)
	if w.steps.Read < w.steps.Last {
		v.Position += "+"
	}
}
