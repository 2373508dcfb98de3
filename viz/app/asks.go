package app

import (
	"slices"

	"highwater/core/errcode"
	"highwater/core/event"
	"highwater/core/lesson"
	"highwater/core/why"
	"highwater/viz/internal/player"
	"highwater/viz/internal/words/events"
	"highwater/viz/view"
)

// asksMax bounds the questions under a sentence: more of them would be a list to read.
const asksMax = 3

// asks collects the questions "why?" of a moment, each reason and each question once.
type asks struct {
	*snapshot
	seen map[why.Why]bool
	out  []WhyItem
}

// whys answers "why?" for what is selected, else for what the sentence of the stop makes one ask,
// and else for what happens at this moment.
func (s *snapshot) whys() []WhyItem { return append(s.answerWhy(), s.momentWhys()...) }

func (s *snapshot) momentWhys() []WhyItem {
	a := asks{snapshot: s, seen: map[why.Why]bool{}}
	if a.ofSelection(); len(a.out) > 0 {
		return a.out
	}
	if !s.idle() || s.run().Live() {
		return nil // questions that change with every step cannot be read, and the event list asks
	}
	i, n := s.playhead.StopNow(), s.run().LatestEventful(s.playhead.Told())
	if i >= 0 {
		st := &s.run().Stops[i]
		if st.WhyQuestion != (lesson.Say{}) {
			return []WhyItem{a.authored(st, n)}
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
	if len(a.out) == 0 && i > 0 {
		a.telling(s.run().Steps[i-1], n) // what the sentence of the stop sums up
	}
	return a.out
}

// add puts the question to event i of step n.
func (a *asks) add(n, i int) {
	w := a.run().Timeline.Step(n).Events[i].Why
	if w == why.None || a.seen[w] || len(a.out) == asksMax || !a.texts.Has("why."+w.Key()) {
		return
	}
	a.seen[w] = true
	item := a.whyOf(n, i)
	if !slices.ContainsFunc(a.out, func(o WhyItem) bool { return o.Title == item.Title }) {
		a.out = append(a.out, item) // one question has one answer
	}
}

// ofSelection asks about the latest that happened to a thing.
func (a *asks) ofSelection() {
	sel := a.selection()
	switch sel.Kind {
	case view.SelectRecord, view.SelectSegment, view.SelectMessage, view.SelectMirror:
	default:
		return
	}
	for n := a.playhead.Shown(); n > 0 && len(a.out) < asksMax; n-- {
		for i, e := range a.run().Timeline.Step(n).Events {
			// Why a batch was taken matters only to who asks nothing else of it.
			if player.Concerns(&sel, &e) &&
				(e.Kind != event.Appended || len(a.out) == 0 && n == a.playhead.Shown()) {
				a.add(n, i)
			}
		}
	}
}

// authored is the lesson's own question and answer. Its chain links to the events named in why=.
func (a *asks) authored(st *lesson.Stop, n int) WhyItem {
	lang, key := string(a.lang), "stop-"+st.ID
	item := WhyItem{Key: key, Title: plain(st.WhyQuestion.In(lang)), Text: st.WhyAnswer.In(lang),
		Line: "why " + key, Open: a.reader.opened[key]}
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
func (a *asks) cause(step, i int) Because {
	reason := a.whyOf(step, i)
	link := Because{Step: step, Reason: reason.Key, Text: reason.Text, Line: "seek " + itoa(step)}
	if len(reason.Chain) > 0 && reason.Chain[0].Text == "" && reason.Chain[0].Given != "" {
		link.Given, link.GivenLine = reason.Chain[0].Given, reason.Chain[0].GivenLine
		return link
	}
	for _, entry := range a.run().Timeline.Journal().Lines {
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
		for i, e := range a.run().Timeline.Step(n).Events {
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
			list := a.run().Timeline.Step(n).Events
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
