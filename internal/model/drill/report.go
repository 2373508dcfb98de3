package drill

import (
	"fmt"
	"slices"
	"strings"

	"highwater/core/api"
	"highwater/core/world"
	"highwater/internal/model/forecast"
	"highwater/internal/model/kafkacli"
)

// Costs tells each switchover of a history, and what the whole has cost, in real records.
func (w Workload) Costs(now *world.World) (lines []forecast.Text) {
	copiesLate := false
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
		copiesLate = copiesLate || w.UsesMaker() && s.Missing > 0 && s.To >= 0
	}
	o, scaled := now.Outcome(), now.Link.Real
	lines = append(lines, forecast.Say("drill.totals", "lost", scaled(o.Lost),
		"stranded", scaled(o.Stranded), "duplicated", scaled(o.Duplicated),
		"reread", scaled(o.Reread), "skipped", scaled(o.Skipped),
		"failed", scaled(o.Failed+o.Dropped)))
	for _, caveat := range w.Caveats(now) {
		lines = append(lines, caveat.Text)
	}
	if copiesLate {
		lines = append(lines, forecast.Say("drill.late-order"))
	}
	return lines
}

// wholeSeconds rounds as the picture and the card do.
func wholeSeconds(span api.Span) forecast.Text {
	if seconds := roundedSeconds(span); seconds > 0 {
		return forecast.Say("drill.duration", "time", seconds*second)
	}
	return forecast.Say("sites.under-second")
}

func roundedSeconds(span api.Span) int64 { return int64((span + api.Second/2) / api.Second) }

// Step is a command that the reader gave, and one line that tells when, and what it did.
type Step struct {
	Command, Comment string
	// At is the time since the drill began.
	At api.Span
}

// Script writes the steps for a shell, with every pause. A step that does not control the copying
// is only a comment. opening is the comment on the copying that ran before the first step.
func (w Workload) Script(now *world.World, opening string, steps []Step) (lines []string) {
	names, _ := castOf(now)
	if w.UsesMaker() { // a later step may need its config file or its process ID
		lines = w.stepLines(now, []Step{{Command: w.startCopying(names, siteA), Comment: opening}})
		if w.syncsGroups() {
			lines = append(lines, fmt.Sprintf("sleep %d", w.syncSeconds()+marginSeconds))
		}
	}
	return append(lines, w.stepLines(now, steps)...)
}

func (w Workload) stepLines(now *world.World, steps []Step) (lines []string) {
	names, _ := castOf(now)
	created := []string{names.copiers[siteA]}
	var slept int64
	for _, step := range steps {
		if pause := roundedSeconds(step.At) - slept; pause > 0 {
			lines = append(lines, fmt.Sprintf("sleep %d", pause))
			slept += pause
		}
		lines = append(lines, "# "+strings.Join(strings.Fields(step.Comment), " "))
		c, err := parseCommand(step.Command)
		switch isMaker := now.Maker(c.Who) != nil; {
		case err != nil: // the clock's own entries are no commands
		case c.Verb == world.MakeMaker:
			lines = append(lines, w.makerFile(names, step.Command, c)...)
			lines = append(lines, startMaker(now.Maker(c.Who))...)
		case isMaker && c.Verb == world.RestartClient:
			lines = append(lines, startMaker(now.Maker(c.Who))...)
		case isMaker && c.Verb == world.CloseClient:
			lines = append(lines, fmt.Sprintf(`kill "$(cat %s.pid)"`, c.Who))
		case c.Verb == world.RestartClient && c.On > 0:
			lines = append(lines, "#   bootstrap.servers="+kafkacli.Address(c.On-1))
		default:
			if c.Verb == world.Mirror && c.Count > 0 && !slices.Contains(created, c.Who) {
				if created = append(created, c.Who); c.How == "start" {
					create := c
					create.How = "create"
					lines = append(lines, kafkacli.Lines(now, create)...)
				}
			}
			lines = append(lines, kafkacli.Lines(now, c)...)
		}
	}
	return lines
}

// copyingBegan is what MirrorMaker 2 logs once its source task runs.
const copyingBegan = "MirrorSourceConnector-0} Source task finished initialization and start"

// startMaker starts the process, and waits until it copies or has exited.
func startMaker(m *world.MirrorMaker) []string {
	return []string{
		fmt.Sprintf("connect-mirror-maker.sh %[1]s.properties --clusters %[2]s > %[1]s.log 2>&1 & "+
			"echo $! > %[1]s.pid", m.Name, site(m.ID.Cluster()).letter()),
		fmt.Sprintf(`while sleep 1 && kill -0 "$(cat %[1]s.pid)"; do `+
			`grep -qF '%[2]s' %[1]s.log && break; done`, m.Name, copyingBegan),
	}
}

// makerFile writes the mm2.properties of a flow. The drill's own settings are not scaled there.
func (w Workload) makerFile(names cast, text string, c world.Command) []string {
	from := site(c.Count - 1)
	lines := []string{"cat > " + c.Who + ".properties <<'END'", "clusters=A,B",
		"A.bootstrap.servers=" + kafkacli.Address(0), "B.bootstrap.servers=" + kafkacli.Address(1),
		from.letter() + "->" + from.other().letter() + ".enabled=true"}
	if text == w.startCopying(names, from) {
		return slices.Concat(lines, w.makerSettings(from, 1),
			[]string{"topics=" + names.topic, "END"})
	}
	for _, s := range c.Settings {
		if s.Key != "clusters" {
			lines = append(lines, s.Key+"="+s.Value)
		}
	}
	return append(lines, "END")
}
