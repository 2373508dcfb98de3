package drill

import (
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/explain/forecast"
	"highwater/sim/line"
	"highwater/sim/world"
)

// Summary tells each switchover of a history, and what the whole has cost, in real records.
func Summary(now *world.World) (lines []forecast.Text) {
	for _, s := range now.Switchovers() {
		key := "drill.switched"
		switch {
		case s.To == s.From:
			key = "drill.waited"
		case s.To < 0:
			key = "drill.switching"
		}
		missing := forecast.Say("drill.missing", "n", now.Link.Real(s.Missing),
			"time", wholeSeconds(s.MissingFor))
		if s.Missing == 0 {
			missing = forecast.Say("drill.missing-none")
		}
		lines = append(lines, forecast.Say(key, "from", site(s.From).letter(),
			"to", site(s.To).letter(), "missing", missing, "downtime", wholeSeconds(s.Downtime)))
	}
	o, scaled := now.Outcome(), now.Link.Real
	return append(lines, forecast.Say("drill.totals", "lost", scaled(o.Lost),
		"stranded", scaled(o.Stranded), "duplicated", scaled(o.Duplicated),
		"reread", scaled(o.Reread), "skipped", scaled(o.Skipped),
		"failed", scaled(o.Failed+o.Dropped)))
}

// Costs is the Summary, and then how the cost would differ outside the drill.
func (w Workload) Costs(now *world.World) []forecast.Text {
	lines := Summary(now)
	for _, caveat := range w.Caveats(now) {
		lines = append(lines, caveat.Text)
	}
	leftRecords := func(s world.Switchover) bool { return s.Missing > 0 && s.To >= 0 }
	if w.UsesMaker() && slices.ContainsFunc(now.Switchovers(), leftRecords) {
		lines = append(lines, forecast.Say("drill.late-order"))
	}
	return lines
}

// wholeSeconds rounds as the picture and the card do.
func wholeSeconds(span api.Span) forecast.Text {
	if seconds := roundedSeconds(span); seconds > 0 {
		return forecast.Say("drill.duration", "time", seconds*secondMS)
	}
	return forecast.Say("sites.under-second")
}

func roundedSeconds(span api.Span) int64 { return int64((span + api.Second/2) / api.Second) }

// Step is a command that the reader gave, and one line that tells when, and what it did.
type Step struct {
	Command, Comment string
}

// Script tells the steps as a shell's comments, with the settings of each MirrorMaker. It has no
// command, because one simulated history is no runbook. opening is the comment on the copying that
// ran before the first step.
func (w Workload) Script(now *world.World, opening string, steps []Step) (lines []string) {
	names, _ := castOf(now)
	if w.UsesMaker() {
		steps = append([]Step{{Command: w.startCopying(names, siteA), Comment: opening}}, steps...)
	}
	for _, step := range steps {
		lines = append(lines, "# "+strings.Join(strings.Fields(step.Comment), " "))
		// The clock's own entries are no commands.
		if c, err := line.ParseCommand(step.Command); err == nil && c.Verb == world.MakeMaker {
			for _, setting := range w.flowSettings(names, step.Command, c) {
				lines = append(lines, "#   "+setting)
			}
		}
	}
	return lines
}

// flowSettings are those of mm2.properties. The drill's own are not scaled there.
func (w Workload) flowSettings(names cast, text string, c world.Command) []string {
	from := site(c.Count - 1)
	lines := []string{from.letter() + "->" + from.other().letter() + ".enabled=true"}
	if text == w.startCopying(names, from) {
		return slices.Concat(lines, w.makerSettings(from, 1), []string{"topics=" + names.topic})
	}
	for _, s := range c.Settings {
		if s.Key != "clusters" {
			lines = append(lines, s.Key+"="+s.Value)
		}
	}
	return lines
}
