package subject

// Tone is how an outcome is judged.
type Tone string

// The tones. An outcome without one is a plain measurement.
const (
	Plain Tone = ""
	Good  Tone = "good"
	Warn  Tone = "warn"
	Bad   Tone = "bad"
)

// Outcome is the large text in a picture that says how its story has ended, in one language. For
// example, it is "Order lost", in red, inside broker 2.
//
// The lesson declares the possible ones, and the simulated facts choose among them. The zero
// Outcome is none.
type Outcome struct {
	// Text is the large line. Note is the small one above it, and may be empty.
	Text, Note string
	Tone       Tone
	// Owner is the client, broker or topic inside which it stands, or empty.
	Owner string
	// Large is set where its scene asks for that.
	Large bool
}
