package sandbox

import (
	"highwater/sim/line"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Commands keeps parsed journal entries, because every frame asks about the same ones. It holds at
// most as many as one journal has. Its zero value is ready to use.
type Commands struct {
	byText map[string]*world.Command
}

// of returns the command of an entry. The caller must not change it. The entry has been played
// already, so neither parsing it nor converting it can fail.
func (c *Commands) of(entry trace.Entry) *world.Command {
	text := entry.Command()
	if command := c.byText[text]; command != nil {
		return command
	}
	if c.byText == nil || len(c.byText) >= trace.LinesMax {
		c.byText = map[string]*world.Command{}
	}
	parsed, _ := line.Parse(text)
	command, _ := parsed.Command()
	c.byText[text] = &command
	return &command
}
