package app

import (
	"highwater/book/course"
	"highwater/book/lessonfile"
	"highwater/viz/app/reasons"
	"highwater/viz/app/screens"
	"highwater/viz/bare"
	"highwater/viz/form"
	"highwater/viz/parts/stepview"
	"highwater/viz/words/incident"
)

// Status is everything that a page or a screen reader needs to show the moment without the
// picture. All texts are in the session's language and are ready to be shown; fields named Line
// hold the line that Session.Do understands.
type Status struct {
	Version int    `json:"v"`       // grows by one with each change of the record's content
	Lang    string `json:"lang"`    // "ru" or "en"
	Theme   string `json:"theme"`   // as asked for: "light", "dark" or "auto"
	Dark    bool   `json:"dark"`    // what it came to
	Motion  string `json:"motion"`  // "full", "none" or "auto"
	Reduced bool   `json:"reduced"` // what it came to
	UI      string `json:"ui"`      // "figure", "player", "lab" or "bare"
	// ThemeName is the theme in use: "light", "dark", "high" or "night".
	ThemeName string `json:"themeName"`
	Panel     string `json:"panel"` // "", "lessons", "keys", "link", "verbs" or "incident"
	// Keys are the shortcuts as they are shown, and what each does.
	Keys [][2]string `json:"keys"`

	Lesson   string       `json:"lesson"`
	Part     string       `json:"part"`  // heading of the lesson's group
	Title    string       `json:"title"` // what the lesson says, in one line
	Claim    string       `json:"claim"` // the same as a full sentence, for a description
	Lessons  []LessonItem `json:"lessons"`
	Before   *LessonItem  `json:"before,omitempty"` // the lesson before this one on its route
	After    *LessonItem  `json:"after,omitempty"`  // and the one after it
	Variant  string       `json:"variant"`
	Variants []Choice     `json:"variants"`         // empty if the lesson has only one
	Compare  bool         `json:"compare"`          // two variants side by side
	Beside   *Choice      `json:"beside,omitempty"` // shows both, or one again

	Route *course.Place `json:"route,omitempty"` // nil if the lesson is on no route
	Visit course.Visit  `json:"visit"`

	Stops     []StopItem `json:"stops"`
	Stop      string     `json:"stop"`      // id of the last stop reached, "" before the first
	StopIndex int        `json:"stopIndex"` // its index in Stops, -1 before the first
	Step      int        `json:"step"`      // last step that is complete
	AtEnd     bool       `json:"atEnd"`     // the last stop is reached: the next lesson may come
	Steps     int        `json:"steps"`
	Beat      float64    `json:"beat"` // the playhead
	Beats     float64    `json:"beats"`
	Playing   bool       `json:"playing"`
	Speed     float64    `json:"speed"`
	ValueText string     `json:"valueText"` // the playhead in words, for aria-valuetext
	Clock     string     `json:"clock"`     // simulated time since the start, in words
	Lanes     []Lane     `json:"lanes"`     // what lasts, under the timeline; only at rest
	Chosen    []float64  `json:"chosen"`    // when something happens to the selected thing

	Caption string   `json:"caption"`
	Named   []string `json:"named"`  // words of the caption that name something in the picture
	Caused  string   `json:"caused"` // the line or event that made the step

	Why      []reasons.Answer `json:"why"`
	Question *Question        `json:"question,omitempty"`

	Try        []Control `json:"try"`        // values of the lesson's parameter
	QuestTitle string    `json:"questTitle"` // what a search may find, is doing, or has found
	Quests     []Control `json:"quests"`
	Quest      *Quest    `json:"quest,omitempty"` // the search that is to go on
	Transport  []Control `json:"transport"`       // start, back, play, forward, end
	Settings   []Control `json:"settings"`        // language, theme, motion
	Verbs      []Control `json:"verbs"`           // what can be done to the selected thing now

	Selected   *screens.Selected `json:"selected"`   // nil if nothing is selected
	Tables     []Table           `json:"tables"`     // one a replica; rebuilt only at rest
	Invariants []Check           `json:"invariants"` // the broken ones

	Navigation []Control `json:"navigation"` // Back and Next
	Scenario   string    `json:"scenario"`   // the lesson's setting
	Takeaway   string    `json:"takeaway"`   // the claim, at the last stop only
	Task       string    `json:"task"`       // the closing exercise, after the first action
	Commands   []string  `json:"commands"`   // code spans that can be run
	Differs    string    `json:"differs"`    // section of the known differences, "" if none
	Terms      []Term    `json:"terms"`      // glossary terms in the texts on screen; only at rest

	// Experimenting is false while the lesson is read, when a front end shows few controls.
	Experimenting bool          `json:"experimenting"`
	Experiment    Control       `json:"experiment"` // leads back to reading
	Choices       []ChoiceGroup `json:"choices"`    // Variants and Try, where they matter
	Heading       string        `json:"heading"`    // above the caption of a stop with advice

	// Cure, at a stop that offers one, shows both outcomes; it is on while they are shown.
	Cure *Control `json:"cure,omitempty"`

	Menu      *Menu     `json:"menu"`      // nil if none is open
	ActionBar []Control `json:"actionBar"` // Actions and the time jumps
	Goals     []Goal    `json:"goals"`     // the tasks of the closing stop
	Solved    bool      `json:"solved"`    // all of them are done

	// Headline is the open goal, or the last result, to be shown larger than the caption.
	Headline string `json:"headline,omitempty"`
	// InTask is set while a task offers only TaskActions, which the picture draws too.
	InTask      bool      `json:"inTask,omitempty"`
	TaskActions []Control `json:"taskActions,omitempty"`

	// Outcome is the largest text of the picture.
	Outcome string  `json:"outcome,omitempty"`
	Slider  *Slider `json:"slider,omitempty"`
	// Form is what the reader can type, and Topic opens or closes the form for their own topic.
	Form  *form.Form `json:"form,omitempty"`
	Topic *Control   `json:"topic,omitempty"`
	// Picture switches between the subject and the full picture, in a lesson that has both.
	Picture *Control `json:"picture,omitempty"`
	// KeyColours pairs each code span that names a customer, or a key of the subject, with its
	// colour, as #RRGGBB.
	KeyColours [][2]string `json:"keyColours,omitempty"`
	// Verdict tells how the last question was answered, until the stop after it is left.
	Verdict string `json:"verdict,omitempty"`
	// Advice, at the last stop, opens the advice that Next has passed by.
	Advice *Control `json:"advice,omitempty"`

	Figure *Figure `json:"figure,omitempty"` // only if the layout is bare

	Board *bare.Board `json:"board,omitempty"` // only on the lesson page of a machine with cards

	Incident *incident.Panel `json:"incident,omitempty"` // only while the clock runs by itself
	// News, if set, replaces Caption while the incident's outcome is in view.
	News string `json:"news,omitempty"`

	Turn *stepview.Report `json:"turn,omitempty"` // only in "Step by step"
	// HasNoSteps says that the present scene offers none.
	HasNoSteps bool `json:"hasNoSteps,omitempty"`

	// History has the lines of a file of commands, or of the run in the sandbox.
	History *lessonfile.Editor `json:"history,omitempty"`
	Sandbox *Sandbox           `json:"sandbox,omitempty"`

	Transcript []TranscriptItem `json:"transcript"`
	Fork       *Fork            `json:"fork,omitempty"` // the learner's own future, if he made one
	Left       string           `json:"left"`           // what a new value left behind, for undo
	CanUndo    bool             `json:"canUndo"`
	Console    Console          `json:"console"`

	Link        string `json:"link"`        // "#lesson=…" of exactly this moment
	Description string `json:"description"` // the picture in words
	Alert       string `json:"alert"`       // a broken invariant or an unreadable link
	// Said is to be announced when SaidID has changed: where the keys have led to.
	Said   string `json:"said"`
	SaidID int    `json:"saidId"`
}

