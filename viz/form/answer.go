package form

import "highwater/book/link"

// Answer is what the page and the desktop app show for a reader's own problem. Its sentences
// may have `code` and *emphasis*.
type Answer struct {
	// Title stands above the Headline, and says what sort of statement that is.
	Title       string `json:"title"`
	Headline    string `json:"headline"`
	Explanation string `json:"explanation"`
	// Conditions say in one sentence when the headline holds.
	Conditions string `json:"conditions"`
	// Basis says what the answer rests on: a trial on Kafka, the simulator, a source, or nothing.
	Basis string `json:"basis"`
	// Warnings bear on the answer. Remarks only list what a paste had besides.
	Warnings []string `json:"warnings,omitempty"`
	Remarks  []string `json:"remarks,omitempty"`
	// Scene plays the answer. It may be nil.
	Scene *Scene `json:"scene,omitempty"`
	// Symptoms are what the reader may be seeing. Each has only an ID and a title.
	Symptoms []Part `json:"symptoms,omitempty"`
	Parts    []Part `json:"parts,omitempty"`
	// Charts are estimates, which come last and small. ChartNote says what they assume.
	Charts    []Chart `json:"charts,omitempty"`
	ChartNote string  `json:"chartNote"`
	// Details are folded away.
	Details []Section `json:"details,omitempty"`

	Fields []Field `json:"fields,omitempty"`
	// Decides names the field on which the headline rests, or is "".
	Decides string `json:"decides"`
	// Question asks what an ambiguous value means. It may be nil.
	Question *Question `json:"question,omitempty"`
}

// Part is a secondary answer, shown as "Title: Value" above its lines.
type Part struct {
	// ID names a symptom or a cause that the reader can choose, and is otherwise "".
	ID    string   `json:"id,omitempty"`
	Title string   `json:"title"`
	Value string   `json:"value"`
	Tone  Tone     `json:"tone"`
	Lines []string `json:"lines,omitempty"`
	Scene *Scene   `json:"scene,omitempty"`
	// Procedures and Links are those that the lines name.
	Procedures []Procedure `json:"procedures,omitempty"`
	Links      []Link      `json:"links,omitempty"`
	// Basis is "" if the answer's covers this part.
	Basis string `json:"basis,omitempty"`
}

// Tone colours a value. The zero value is neutral.
type Tone string

// The tones.
const (
	Good Tone = "good"
	Bad  Tone = "bad"
)

// Scene is a moment of a lesson or the sandbox, from which it plays.
type Scene struct {
	Label string `json:"label"`
	// Link is a fragment for Session.OpenLink that begins with #lesson=.
	Link string `json:"link"`
	// Note says which of the reader's values the scene uses, and which it had to change.
	Note string `json:"note"`
}

// Page is the scene's address on the site, below the directory of a language.
func (s Scene) Page() string {
	l := link.MustParse(s.Link)
	return l.On(l.Get("lesson") + "/").Readable()
}

// Chart has ranges on one scale from 0 to 1, and may mark a setting's value on it.
type Chart struct {
	Title  string  `json:"title"`
	Bars   []Bar   `json:"bars"`
	Mark   string  `json:"mark"`
	MarkAt float32 `json:"markAt"`
}

// Bar is one range of a chart.
type Bar struct {
	Label string  `json:"label"`
	Value string  `json:"value"`
	Note  string  `json:"note"`
	Least float32 `json:"least"`
	Most  float32 `json:"most"`
}
