package advice

import (
	"fmt"
	"strings"

	"highwater/ops/inspect"
	"highwater/viz/form"
)

// Lines lays a procedure out for a terminal. A command is never folded, so that it can be copied.
func Lines(p form.Procedure) []string {
	const indent = "     "
	lines := inspect.Fold("", p.Title+". "+p.Basis)
	lines = append(lines, inspect.Fold("", p.When)...)
	for _, stage := range p.Stages {
		lines = append(lines, "", stage.Title+":")
		for i, step := range stage.Steps {
			folded := inspect.Fold(indent, step.Text)
			folded[0] = fmt.Sprintf("%*s ", len(indent)-1, bullet(stage, i)) +
				strings.TrimPrefix(folded[0], indent)
			lines = append(lines, folded...)
			for _, command := range step.Commands {
				lines = append(lines, indent+"  "+command)
			}
		}
	}
	return lines
}

func bullet(stage form.Stage, i int) string {
	if stage.Numbered() {
		return fmt.Sprint(i+1, ".")
	}
	return "-"
}
