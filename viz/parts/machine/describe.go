package machine

import (
	"strings"

	"highwater/viz/draw"
)

// Describe tells the actors and logs of a picture, without its messages and what stands around it.
func Describe(f *draw.Frame) string {
	var said []string
	for _, g := range f.Groups[min(len(f.Groups), 1):] {
		isLoose := g.Parent == 0 && (g.Role == draw.RoleNote || g.Role == draw.RoleRecord)
		if g.Say != "" && g.Role != draw.RoleMessage && !isLoose {
			said = append(said, g.Say+".")
		}
	}
	return strings.Join(said, " ")
}
