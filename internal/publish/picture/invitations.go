package picture

import (
	"slices"
	"strings"

	"highwater/viz/app"
	"highwater/viz/draw"
)

// machineLine is the sentence under a machine's picture, and empty for a scene.
func machineLine(s *app.Session) string {
	if machine := s.FigureReport().Offer.Machine; machine != nil {
		return machine.Line
	}
	return ""
}

// withoutInvitations returns a machine's frame without what addresses a player: its dares, its own
// links, and the line with which it opens. The buttons that the pointer presses stay.
func withoutInvitations(f *draw.Frame, s *app.Session, opening string) *draw.Frame {
	if !s.History().Lesson.IsMachine() {
		return f
	}
	isOpening := machineLine(s) == opening
	invites := make([]bool, len(f.Groups))
	for i, g := range f.Groups {
		isLink := strings.HasPrefix(g.ID, "machine ") && !strings.HasPrefix(g.ID, "machine world")
		invites[i] = invites[g.Parent] || isLink || strings.HasPrefix(g.ID, "dare-") ||
			isOpening && g.ID == "line"
	}
	out := *f
	out.Ops = slices.DeleteFunc(slices.Clone(f.Ops),
		func(op draw.Op) bool { return invites[op.Group] })
	return &out
}
