package view

import (
	"slices"

	"highwater/viz/stage"
)

// Notice names the rules that are weakened, unless a figure hides its notes.
func (in *Input) Notice(rules []string) (notice stage.Notice) {
	if len(rules) == 0 || in.Bare && slices.Contains(in.Cue.Parts.Hidden, "notes") {
		return notice
	}
	notice.Badge = in.Say("clients.weakened")
	for _, rule := range rules {
		notice.Rules = append(notice.Rules, in.Say("weakened."+rule))
	}
	return notice
}
