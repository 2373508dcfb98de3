package screens

import (
	"slices"
	"strings"

	"highwater/viz/bare"
	"highwater/viz/draw"
)

// DescribeGroups gives each outermost thing in a picture a sentence, which lists what it holds. A
// picture's only outcome is left to the caller, except in a bare figure. There the findings are
// left out, because its player hides them until the reader has found them.
func DescribeGroups(f *draw.Frame, isBare bool) string {
	words := make([]string, len(f.Groups))
	outcomes := 0
	for i, g := range f.Groups {
		words[i] = g.Say
		if g.Role == draw.RoleOutcome {
			outcomes++
		}
	}
	for _, op := range f.Ops {
		if g := &f.Groups[op.Group]; g.Role == draw.RoleNote && g.Say == "" && op.Text != "" {
			words[op.Group] += " " + op.Text
		}
	}
	held := make([][]string, len(f.Groups))
	for i := len(f.Groups) - 1; i > 0; i-- { // a group stands before those inside it
		g := &f.Groups[i]
		if _, isFinding := bare.FindingPlace(g.ID); isFinding && isBare {
			continue
		}
		text := withList(strings.TrimRight(strings.TrimSpace(words[i]), ".:"), held[i])
		if text != "" && (g.Role != draw.RoleOutcome || outcomes > 1 || isBare) {
			held[g.Parent] = slices.Insert(held[g.Parent], 0, text)
		}
	}
	if len(held[0]) == 0 {
		return ""
	}
	return strings.Join(held[0], ". ") + "."
}

// withList puts some items after a heading. Either may be empty.
func withList(heading string, items []string) string {
	separator := ", "
	if slices.ContainsFunc(items, func(item string) bool { return strings.Contains(item, ", ") }) {
		separator = "; "
	}
	if heading != "" && len(items) > 0 {
		heading += ": "
	}
	return heading + strings.Join(items, separator)
}
