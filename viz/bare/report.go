package bare

// Report is all that a figure's player needs to know at one moment, besides the picture: its stops,
// its caption and what can be pressed. For example, it says that the figure rests at the stop
// "lost", and that its slider has five values.
//
// The page and the window both play from it, so they offer the same presses. Its texts are plain,
// except Caption and those of Goal.
type Report struct {
	Lesson string `json:"lesson"`
	Title  string `json:"title"`
	Stops  []Stop `json:"stops"` // of the range
	Still  string `json:"still"` // the stop that stands for the figure
	// Stop is the last one reached, and Step the last that is complete.
	Stop    string  `json:"stop"`
	Step    int     `json:"step"`
	Beat    float32 `json:"beat"`
	Playing bool    `json:"playing"`
	Caption string  `json:"caption"`
	Link    string  `json:"link"`
	// Own is set once the reader has run commands, and Endless if the clock runs by itself.
	Own     bool `json:"own"`
	Endless bool `json:"endless"`

	Control *Control `json:"control,omitempty"`
	Goal    *Goal    `json:"goal,omitempty"` // of its task
	Offer   Offer    `json:"offer"`
	// Try is nil until the player has sent "again offers", or a try is shown.
	Try *Try `json:"try,omitempty"`

	// A page knows these. IsBare is false for a session that shows a whole lesson.
	Lang, Theme string `json:"-"`
	IsBare      bool   `json:"-"`
	// ControlsFrom is how much of the last frame's height, in points, tells its story without the
	// buttons and strips below. It is 0 if all of it does.
	ControlsFrom float32 `json:"-"`
}

// Offer is what the last frame lets the reader do.
type Offer struct {
	Moves []Move `json:"moves,omitempty"`
	// Menu has the rarer actions of a level or a step. They have no Targets.
	Menu []Move `json:"menu,omitempty"`
	// Machine is nil unless the figure is one.
	Machine *Machine `json:"machine,omitempty"`
	// Picture tells what is drawn, for a screen reader. A scene in motion has only its note.
	Picture string `json:"picture,omitempty"`
	// Facts has the message's fields or the decision's test, in a figure that shows steps.
	Facts string `json:"facts,omitempty"`
	// TimeBar is where a machine with cards has drawn its own. The play button goes to its left.
	TimeBar *Box `json:"timeBar,omitempty"`
	// HasNoSteps says that its scene offers no "Step by step".
	HasNoSteps bool `json:"hasNoSteps,omitempty"`
	// Steps is nil unless the figure shows them. Moves then has their links.
	Steps *Steps `json:"steps,omitempty"`
}

// Steps says how a figure's steps can be left. While it shows them, its Stops are the presses.
type Steps struct {
	// Closes is set if the reader has opened them, so that "steps off" brings the figure back.
	Closes bool `json:"closes,omitempty"`
	// Escape is the command that closes an open sheet, or else the steps, if they close.
	Escape string `json:"escape,omitempty"`
	// IsBranch is set in a "What if", from whose start "steps back" returns to the real history.
	IsBranch bool `json:"isBranch,omitempty"`
}

// Stop is a moment at which a figure rests.
type Stop struct {
	ID    string  `json:"id"`
	Title string  `json:"title"`
	Beat  float32 `json:"beat"`
	// Action is the line on the way to it. Without one, its Title is shown there.
	Action string `json:"action,omitempty"`
	// Waits is set if the figure goes on only when the reader has decided.
	Waits bool `json:"waits,omitempty"`
	// Forks is set if the reader has several moves to choose from.
	Forks bool `json:"forks,omitempty"`
	// Concludes is set at the stop from which the picture has the outcome that the control's card
	// or button tells. That may come before the still.
	Concludes bool `json:"concludes,omitempty"`
}

// Box is the left, top, width and height of a place, in shares of the picture.
type Box [4]float32

// Move is something that the reader can do on an object of the picture.
type Move struct {
	Line string `json:"line"`
	Name string `json:"name"`
	// Targets are the places that take a press. The last one is its button, if it has one.
	Targets []Box `json:"targets"`
	// Grip is the place of what can be dragged to the target.
	Grip *Box `json:"grip,omitempty"`
	// Choice is the command with which it sets the figure's control, if it does.
	Choice string `json:"choice,omitempty"`
	// Setting is set for the values of a machine's setting, and Chosen for the one in effect.
	Setting bool `json:"setting,omitempty"`
	Chosen  bool `json:"chosen,omitempty"`
	// Unavailable is set while it is greyed, because a replay or the ghost has the controls.
	Unavailable bool `json:"unavailable,omitempty"`
}

