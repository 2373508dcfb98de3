package incident

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"highwater/core/metadata"
	"highwater/sim/world"
	"highwater/viz/cluster"
	"highwater/viz/words/events"
)

// Section is a further part of a report. Title is the key of a text.
type Section struct {
	Title         string
	Items, Script []string
}

// Report writes an incident as Markdown: its outcome, what other settings do, its timeline,
// configs and link.
func (w Words) Report(title string, p *Panel, link string, more ...Section) string {
	var b strings.Builder
	section := func(key string, lines []string) {
		fmt.Fprintf(&b, "\n## %s\n\n", w.say(key))
		for _, line := range lines {
			fmt.Fprintf(&b, "- %s\n", markdown(line))
		}
	}
	fmt.Fprintf(&b, "# %s\n\n%s\n", markdown(title), w.say("report.simulated"))
	var outcome, timeline []string
	for _, d := range p.Damage {
		outcome = append(outcome, d.Text+" "+d.Cause)
	}
	if card := p.Outcome; card != nil {
		outcome = slices.Concat([]string{card.Headline + ".", card.Totals},
			card.Causes[:card.AboveDamage], outcome, card.Causes[card.AboveDamage:])
	}
	if p.Omitted != "" {
		timeline = []string{p.Omitted}
	}
	for _, e := range p.Entries {
		switch {
		case e.Later:
		case e.Tone == events.Action:
			timeline = append(timeline, w.say("report.action", "time", e.Time, "text", e.Text))
		default:
			timeline = append(timeline, e.Time+" "+e.Text)
		}
	}
	if len(outcome) > 0 {
		section("report.outcome", outcome)
	}
	for _, s := range more {
		if len(s.Items)+len(s.Script) > 0 {
			section(s.Title, s.Items)
		}
		if len(s.Script) > 0 {
			fmt.Fprintf(&b, "```sh\n%s\n```\n", strings.Join(s.Script, "\n"))
		}
	}
	if p.Table != nil {
		section("again.title", nil)
		writeTable(&b, p.Table)
	} else if tried := effects(p.Again); len(tried) > 0 {
		section("again.title", tried)
	}
	if len(timeline) > 0 {
		section("report.timeline", timeline)
	}
	section("report.configs", w.configs())
	fmt.Fprintf(&b, "\n[%s](<%s>)\n", w.say("report.link"),
		strings.NewReplacer("<", "%3C", ">", "%3E", "\n", "%0A", `\`, "%5C").Replace(link))
	return b.String()
}

func effects(list *Again) (lines []string) {
	if list == nil {
		return nil
	}
	for _, c := range list.Choices {
		if c.Effect != "" {
			lines = append(lines, c.Text())
		}
	}
	return lines
}

func writeTable(b *strings.Builder, t *Table) {
	fmt.Fprintf(b, "| | %s | %s |\n| --- | ---: | ---: |\n", t.Own, cellText(t.Title))
	for _, row := range t.Rows {
		fmt.Fprintf(b, "| %s | %s | %s |\n", row.Label, row.Own, row.Other)
	}
	for _, note := range t.Notes {
		fmt.Fprintf(b, "\n%s\n", markdown(note))
	}
}

// cellText is markdown for a table, where a bar ends a cell even inside a code span.
func cellText(text string) string { return markdown(strings.ReplaceAll(text, "|", "¦")) }

// markdown keeps the code spans of a text, and escapes everything else that has a meaning.
func markdown(text string) string {
	var b strings.Builder
	parts := strings.Split(strings.Join(strings.Fields(text), " "), "`")
	for i, part := range parts {
		switch {
		case i%2 == 1 && i < len(parts)-1 && part != "":
			b.WriteString("`" + part + "`")
			continue
		case i%2 == 1 && part != "":
			b.WriteString("\\`")
		}
		for _, r := range part {
			if strings.ContainsRune(`\*_[]<>&~|#$@`, r) {
				b.WriteByte('\\')
			}
			b.WriteRune(r)
		}
	}
	return b.String()
}

// configs lists the settings that decide incidents, and all that the user has changed for a topic.
func (w Words) configs() (lines []string) {
	add := func(subject string, settings ...string) {
		lines = append(lines, subject+": `"+strings.Join(settings, "`, `")+"`")
	}
	clusters := len(w.World.Clusters)
	for i := range w.World.Clusters {
		lines = append(lines, w.say("report.cluster", "cluster", cluster.Letter(i),
			"n", len(cluster.BrokerList(w.World, i))))
		for _, t := range cluster.TopicList(w.World, i) {
			if t.Exists() && !t.Internal() {
				add(w.say("report.topic", "name", t.Name, "cluster", cluster.Letter(i)),
					topicConfigs(&t)...)
			}
		}
	}
	for _, p := range w.World.Producers {
		add(events.Capital(w.node(p.ID, "", clusters)), producerConfigs(p)...)
	}
	for _, m := range w.World.Members {
		if m.CopyOf != 0 {
			continue
		}
		isolation := "read_uncommitted"
		if m.Config.ReadCommitted {
			isolation = "read_committed"
		}
		add(events.Capital(w.node(m.ID, "", clusters)), "group.id="+m.Group,
			"isolation.level="+isolation, "auto.offset.reset="+m.Config.Reset,
			setting("enable.auto.commit", m.Config.AutoCommit))
	}
	return lines
}

func setting(key string, value any) string { return fmt.Sprint(key, "=", value) }

func topicConfigs(t *metadata.Topic) []string {
	list := []string{setting("partitions", len(t.Parts)),
		setting("replication.factor", len(t.Parts[0].Replicas)),
		setting("min.insync.replicas", t.Config.MinInSyncReplicas),
		setting("unclean.leader.election.enable", t.Config.UncleanLeaderElection)}
	for i, s := range t.Settings {
		replaced := slices.ContainsFunc(t.Settings[i+1:],
			func(later metadata.Setting) bool { return later.Key == s.Key })
		if text := s.Key + "=" + s.Value; !s.Gone && !replaced && !slices.Contains(list, text) {
			list = append(list, text)
		}
	}
	return list
}

func producerConfigs(p *world.Producer) []string {
	c := p.Client.Config
	acks := strconv.Itoa(int(c.Acks))
	if c.Acks < 0 {
		acks = "all"
	}
	list := []string{"acks=" + acks, setting("enable.idempotence", c.EnableIdempotence),
		setting("retries", c.Retries),
		setting("max.in.flight.requests.per.connection", c.MaxInFlight),
		setting("request.timeout.ms", c.RequestTimeoutMS),
		setting("delivery.timeout.ms", c.DeliveryTimeoutMS)}
	if c.TransactionalID != "" {
		list = append(list, "transactional.id="+c.TransactionalID,
			setting("transaction.timeout.ms", c.TransactionTimeoutMS))
	}
	return list
}