// LessonItem is one entry of the list of lessons.
type LessonItem struct {
	ID      string `json:"id"`
	Part    string `json:"part"`
	Title   string `json:"title"`
	Stops   int    `json:"stops"`
	Line    string `json:"line"`
	Current bool   `json:"current"`
}

// Choice is one of several exclusive values.
type Choice struct {
	ID    string `json:"id"`
	Label string `json:"label"`
	Line  string `json:"line"`
	On    bool   `json:"on"`
}

// StopItem is one stop of the lesson.
type StopItem struct {
	ID     string  `json:"id"`
	Title  string  `json:"title"`
	Step   int     `json:"step"`
	Beat   float64 `json:"beat"`
	Line   string  `json:"line"`
	Passed bool    `json:"passed"`
	// Aside marks advice that Next passes by. Status.Advice leads to it.
	Aside bool `json:"aside,omitempty"`
}

// Lane is the life of one node under the timeline.
type Lane struct {
	Name  string     `json:"name"`
	Spans []LaneSpan `json:"spans"`
	Marks []LaneMark `json:"marks"`
}

// LaneSpan is something that lasts. Tone is the name of a pair of colours.
type LaneSpan struct {
	From  float64 `json:"from"`
	To    float64 `json:"to"`
	Tone  string  `json:"tone"`
	Label string  `json:"label"`
}

