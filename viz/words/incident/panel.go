package incident

// Panel is the account of a running cluster, for a front end to show beside the picture. Its texts
// are in the session's language and may contain `code` spans; a Line is a command for the session.
type Panel struct {
	// Outcome and Again are nil until something has happened, and Table unless two runs are shown.
	Outcome *Card  `json:"outcome"`
	Again   *Again `json:"again"`
	Table   *Table `json:"table"`
	// Repairs end the faults of the moment on display.
	Repairs []Choice `json:"repairs,omitempty"`
	// RepairsTitle replaces their usual title while the first is the next step of a drill.
	RepairsTitle string `json:"repairsTitle,omitempty"`

	Damage   []Damage   `json:"damage"`   // at the moment on display
	Entries  []Entry    `json:"entries"`  // oldest first
	Omitted  string     `json:"omitted"`  // says that older entries were dropped, if they were
	Upcoming []Upcoming `json:"upcoming"` // soonest first
	// Charts are for programs that read the status; no front end draws them.
	Charts []Chart `json:"charts"`
	// Marks are the user's actions, as indexes into the values of every chart.
	Marks []int `json:"marks"`

	Starters []Starter `json:"starters,omitempty"`
}

// Entry is one important event, or one action of the user.
type Entry struct {
	ID   string `json:"id"`   // stays the same while the history goes on
	Time string `json:"time"` // since the cluster started, such as 1:07
	Tone string `json:"tone"` // "action", "event", "warning" or "damage"
	Text string `json:"text"`
	Line string `json:"line"` // rewinds to it
	// Later is set if the entry lies after the moment on display.
	Later bool `json:"later"`
	Why   Why  `json:"why"`
}

// Why is an explanation that opens on request.
type Why struct {
	Line string `json:"line"` // opens or closes it; empty if there is nothing to explain
	// Reasons are set while it is open: the nearest cause first, down to a config or a command.
	Reasons []string `json:"reasons"`
}

// Damage is all records that suffered the same damage for the same reason.
type Damage struct {
	// Kind is "lost", "duplicated", "reordered", "skipped", "reread", "resurrected" or "blocked".
	Kind  string `json:"kind"`
	Text  string `json:"text"`  // what happened, and to which records
	Cause string `json:"cause"` // the config or action that decided it
	// Folded is set while Text is hidden, because the outcome's headline says the same.
	Folded bool `json:"folded,omitempty"`
	// ListLine opens or closes the list of records. Records is set while it is open.
	ListLine string   `json:"listLine"`
	Records  []Record `json:"records"`
}

// Record is one damaged record, or a run of them.
type Record struct {
	Text string `json:"text"`
	Line string `json:"line"` // rewinds to the moment of the damage, and explains it
}

// Upcoming is something that will happen unless the user acts.
type Upcoming struct {
	Text string `json:"text"`
	Line string `json:"line"` // skips there
}

// Chart is one simulated value for each of the last seconds.
type Chart struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	Help  string `json:"help"` // what the value is
	Now   string `json:"now"`  // the latest value, with its unit
	// Values are oldest first, and equally many in every chart. NoValue is a gap.
	Values []int64 `json:"values"`
	Max    int64   `json:"max"` // the top of the scale, at least 1
}

// NoValue stands in a chart for a second without a measurement.
const NoValue = -1