// Machine is the state of a machine in words.
type Machine struct {
	// Line says what to do, or what has come of it.
	Line string `json:"line"`
	// State tells the counters and the dares.
	State string `json:"state"`
	// Game is nil unless it has cards. Its picture then has the line too.
	Game *Game `json:"game,omitempty"`
}

// Game is the state of a machine with cards.
type Game struct {
	// Second is the place on a time bar of so many Seconds, and Time that place in words.
	Second  int    `json:"second"`
	Seconds int    `json:"seconds"`
	Time    string `json:"time"`
	// Tour is the link that plays the reader's moves, if there are any.
	Tour string `json:"tour,omitempty"`
	// HasAccident is set once the world on screen has come to harm.
	HasAccident bool `json:"hasAccident,omitempty"`
	// Level is nil unless the machine is one.
	Level *Level `json:"level,omitempty"`
	// HasStopBehind and HasStopAhead say whether "machine back" and "machine forward" are offered.
	HasStopBehind bool `json:"hasStopBehind,omitempty"`
	HasStopAhead  bool `json:"hasStopAhead,omitempty"`
	// Speech is nil in the recordings of earlier releases.
	Speech *Speech `json:"speech,omitempty"`
	// IsUnderWay is set while moves, or the ending that they lead to, lie ahead.
	IsUnderWay bool `json:"-"`
	// HasNext is set while "machine next" has something to show.
	HasNext bool `json:"-"`
	// Coming is the line of the button that a replay presses next, in ComingIn milliseconds.
	Coming   string `json:"-"`
	ComingIn int64  `json:"-"`
}

// Speech is a game's moment in sentences that each stand alone, so that a screen reader can be told
// only the new ones: the Results, then the Move and the machine's line, and then the Details.
type Speech struct {
	// Stop is the time of the last move's latest stop in milliseconds, or 0 before its first.
	Stop    int64    `json:"stop,omitempty"`
	Results []string `json:"results,omitempty"`
	// Move is empty if the reader has just made it.
	Move    string   `json:"move,omitempty"`
	Details []string `json:"details,omitempty"`
}

// Level is the state of a level.
type Level struct {
	// Progress is the link that opens what the reader has chosen, tried and won.
	Progress string `json:"progress"`
	// Scene teaches the accident on screen, as LESSON/SCENE. It is empty without one.
	Scene string `json:"scene,omitempty"`
}

// Board tells a lesson's page which parts of such a machine its picture has room for.
type Board struct {
	HasBar bool `json:"hasBar"`
	// HasLine is set if it has the line, the dare or the title, and their buttons.
	HasLine bool  `json:"hasLine"`
	Game    *Game `json:"game"`
	// Dare is the ID of the open goal that is on offer, if there is one.
	Dare string `json:"dare"`
}

// StopIDs names the stops of the range.
func (r Report) StopIDs() (ids []string) {
	for _, stop := range r.Stops {
		ids = append(ids, stop.ID)
	}
	return ids
}

// Control is the parameter that the reader can change.
type Control struct {
	Name      string     `json:"-"` // of the parameter
	Label     string     `json:"label"`
	Positions []Position `json:"positions"`
	// At is the position in effect, or -1 for a value between two. Value is that value in words,
	// and Choice its command.
	At     int    `json:"at"`
	Value  string `json:"value"`
	Choice string `json:"choice"`
	// Handle is where the picture draws the control. Without it, the page adds a track, unless the
	// value is chosen ByMoves.
	Handle  *Handle `json:"handle,omitempty"`
	ByMoves bool    `json:"byMoves,omitempty"`
}

// Position is a listed value of a control, with the outcome that the simulation gives for it.
type Position struct {
	Label   string `json:"label"`
	Line    string `json:"line"`
	Outcome string `json:"outcome"`
	Tone    string `json:"tone"`
}

// Handle is where a picture draws a slider, so that a page can lay its own control over it.
type Handle struct {
	// Rail is the left, top, width and height of the axis, in shares of the picture.
	Rail Box `json:"rail"`
	// Places has the share of the axis at which each value stands.
	Places []float32 `json:"places"`
	// Form is "switch", "buttons" or "arrows" for a control that is pressed, and fills Rail evenly:
	// arrows from the top, and the others from the left.
	Form string `json:"form,omitempty"`
	// Preview is the stop that shows what an arrow would do, or after which the values' runs part.
	// A press, or the release of a handle, plays on from it.
	Preview string `json:"preview,omitempty"`
	// Awaited is set if the figure waits at Preview for a press of this control, and has no moves.
	Awaited bool `json:"awaited,omitempty"`
	// Share is where the handle stands on the rail.
	Share float32 `json:"share,omitempty"`
}

// Goal is the state of a task.
type Goal struct {
	Done     bool   `json:"done"`
	Result   string `json:"result"`
	Feedback string `json:"feedback"`
	UndoLine string `json:"undoLine"`
}
