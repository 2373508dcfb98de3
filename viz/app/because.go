package app

import (
	"strings"

	"highwater/assets"
	"highwater/core/chain"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/viz/story"
	"highwater/viz/view"
)

// linksMax bounds what is shown of a chain; the rest is a step further away.
const linksMax = 12

// whyOf puts the numbers of event i of step n into the text of its reason, and follows the reason
// down to a setting or a command.
func (s *snapshot) whyOf(n, i int) WhyItem {
	e := s.run().Timeline.Step(n).Events[i]
	key := e.Why.Key()
	title := "ask.any"
	for _, k := range []string{e.Kind.String(), key} {
		if s.texts.Has("ask." + k) {
			title = "ask." + k
		}
	}
	links := s.run().Chain(chain.Ref{Step: n, Event: i})
	args := story.LocalArgs(s.texts, s.lang, s.run().World(n), e)
	text, class := story.Sourced(s.say("why."+key, args...))
	out := WhyItem{Key: key, Title: s.say(title, args...), Text: text, Line: "why " + key,
		Open: s.reader.opened[key], Source: class}
	if len(links) > 0 && links[0].Setting.Key != "" {
		out.Source = joined(setting(links[0].Setting), class)
	}
	out.Source = joined(out.Source, s.proof(key))
	out.Chain = s.chainLinks(links)
	out.ChainLabel = s.chainLabel(out.Chain)
	return out
}

func (s *snapshot) chainLabel(list []Because) string {
	if n := len(s.rungs(list)); n > 0 {
		return s.say("chain.label", "n", n)
	}
	return ""
}

// proof says how many recordings of a real Kafka come to the same reason, or that none does.
func (s *snapshot) proof(reason string) string {
	p := assets.ProofOf(reason)
	switch basis := why.Parse(reason).Basis(); {
	case basis == why.Proposed:
		return s.say("proof.proposed")
	case basis == why.Decided:
		return s.say("proof.decided")
	case p.Cases+len(p.Histories)+len(p.Clients) == 0:
		return s.say("proof.none")
	}
	var parts []string
	tell := func(kind string, n int) {
		if n > 0 {
			parts = append(parts, s.say("proof."+kind, "n", n))
		}
	}
	tell("cases", p.Cases)
	tell("histories", len(p.Histories))
	tell("clients", len(p.Clients))
	return strings.Join(parts, ", ")
}

// chainLinks tells what comes behind the first link: the reasons it rests on, then the command.
func (s *snapshot) chainLinks(links []chain.Link) []Because {
	var out []Because
	seen := map[string]bool{}
	for i, l := range links {
		b := Because{Step: l.Step, Command: l.Line}
		if i > 0 {
			if links[i-1].Event.Why == why.RecordSuperseded {
				l.Event.Why = why.None // it is newer, however it was accepted
			}
			b.Text, b.Line = s.linkText(l), "seek "+itoa(l.Step)
			if set := l.Setting; set.Key != "" {
				b.Setting = setting(set)
			}
		}
		if set := l.Setting; set.Key != "" && !seen[set.Key] {
			seen[set.Key] = true
			b.Given = s.say("chain.default", "setting", set.Key)
			if set.Line != "" {
				b.Given = s.say("chain.given", "setting", set.Key, "line", set.Line)
				b.GivenLine = "seek " + itoa(set.Step)
			}
		}
		if b.Text == "" && b.Command == "" && b.Given == "" || len(out) == linksMax {
			continue
		}
		out = append(out, b)
	}
	return out
}

// linkText is the reason of a link, or what happened if it has none.
func (s *snapshot) linkText(l chain.Link) string {
	args := story.LocalArgs(s.texts, s.lang, s.run().World(l.Step), l.Event)
	if key := "why." + l.Event.Why.Key(); l.Event.Why != why.None && s.texts.Has(key) {
		text, _ := story.Sourced(s.say(key, args...))
		return text
	}
	if l.Event.Kind != event.None {
		return story.Sentence(s.texts, s.lang, s.run().World(l.Step), l.Event)
	}
	return s.tell(s.run(), l.Step)
}

func setting(set chain.Setting) string { return set.Key + " = " + set.Value }

func joined(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + " · " + b
}

// whyCards are the answers as the drawn panel has them.
func (s *snapshot) whyCards() []view.Why {
	var out []view.Why
	for _, w := range s.whys() {
		c := view.Why{Title: w.Title, Text: w.Text, Source: w.Source, Line: w.Line, Open: w.Open,
			More: w.ChainLabel}
		if w.Open {
			c.Chain = s.rungs(w.Chain)
		}
		out = append(out, c)
	}
	return out
}

// rungs are the links of a chain, each with one line to say.
func (s *snapshot) rungs(list []Because) []view.Rung {
	var out []view.Rung
	for _, b := range list {
		if b.Text != "" {
			out = append(out, view.Rung{Text: b.Text, Line: b.Line})
		}
		if b.Given != "" {
			out = append(out, view.Rung{Text: b.Given, Line: b.GivenLine, End: true})
		}
		if b.Command != "" {
			out = append(out, view.Rung{Text: s.say("chain.command", "line", b.Command),
				Line: "seek " + itoa(b.Step), End: true})
		}
	}
	return out
}
