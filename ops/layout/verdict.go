package layout

import (
	"slices"
	"strings"
)

// Judgement is the verdict in one word.
type Judgement string

// The judgements. They concern the topics of the input and the controllers, never an assumed topic.
const (
	Fails Judgement = "fails"
	// Conditional means that nothing fails, if the assumptions hold.
	Conditional Judgement = "conditional"
	Survives    Judgement = "survives"
)

// checksMax is how many commands the first line names. Table.Assumptions has all.
const checksMax = 2

// judge fills in the judgement and its sentences, for a table that has its assumptions.
func (t tabulator) judge(table *Table) {
	if harmful := t.harmful(); len(harmful) > 0 {
		table.Judgement, table.Verdict = Fails, t.failing(harmful)
		return
	}
	table.Judgement = Survives
	var conditions, commands, checks []string
	for _, a := range table.Assumptions {
		table.Judgement = Conditional
		if a.condition != "" {
			conditions = append(conditions, a.condition)
		}
		if a.check != "" && !slices.Contains(commands, a.Command) && len(checks) < checksMax {
			commands, checks = append(commands, a.Command), append(checks, a.check)
		}
	}
	table.Verdict = t.surviving(conditions)
	if len(checks) > 0 {
		table.Settle = t.say("layout.settle", "commands", strings.Join(checks, "; "))
	}
}

// FirstLine is the verdict, with the commands that settle its conditions.
func (t *Table) FirstLine() string { return strings.TrimSpace(t.Verdict + " " + t.Settle) }

func (t tabulator) surviving(conditions []string) string {
	rackless, key := t.Layout.rackless(), "layout.verdict-ok"
	if len(t.Layout.zones()) > 0 && len(rackless) == 0 {
		key = "layout.verdict-ok-zones"
	}
	text := t.say(key, "acks", t.Acks, "n", len(t.Layout.givenTopics()))
	if len(conditions) > 0 {
		text = t.say("layout.verdict-if", "claim", text, "conditions", t.all(conditions))
	}
	switch {
	case len(rackless) == 0:
		return text + "."
	case len(t.Layout.zones()) == 0:
		return text + ". " + t.sayNodes("layout.verdict-no-zones", rackless)
	}
	return text + ". " + t.sayNodes("layout.verdict-some-zones", rackless)
}

// failing names the harmful failures of the first type that has any, and what they do.
func (t tabulator) failing(harmful []int) string {
	family := t.Failures[harmful[0]].Type
	harmful = slices.DeleteFunc(harmful, func(f int) bool { return t.Failures[f].Type != family })
	var parts []string
	if slices.ContainsFunc(harmful, func(f int) bool { return t.Failures[f].NoQuorum }) {
		parts = append(parts, t.say("layout.verdict-quorum"))
	}
	observed := false
	for _, effect := range effects {
		harmed := slices.DeleteFunc(t.Layout.givenTopics(), func(topic int) bool {
			return t.union([]int{topic}, harmful)&effect.Outcome == 0
		})
		if len(harmed) > 0 && effect.verdict != "" {
			parts = append(parts, t.say(effect.verdict, "topics", t.topicNames(harmed)))
		}
		observed = observed || slices.ContainsFunc(harmed, func(topic int) bool {
			return slices.ContainsFunc(t.Layout.Topics[topic].Partitions, hasObservers)
		})
	}
	key := [...]string{NoFailure: "layout.verdict-now", BrokerLoss: "layout.verdict-broker",
		ZoneLoss: "layout.verdict-zone", RollingRestart: "layout.verdict-rolling"}[family]
	if len(harmful) > 1 && len(harmful) == t.countOf(family) {
		key = [...]string{BrokerLoss: "layout.verdict-any-broker",
			ZoneLoss: "layout.verdict-any-zone"}[family]
	}
	text := t.say(key, "acks", t.Acks, "name", t.names(harmful),
		"effects", strings.Join(parts, "; "))
	if observed {
		text += " " + t.say("layout.verdict-observers")
	}
	return text
}

// topicNames names one topic, or counts several, after "in".
func (t tabulator) topicNames(topics []int) string {
	if len(topics) == 1 {
		return t.say("layout.verdict-topic", "name", t.Layout.Topics[topics[0]].Name)
	}
	return t.say("layout.verdict-topics", "n", len(topics))
}
