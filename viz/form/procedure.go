package form

// Procedure is a repair that can lose data, in one language.
type Procedure struct {
	// Name is stable, and is the procedure's anchor on the page of procedures.
	Name  string `json:"name"`
	Title string `json:"title"`
	// When says what it is for.
	When string `json:"when"`
	// Basis names the releases that it fits, and says where it was tried or that it only explains.
	Basis  string  `json:"basis"`
	Stages []Stage `json:"stages"`
	// Scene shows a loss. It may be nil.
	Scene *Scene `json:"scene,omitempty"`
}

// Stage is a titled part of a procedure.
type Stage struct {
	// Kind is variables, checks, steps, cost, proofs or skipped. In an explanation, steps is one
	// paragraph on what the repair does.
	Kind  string `json:"kind"`
	Title string `json:"title"`
	Steps []Step `json:"steps"`
}

// Numbered reports whether the stage's steps are referred to by number.
func (s Stage) Numbered() bool { return s.Kind == "steps" && len(s.Steps) > 1 }

// Step is an instruction, and the shell commands that carry it out.
type Step struct {
	Text     string   `json:"text"`
	Commands []string `json:"commands,omitempty"`
}

// Link leads to another product's documentation.
type Link struct {
	Label string `json:"label"`
	URL   string `json:"url"`
}
