package reasons

import (
	"slices"
	"strconv"
	"strings"

	"highwater/assets"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/chain"
	"highwater/sim/trace"
	"highwater/sim/world"
	"highwater/viz/story"
	"highwater/viz/view"
	"highwater/viz/words/incident"
)

// linksMax bounds what is shown of a chain; the rest is a step further away.
const linksMax = 12

// whyOf puts the numbers of event i of step n into the text of its reason, and follows the reason
// down to a setting or a command.
func (m *Moment) whyOf(n, i int) Answer {
	e := m.Run.Timeline.Step(n).Events[i]
	key := e.Why.Key()
	title := "ask.any"
	for _, k := range []string{e.Kind.String(), key} {
		if m.Texts.Has("ask." + k) {
			title = "ask." + k
		}
	}
	links := m.Run.Chain(chain.Ref{Step: n, Event: i})
	args := story.LocalArgs(m.Texts, m.Lang, m.Run.World(n), e)
	text, class := story.Sourced(m.say("why."+key, args...))
	out := Answer{Key: key, Title: m.say(title, args...), Text: text, Line: "why " + key,
		Open: m.Opened[key], Source: class}
	if len(links) > 0 && links[0].Setting.Key != "" {
		out.Source = joined(setting(links[0].Setting), class)
	}
	out.Source = joined(out.Source, m.proof(key))
	out.Chain = m.chainLinks(links)
	out.ChainLabel = m.chainLabel(out.Chain)
	return out
}

func (m *Moment) chainLabel(list []Link) string {
	if n := len(m.rungs(list)); n > 0 {
		return m.say("chain.label", "n", n)
	}
	return ""
}

// proof says how many recordings of a real Kafka come to the same reason, or that none does.
func (m *Moment) proof(reason string) string {
	p := assets.ProofOf(reason)
	switch basis := why.Parse(reason).Basis(); {
	case basis == why.Proposed:
		return m.say("proof.proposed")
	case basis == why.Decided:
		return m.say("proof.decided")
	case p.Cases+len(p.Histories)+len(p.Clients) == 0:
		return m.say("proof.none")
	}
	var parts []string
	tell := func(kind string, n int) {
		if n > 0 {
			parts = append(parts, m.say("proof."+kind, "n", n))
		}
	}
	tell("cases", p.Cases)
	tell("histories", len(p.Histories))
	tell("clients", len(p.Clients))
	return strings.Join(parts, ", ")
}

// chainLinks tells what comes behind the first link: the reasons it rests on, then the command.
func (m *Moment) chainLinks(links []chain.Link) []Link {
	var out []Link
	seen := map[string]bool{}
	for i, l := range links {
		b := Link{Step: l.Step, Command: l.Line}
		if i > 0 {
			if links[i-1].Event.Why == why.RecordSuperseded {
				l.Event.Why = why.None // it is newer, however it was accepted
			}
			b.Text, b.Line = m.linkText(l), "seek "+strconv.Itoa(l.Step)
			if set := l.Setting; set.Key != "" {
				b.Setting = setting(set)
			}
		}
		if set := l.Setting; set.Key != "" && !seen[set.Key] {
			seen[set.Key] = true
			b.Given = m.say("chain.default", "setting", set.Key)
			if set.Line != "" {
				b.Given = m.say("chain.given", "setting", set.Key, "line", set.Line)
				b.GivenLine = "seek " + strconv.Itoa(set.Step)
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
func (m *Moment) linkText(l chain.Link) string {
	args := story.LocalArgs(m.Texts, m.Lang, m.Run.World(l.Step), l.Event)
	if key := "why." + l.Event.Why.Key(); l.Event.Why != why.None && m.Texts.Has(key) {
		text, _ := story.Sourced(m.say(key, args...))
		return text
	}
	if l.Event.Kind != event.None {
		return story.Sentence(m.Texts, m.Lang, m.Run.World(l.Step), l.Event)
	}
	if l.Step <= 0 {
		return m.say("ui.before-stops")
	}
	return m.Run.Sentence(m.Texts, m.Lang, l.Step)
}

func setting(set chain.Setting) string { return set.Key + " = " + set.Value }

func joined(a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + " · " + b
}

// rungs are the links of a chain, each with one line to say.
func (m *Moment) rungs(list []Link) []view.Rung {
	var out []view.Rung
	for _, b := range list {
		if b.Text != "" {
			out = append(out, view.Rung{Text: b.Text, Line: b.Line})
		}
		if b.Given != "" {
			out = append(out, view.Rung{Text: b.Given, Line: b.GivenLine, End: true})
		}
		if b.Command != "" {
			out = append(out, view.Rung{Text: m.say("chain.command", "line", b.Command),
				Line: "seek " + strconv.Itoa(b.Step), End: true})
		}
	}
	return out
}

// OfNotable gives the reasons for an event of the sandbox's report, the nearest first.
func (m *Moment) OfNotable(history *trace.Timeline, notable *world.Notable) (reasons []string) {
	links := incident.Causes(history, notable)
	for i, link := range links {
		if i > 0 || m.Texts.Has("why."+link.Event.Why.Key()) {
			reasons = append(reasons, m.linkText(link))
		}
		if set := link.Setting; set.Line != "" {
			reasons = append(reasons, m.say("chain.given", "setting", set.Key, "line", set.Line))
		}
		if link.Line != "" && !incident.PassesTime(link.Line) {
			reasons = append(reasons, m.say("chain.command", "line", link.Line))
		}
	}
	if len(reasons) == 0 {
		reasons = []string{m.linkText(chain.Link{Ref: links[0].Ref, Event: notable.Event})}
	}
	return slices.Compact(reasons[:min(len(reasons), linksMax)])
}
