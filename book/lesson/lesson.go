package lesson

import (
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/sim/proofread"
	"highwater/sim/quantity"
)

// Say is a text in the two languages.
type Say struct{ RU, EN string }

// In returns the text in the language, "ru" or "en".
func (s Say) In(lang string) string {
	if lang == "ru" {
		return s.RU
	}
	return s.EN
}

// Lesson is a parsed lesson file.
type Lesson struct {
	Name   string // of the file
	ID     string
	Part   string // the key of the part it belongs to, such as "storage"
	Screen string // the scene that shows it, such as "stage"
	Title  Say
	// Find is the invariant that the lesson breaks, if a search can find other ways to do so.
	Find string
	// Study counts how often that happens in random histories.
	Study string
	// Differs names the section of the known differences that concerns the lesson, if any.
	Differs string
	// ClockRuns is set if the clock starts by itself at the lesson's stop.
	ClockRuns bool
	// History is nil unless LoadHistory has made the lesson.
	History *History

	declaresClock bool
	sceneScreens  []string
	// offersOnlyWritten keeps the general faults out of the menu "What if".
	offersOnlyWritten bool
	// Claim is what the lesson shows, in one or two sentences.
	Claim    Say
	Variants []Variant
	Params   []Param
	Blocks   []Block
	// Sections group the variants of a live scenario by theme.
	Sections []VariantGroup

	verdicts []storedVerdict
	rules    string // the checksum of a level

	translations translations
	limited      bool     // Limit was called
	typed        []string // the clean lines of a file that has only commands, else nil
	// Advise may say why the expectations of a variant fail. It is nil unless its reader sets it.
	Advise func(variant string) proofread.Text
	// secrets are the remarks on the lines from which a secret has been removed.
	secrets   []*Error
	needsStop bool // opened with Load
	skips     bool // SkipImpossible was called

	search *subjectSearch // set in a copy that is played only to look for subjects
}

// Variant is a named set of parameter values.
type Variant struct {
	ID    string
	Title Say
	Set   []Setting
	// Challenge lists the variant among the challenges instead of the presets.
	Challenge bool
	// Unlisted keeps the variant for figures and links: the player does not offer it.
	Unlisted bool
}

// Param is a parameter of the lines: $name stands for its value.
type Param struct {
	Name    string
	Default string
	// Values are what the reader may choose; empty for a parameter that only variants change.
	Values []string
	// Labels are what the values are called, in their order; an empty one speaks for itself.
	Labels []Say
	Title  Say
	// Range has the values that the reader may choose besides those listed, if it has a unit.
	Range quantity.Range
	// Unlisted keeps the parameter for links and figures: the player does not offer it.
	Unlisted bool
	Config   DialConfig
}

// Setting is a parameter's value.
type Setting struct{ Name, Value string }

// Stop is a moment at which the lesson says something.
type Stop struct {
	ID string
	// Step is the position in the timeline: World(Step) is what is being looked at.
	Step int
	Say  Say
	// Focus is what to look at: a broker, b1/t-0/412, p1, m12, cleaner; empty for everything.
	Focus string
	// Why are the reasons that the sentence makes one ask for; nil if the lesson leaves that to
	// what has just happened.
	Why []why.Why
	// Pace scales the time in which the steps up to the stop play; 100 is normal.
	Pace int
	// Ask is a question to predict an answer to before going on.
	Ask *Question
	// Sandbox says that from here on the reader acts by himself.
	Sandbox bool
	// Advice marks the caption as advice for production.
	Advice bool
	// Aliases are other names that lead to this stop.
	Aliases []string
	// Watch says what to look at during the transition to this stop.
	Watch Say
	// Line is the stop in one short sentence: its own line text, or else Watch. It may be empty.
	Line Say
	// WhyQuestion and WhyAnswer are the author's own "Why?" for this stop.
	WhyQuestion, WhyAnswer Say
	// Next names the action that the Next button performs at this stop, if it has a name.
	Next Say
	// Tasks are the goals of a sandbox stop, to be completed in order.
	Tasks []Task
	// Moves are what the reader can do on the picture's objects. At a say stop, a figure waits for
	// one. At the stop of a running clock, they make the lesson a machine.
	Moves []Move
	// Counters are those of a machine.
	Counters []Counter
	// Game is nil unless the stop is that of a machine with cards.
	Game *Game
	// Drill is nil unless a drill block has set the scene.
	Drill *Drill
	// Remedies are the fixes to offer after the stop, in order of preference.
	Remedies []Remedy
	// Incidents are offered until the user's first action. A challenge has none.
	Incidents []Incident
	// Picture is what the stop declares.
	Picture Picture
	// Cure is the change that the stop offers; nil if there is none or it is already in effect.
	Cure *Cure
	// Outcome names the outcome that the picture shows, and Slider the parameter that the reader
	// can move against it. Both may be empty.
	Outcome, Slider string
	// Forecast is the cleanup.policy with which the stop takes the reader's topic, if it does.
	Forecast string
	// Scene is the one that the stop belongs to, and Claim what that scene shows, if it says so.
	Scene subject.Scene
	Claim Say
	// Premise is the note of that scene: the changed rules and settings on which it rests.
	Premise Say

	outcome outcome
	tone    string // of the outcome, as conditions name it
}

// Question asks the reader to predict.
type Question struct {
	Ask     Say
	Answers []Answer
	// Because is said after the answer.
	Because Say
	// Replies has, for each wrong answer, what is said to the learner who chose it.
	Replies []Say
	// Result names the stop whose picture shows the right answer; "" stands for the next one.
	Result string
}

// Answer is one of the choices.
type Answer struct {
	Say   Say
	Right bool
}
