package subject

import "slices"

// Parts says which optional parts of a picture are drawn at one stop, as the stops so far have
// declared with show= and hide=. For example, after show=(removal-timer), a tombstone's countdown
// is drawn at that stop and the later ones, until one hides it.
//
// A part that is shown stays in Shown until it is hidden, but a screen draws some only where they
// are Wanted. The zero value is a full picture.
type Parts struct {
	// Wanted is what that stop shows. Shown also has the earlier stops' parts, unless hidden since.
	Wanted, Shown, Hidden []string
	// ByName is set if only the named parts are drawn, and not all but the hidden ones.
	ByName bool
}

// Shows reports whether to draw a part that stays once a stop has asked for it.
func (p *Parts) Shows(name string) bool {
	if p.ByName {
		return p.Names(name)
	}
	return !slices.Contains(p.Hidden, name)
}

// ShowsIf is like Shows, but a part that no stop has asked for must also have something to say.
func (p *Parts) ShowsIf(name string, relevant bool) bool {
	return p.Names(name) || relevant && p.Shows(name)
}

// ShowsHere reports whether to draw a part that a stop shows for itself alone.
func (p *Parts) ShowsHere(name string) bool {
	return p.Wants(name) || !p.ByName && p.Shows(name)
}

// Names reports whether a stop has asked for a part, and none has hidden it since.
func (p *Parts) Names(name string) bool { return slices.Contains(p.Shown, name) }

// Wants reports whether this stop asks for a part. A small stage drops such parts last, and only
// they may replace the picture.
func (p *Parts) Wants(name string) bool { return slices.Contains(p.Wanted, name) }
