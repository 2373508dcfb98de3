package app

import (
	"cmp"
	"slices"
	"strings"

	"highwater/sim/kafkacli"
	"highwater/viz/app/player"
)

// runTool performs a command of one of Kafka's tools. The commands that it comes to succeed or fail
// together, and one Undo takes them all back.
func (s *Session) runTool(text, whole string) error {
	c, err := kafkacli.Parse(text)
	if err != nil {
		return err
	}
	if c.Help() != "" {
		return s.perform("help "+c.Help(), whole)
	}
	s.playhead.Settle()
	plan, err := c.Plan(s.playhead.World())
	if err != nil {
		return err
	}
	before := s.playhead
	var out []string
	var first *player.Run
	for _, command := range plan.Commands {
		if err := s.perform(command, command); err != nil {
			s.playhead = before
			return err
		}
		first = cmp.Or(first, s.run())
		s.run().Before, s.run().BeforeBeat = first.Before, first.BeforeBeat
		out = append(out, "= "+command, s.notices.console.Output)
		if kafkacli.Rejected(s.run().Timeline.Step(s.run().Timeline.Fork() + 1)) {
			plan = kafkacli.Plan{}
			break
		}
	}
	if plan.Unread != "" {
		out = append(out, plain(s.say("tools.unread", "file", plan.Unread)))
	}
	inColumns := func(text string) bool {
		return strings.Contains(text, "\t") || strings.Contains(strings.TrimSpace(text), "   ")
	}
	output := strings.Trim(strings.Join(slices.Concat(plan.Output, out), "\n"), "\n")
	s.notices.console = Console{Line: whole, Output: cmp.Or(output, s.say("tools.nothing")),
		Tabular: slices.ContainsFunc(plan.Output, inColumns)}
	s.changed()
	return nil
}

// toolHelp is the usage of one of Kafka's tools, or their list if name is empty.
func (s *Session) toolHelp(name string) string {
	usage := kafkacli.Usage(strings.TrimSuffix(name, ".sh"))
	if name == "" {
		usage = []string{strings.Join(kafkacli.Tools(), ", ")}
	}
	if usage == nil {
		return ""
	}
	return strings.Join(usage, "\n") + "\n  " +
		plain(s.say("tools.about")+" "+s.say("tools.address"))
}
