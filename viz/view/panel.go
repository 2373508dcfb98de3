package view

import (
	"highwater/explain/subject"
	"highwater/viz/parts/column"
	"highwater/viz/ui"
)

// Button is a control in words, as the page gets it too.
type Button struct {
	Label, Line, Tip string
	Icon             ui.Icon
	On, Off          bool
}

// Panel is what stands around the stage, in the language of the picture.
type Panel struct {
	Part, Title    string
	StopOf         string
	Caption        string
	Clock          string
	Tools          []Button
	Transport      []Button // start, back, play, forward, end
	Navigation     []Button // Back and Next
	Takeaway       string   // shown at the last stop
	News           string   // replaces Caption beside an incident's outcome
	Outcome        string   // its headline, for a frame that has no room for the incident
	LongestCaption string   // room is reserved for it, so that the stage keeps its size
	Question       *Question
	Why            []Why
	Quests         []Button // of a search for other ways to break it
	QuestTitle     string
	Facts          []Fact // of what is selected
	FactsTitle     string
	Alerts         []Alert
	Fork           string // what the learner did, "" in the lesson's own future
	ForkBack       Button
	ActionBar      []Button // Actions and the time jumps
	Goals          []Goal
	Commands       []Button // code spans of the texts that are buttons
	Cure           Button   // shows both outcomes; has no line unless the stop offers a cure

	// Reading asks for few controls: Navigation, the stops, Question and Choices.
	Reading    bool
	Experiment Button        // leads back to reading; Off unless the reader can return there
	Choices    []ChoiceGroup // variants and parameters, each once, where they matter
	Heading    string        // above the caption of a stop with advice

	// Slide, in a presentation, replaces the column and the transport.
	Slide string

	Slider  *Slider
	Picture Button   // switches to the full picture and back; has no line if there is only one
	Links   []Button // to the lesson's advice or its prerequisites
	// InTask keeps room for TaskActions. One without a line is not possible now.
	InTask      bool
	TaskActions []TaskAction

	// Verdict tells how the last question was answered.
	Verdict string
	// Column keeps the scrolling of the words from frame to frame; it may be nil.
	Column *column.Column

	// Incident draws what has happened to a running cluster; nil in other lessons. A frame without
	// room for it beside the stage shows IncidentButton, and Incident instead of the stage while
	// that is on.
	Incident       Screen
	IncidentButton Button
	// OnSandbox marks free play, which shows Incident only while IncidentButton is on. Its
	// verdict is Outcome, in the tone OutcomeTone, with Caption, News and Offers.
	OnSandbox   bool
	OutcomeTone string
	Offers      []Button
}

// Slider is a parameter's values, with the tone of the outcome of each. Without values it only
// keeps its room.
type Slider struct {
	Label  string
	Values []string
	Tones  []subject.Tone
	At     int
}

// TaskAction is a button of a task.
type TaskAction struct {
	// Label is its text, and Name also says which object it is about.
	Label, Name string
	Line        string
	Chosen      bool // it was pressed last
}

// ChoiceGroup is a labelled set of exclusive options.
type ChoiceGroup struct {
	Label   string
	Options []Button
}

// Question is a prediction that is asked for.
type Question struct {
	Text     string
	Answers  []Button // On: chosen
	Right    []bool   // told once it is answered
	Answered bool
	Because  string
}

// Why is one "why?" with its answer and the rule's source.
type Why struct {
	Title, Text, Source string
	Line                string
	Open                bool
	More                string // what opens the chain is called, "" if there is none
	Chain               []Rung // what the answer rests on, if it is open
}

// Rung is one link of the chain behind an answer.
type Rung struct {
	Text, Line string
	End        bool // a setting or a command: nothing is behind it
}

// Fact is a name and a value.
type Fact struct{ Name, Value string }

// Alert is an invariant that is broken.
type Alert struct {
	Text string
}

// Dialog is a list in place of the picture: lessons, keys, or the link of the moment.
type Dialog struct {
	Title string
	Text  string // above the list
	Data  string // to be copied by eye or hand
	Items []Button
	Rows  []Fact
	Close Button
	At    int // the item that has the keyboard
}
