package fit

// Feet are the heights that actors keep free at their lower edge, for their buttons. They are not
// changed once a layout has used them, so a pointer identifies them. nil stands for none.
type Feet map[string]float32

// Of is the height for an actor, which may go by several names.
func (f *Feet) Of(names ...string) (height float32) {
	if f == nil {
		return 0
	}
	for _, name := range names {
		height = max(height, (*f)[name])
	}
	return height
}

// Highest is the most that any actor keeps.
func (f *Feet) Highest() (height float32) {
	if f == nil {
		return 0
	}
	for _, own := range *f {
		height = max(height, own)
	}
	return height
}
