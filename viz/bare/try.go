package bare

import "slices"

// Try is the panel "Try it yourself" under a scene: what the reader can change, and what has come
// of the last change. Its texts have the markup of lessons.
type Try struct {
	// Suggestions are the questions that the scene's author has written.
	Suggestions []Change     `json:"suggestions,omitempty"`
	Settings    []TrySetting `json:"settings,omitempty"`
	// Faults are those of the moment on display. There are none while a Result is shown.
	Faults []Change `json:"faults,omitempty"`
	// Result is nil while the figure shows its scene as told.
	Result *TryResult `json:"result,omitempty"`
}

// Changes lists the suggestions and the values of the settings.
func (t *Try) Changes() []Change {
	changes := slices.Clone(t.Suggestions)
	for _, setting := range t.Settings {
		changes = append(changes, setting.Values...)
	}
	return changes
}

// Change is a button of that panel.
type Change struct {
	Label string `json:"label"`
	Line  string `json:"line"`
}

// TrySetting is a setting with its present value in words, and the values to try in its place.
type TrySetting struct {
	Name    string   `json:"name"`
	Present string   `json:"present"`
	Values  []Change `json:"values"`
}

// TryResult is how a scene ends with one thing changed, beside how it ends as told.
type TryResult struct {
	// Line is the command that shows it again, from any moment of the scene.
	Line string `json:"line"`
	// Cards has the scene as told, and then the try.
	Cards   [2]TryCard `json:"cards"`
	Verdict string     `json:"verdict"`
	// IsSame says that no record ends otherwise.
	IsSame bool `json:"isSame,omitempty"`
	// Parting tells the first step at which the two differ, and opens it. It may be zero.
	Parting Change `json:"parting"`
	// Notes say what the result rests on, such as a move that has become impossible.
	Notes []string `json:"notes,omitempty"`
	// Sandbox is the link that opens the try as a history. It is empty if that would be too long.
	Sandbox string `json:"sandbox,omitempty"`
}

// TryCard is one ending. Its Tone is "bad", "warn" or empty.
type TryCard struct {
	Heading   string   `json:"heading"`
	Sentences []string `json:"sentences"`
	Tone      string   `json:"tone,omitempty"`
}
