package subject

// Cause explains a broken promise of a level.
type Cause struct {
	// Name has a few words, Text is the line, and Because the rule behind it.
	Name, Text, Because string
	// Scene is the one that teaches it, as LESSON/SCENE, or empty.
	Scene string
}
