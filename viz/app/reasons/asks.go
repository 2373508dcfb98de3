package reasons

import (
	"slices"
	"strconv"

	"highwater/book/lesson"
	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/text/markup"
	"highwater/viz/app/player"
	"highwater/viz/view"
	"highwater/viz/words/events"
)

// asksMax bounds the questions under a sentence: more of them would be a list to read.
const asksMax = 3

// asks collects the questions "why?" of a moment, each reason and each question once.
type asks struct {
	*Moment
	seen map[why.Why]bool
	out  []Answer
}

// OfSelection asks about the latest that has happened to a record, a segment, a message or a
// mirror, up to the step on display.
func (m *Moment) OfSelection(sel view.Selection, shown int) []Answer {
	a := asks{Moment: m, seen: map[why.Why]bool{}}
	a.ofSelection(sel, shown)
	return a.out
}

// AtRest asks what the sentence of a stop makes one ask, or else about what has just happened. The
// stop is -1 between two, and told is the last step that is complete.
func (m *Moment) AtRest(stop, told int) []Answer {
	a, n := asks{Moment: m, seen: map[why.Why]bool{}}, m.Run.LatestEventful(told)
	if stop >= 0 {
		st := &m.Run.Stops[stop]
		if st.WhyQuestion != (lesson.Say{}) {
			return []Answer{a.authored(st, n)}
		}
		for _, w := range st.Why {
			if step, i := a.lastEvent(w, n); i >= 0 {
				a.add(step, i)
			}
		}
		if len(a.out) > 0 || st.Why != nil && len(st.Why) == 0 || st.Ask != nil || st.Sandbox {
			return a.out
		}
	}
	a.telling(max(n-1, 0), n)
	if len(a.out) == 0 && stop > 0 {
		a.telling(m.Run.Steps[stop-1], n) // what the sentence of the stop sums up
	}
	return a.out
}

// add puts the question to event i of step n.
func (a *asks) add(n, i int) {
	w := a.Run.Timeline.Step(n).Events[i].Why
	if w == why.None || a.seen[w] || len(a.out) == asksMax || !a.Texts.Has("why."+w.Key()) {
		return
	}
	a.seen[w] = true
	item := a.whyOf(n, i)
	if !slices.ContainsFunc(a.out, func(o Answer) bool { return o.Title == item.Title }) {
		a.out = append(a.out, item) // one question has one answer
	}
}

// ofSelection asks about the latest that happened to a thing.
func (a *asks) ofSelection(sel view.Selection, shown int) {
	switch sel.Kind {
	case view.SelectRecord, view.SelectSegment, view.SelectMessage, view.SelectMirror:
	default:
		return
	}
	for n := shown; n > 0 && len(a.out) < asksMax; n-- {
		for i, e := range a.Run.Timeline.Step(n).Events {
			// Why a batch was taken matters only to who asks nothing else of it.
			if player.Concerns(&sel, &e) &&
				(e.Kind != event.Appended || len(a.out) == 0 && n == shown) {
				a.add(n, i)
			}
		}
	}
}

// authored is the lesson's own question and answer. Its chain links to the events named in why=.
func (a *asks) authored(st *lesson.Stop, n int) Answer {
	lang, key := string(a.Lang), "stop-"+st.ID
	item := Answer{Key: key, Title: markup.Plain(st.WhyQuestion.In(lang)),
		Text: st.WhyAnswer.In(lang), Line: "why " + key, Open: a.Opened[key]}
	for _, w := range st.Why {
		if step, i := a.lastEvent(w, n); i >= 0 {
			item.Chain = append(item.Chain, a.cause(step, i))
		}
	}
	item.ChainLabel = a.chainLabel(item.Chain)
	return item
}

// cause describes event i of a step as one link of a chain, with the setting behind it or, failing
// that, the command during which it happened.
func (a *asks) cause(step, i int) Link {
	reason := a.whyOf(step, i)
	link := Link{Step: step, Reason: reason.Key, Text: reason.Text,
		Line: "seek " + strconv.Itoa(step)}
	if len(reason.Chain) > 0 && reason.Chain[0].Text == "" && reason.Chain[0].Given != "" {
		link.Given, link.GivenLine = reason.Chain[0].Given, reason.Chain[0].GivenLine
		return link
	}
	for _, entry := range a.Run.Timeline.Journal().Lines {
		if entry.At < step && !entry.RunOn {
			link.Command = entry.Text
		}
	}
	return link
}

// lastEvent finds the last step up to n in which something happened for a reason, and the event
// that tells most of it. The index is -1 if there is none.
func (a *asks) lastEvent(w why.Why, n int) (step, index int) {
	best, rank := -1, len(events.Asked)+1
	for ; n > 0 && best < 0; n-- {
		for i, e := range a.Run.Timeline.Step(n).Events {
			r := slices.Index(events.Asked, e.Kind)
			if r < 0 {
				r = len(events.Asked)
			}
			if e.Why == w && r < rank {
				best, rank = i, r
			}
		}
	}
	return n + 1, best
}

// telling asks about what is told unasked, from the steps after one up to another.
func (a *asks) telling(from, to int) {
	for _, k := range events.Asked {
		for n := to; n > from; n-- {
			list := a.Run.Timeline.Step(n).Events
			for i, e := range list {
				if e.Kind == k && !redirected(list[i:]) {
					a.add(n, i)
				}
			}
		}
	}
}

// redirected reports whether the first event only sent a write on to the leader, which took it.
func redirected(list []event.Event) bool {
	return list[0].Kind == event.Refused && list[0].Code == errcode.NotLeaderOrFollower &&
		slices.ContainsFunc(list, func(e event.Event) bool { return e.Kind == event.Appended })
}
