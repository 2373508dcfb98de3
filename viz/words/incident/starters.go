package incident

// Starter is a ready-made incident, which the panel offers until the user's first action.
type Starter struct {
	ID   string `json:"id"`
	Text string `json:"text"`
	Line string `json:"line"` // performs it
}
