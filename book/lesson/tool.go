package lesson

import (
	"cmp"

	"highwater/sim/kafkacli"
	"highwater/sim/line"
)

// takeTool checks a block that is a command of one of Kafka's tools.
func (l *Lesson) takeTool(b *Block, text string) error {
	_, err := kafkacli.Parse(text)
	return cmp.Or(err, b.silent(), l.known(b, line.Line{}))
}

// tool plays such a block. It prints the commands that it comes to, then the tool's own output.
func (r *runner) tool(b *Block, text string) (out []string, err error) {
	c, err := kafkacli.Parse(text)
	if err != nil || !b.given(r.now()) {
		return nil, err
	}
	plan, err := c.Plan(r.player.World())
	for _, command := range plan.Commands {
		before := r.player.Len()
		ln, _ := line.Parse(command) // a plan has only valid commands
		trace, err := r.command(ln, command, false)
		if err != nil {
			return nil, err
		}
		steps := r.player.Last(before)
		r.noteCommand(b, ln, steps)
		out = append(append(out, "= "+command), trace...)
		if kafkacli.Rejected(steps[0]) {
			return out, nil
		}
	}
	if plan.Unread != "" {
		out = append(out, "  "+plan.Unread+" was not read.")
	}
	return append(out, plan.Output...), err
}