// LaneMark is a moment.
type LaneMark struct {
	At   float64 `json:"at"`
	Tone string  `json:"tone"`
}

// Question is the lesson's prediction.
type Question struct {
	ID       string   `json:"id"`
	Text     string   `json:"text"`
	Answers  []Answer `json:"answers"`
	Answered bool     `json:"answered"`
	Skip     string   `json:"skip"`   // line that skips it
	Reveal   string   `json:"reveal"` // said after the answer
}

// Answer is one possible answer; Chosen and Right are told only after an answer or a skip.
type Answer struct {
	Text   string `json:"text"`
	Line   string `json:"line"`
	Chosen bool   `json:"chosen"`
	Right  bool   `json:"right"`
	Reply  string `json:"reply"` // to the learner who chose it, if it is wrong; said before Reveal
}

// Control is a button: its words, its line, and why it cannot be pressed now.
type Control struct {
	ID     string `json:"id"`
	Label  string `json:"label"`
	Short  string `json:"short"` // what a small button shows instead of the label, "" if an icon
	Line   string `json:"line"`
	Keys   string `json:"keys"` // shortcut in words, "" if none
	On     bool   `json:"on"`
	Off    bool   `json:"off"`    // drawn, but does nothing
	Reason string `json:"reason"` // why it is off
}

// Table is screens.Table, for the front ends, which cannot import that package.
type Table = screens.Table

// Row is one of a Table.
type Row = screens.Row

// Check is an invariant that is broken.
type Check struct {
	Name string `json:"name"`
	Text string `json:"text"`
}

// TranscriptItem is one step in words.
type TranscriptItem struct {
	Step    int    `json:"step"`
	Text    string `json:"text"`
	Line    string `json:"line"`
	Link    string `json:"link"` // of the moment
	Stop    bool   `json:"stop"`
	Current bool   `json:"current"`
}

// Fork tells that the learner acted and what he did.
type Fork struct {
	Step  int      `json:"step"`  // where the timelines part
	Lines []string `json:"lines"` // what he did
	Back  string   `json:"back"`  // line that returns to the lesson's own future
}

// Console is the last line typed and its answer.
type Console struct {
	Line   string `json:"line"`
	Output string `json:"output"`
	Error  string `json:"error"`
	// Tabular says that Output is in columns, which wrapping would destroy.
	Tabular bool `json:"tabular,omitempty"`
}
