package subject

import "slices"

// Parts is what a run's stops have declared with show= and hide=, up to one of them.
type Parts struct {
	// Wanted is what that stop shows. Shown also has the earlier stops' parts, unless hidden since.
	Wanted, Shown, Hidden []string
	// ByName is set in a picture with a subject, which starts from the logs alone.
	ByName bool
}

// Draws reports whether to draw a part that the full picture has by default.
func (p *Parts) Draws(name string) bool {
	if p.ByName {
		return p.Shows(name)
	}
	return !slices.Contains(p.Hidden, name)
}

// Shows reports whether a stop has asked for a part, and none has hidden it since.
func (p *Parts) Shows(name string) bool { return slices.Contains(p.Shown, name) }

// Wants reports whether this stop asks for a part.
func (p *Parts) Wants(name string) bool { return slices.Contains(p.Wanted, name) }
