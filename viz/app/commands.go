package app

import (
	"highwater/sim/line"
	"highwater/viz/app/player"
)

// command is how the session performs a verb that does not act on the cluster.
type command struct {
	do func(s *Session, l line.Line) error
	// showsControls keeps the playback controls from vanishing when they leave a sandbox stop.
	showsControls bool
	// closesReplay marks a verb that changes the history or the picture.
	closesReplay bool
	// closesTry marks any other verb that is meant for a figure's scene as told.
	closesTry bool
	// edits marks a verb that changes a history's lines without a command of the cluster.
	edits bool
	// closesForm marks a move to a moment, whose caption a producer's form would hide.
	closesForm bool
	// keepsMenu leaves an open menu open.
	keepsMenu bool
	// keepsSteps stays in "Step by step".
	keepsSteps bool
	// errorInCaption marks a verb of the sandbox's toolbar, beside which no console may be open.
	errorInCaption bool
	// needsClock marks a verb that is refused unless the run's clock can go on.
	needsClock bool
}

// commands has a row for each verb of line.OnSession, and for the verbs of a lesson file that
// also work in a session.
var commands map[string]command

func init() { // the rows refer back to the table
	commands = map[string]command{
		"play":   {do: (*Session).play, showsControls: true},
		"pause":  {do: moves((*player.Playhead).Pause), keepsSteps: true},
		"toggle": {do: (*Session).toggle, showsControls: true},
		"step":   {do: byStep(1), showsControls: true, closesForm: true},
		"back":   {do: byStep(-1), showsControls: true, closesForm: true},
		"next":   {do: byStop(1), closesForm: true},
		"prev":   {do: byStop(-1), closesForm: true},
		"begin":  {do: withoutArguments((*Session).begin), showsControls: true, closesForm: true},
		"end": {do: moves(func(p *player.Playhead) { p.Rest(p.Run.Plan.Total) }),
			closesForm: true},
		"seek":   {do: (*Session).seek, closesForm: true},
		"speed":  {do: withValue("factor", (*Session).setSpeed), showsControls: true},
		"steps":  {do: (*Session).stepThrough, keepsSteps: true},
		"rewind": {do: (*Session).rewind, needsClock: true},
		"skip":   {do: withValue("wait", (*Session).skipWait), needsClock: true},
		"follow": {do: withDirection((*Session).event)},

		"undo":   {do: withoutArguments((*Session).undo), closesReplay: true, edits: true},
		"redo":   {do: withoutArguments((*Session).redo), closesReplay: true, edits: true},
		"future": {do: moves((*player.Playhead).ReturnToLesson), closesReplay: true, edits: true},

		"lesson":   {do: withValue("lesson", (*Session).openLesson)},
		"lines":    {do: withoutArguments((*Session).openAsLines), keepsSteps: true},
		"link":     {do: withValue("link", (*Session).followLink)},
		"variant":  {do: withValue("name", (*Session).setVariant), closesReplay: true},
		"set":      {do: (*Session).set, closesReplay: true},
		"compare":  {do: withValue("variant", (*Session).compare), closesReplay: true},
		"drill":    {do: (*Session).editDrill, closesReplay: true},
		"forecast": {do: (*Session).forecast, closesReplay: true},
		"tune":     {do: (*Session).tune, closesReplay: true},
		"slide":    {do: (*Session).slide, closesTry: true},
		"cure":     {do: withoutArguments((*Session).toggleCure)},
		"fix":      {do: (*Session).fix, errorInCaption: true},
		"again":    {do: (*Session).again, errorInCaption: true},
		"guess":    {do: withValue("state", (*Session).guess), needsClock: true},
		"incident": {do: withValue("name", (*Session).startIncident), closesReplay: true,
			errorInCaption: true},
		"repair": {do: withValue("name", (*Session).repair), closesReplay: true,
			errorInCaption: true, needsClock: true},
		"move":    {do: (*Session).move, errorInCaption: true},
		"machine": {do: (*Session).operateMachine, closesReplay: true, errorInCaption: true},
		"add": {do: withValue("what", (*Session).addToSandbox), closesReplay: true,
			errorInCaption: true, needsClock: true},

		"answer":     {do: (*Session).answer},
		"why":        {do: sets("key", (*Session).toggleOpened)},
		"experiment": {do: withValue("state", (*Session).setExperiment)},
		"picture":    {do: sets("extent", (*Session).setExtent), keepsSteps: true},
		"find":       {do: withoutArguments((*Session).find)},
		"sweep":      {do: withoutArguments((*Session).sweep)},
		"roll":       {do: (*Session).roll},

		"select": {do: withValue("thing", (*Session).pick)},
		"hover":  {do: withValue("thing", (*Session).point), keepsMenu: true, keepsSteps: true},
		"walk":   {do: withDirection((*Session).walk), keepsMenu: true},
		"menu":   {do: (*Session).menuCommand, keepsMenu: true},
		"panel":  {do: withValue("name", (*Session).openList), keepsMenu: true, keepsSteps: true},
		"view":   {do: (*Session).zoomTo, closesReplay: true, errorInCaption: true},
		"zoom":   {do: sets("how", (*Session).zoom)},
		"scroll": {do: withValue("dx", (*Session).scroll)},

		"lang":    {do: (*Session).switchLang, keepsSteps: true},
		"theme":   {do: sets("theme", (*Session).setTheme), keepsMenu: true, keepsSteps: true},
		"motion":  {do: sets("motion", (*Session).setMotion), keepsSteps: true},
		"ui":      {do: withValue("ui", (*Session).setLayout), closesTry: true},
		"colours": {do: (*Session).setColours, keepsSteps: true},
	}
}

// handler is the do of a command. The functions below adapt methods to it.
type handler = func(*Session, line.Line) error

func withoutArguments(do func(*Session) error) handler {
	return func(s *Session, _ line.Line) error { return do(s) }
}

func withValue(name string, do func(*Session, string) error) handler {
	return func(s *Session, l line.Line) error { return do(s, l.Value(name)) }
}

// withDirection passes 1, or -1 for way=prev.
func withDirection(do func(*Session, int) error) handler {
	return func(s *Session, l line.Line) error {
		if l.Value("way") == "prev" {
			return do(s, -1)
		}
		return do(s, 1)
	}
}

// sets passes a value that the grammar has checked.
func sets(name string, do func(*Session, string)) handler {
	return func(s *Session, l line.Line) error {
		do(s, l.Value(name))
		return nil
	}
}

func moves(do func(*player.Playhead)) handler {
	return func(s *Session, _ line.Line) error {
		do(&s.playhead)
		return nil
	}
}

func byStep(direction int) handler {
	return func(s *Session, l line.Line) error {
		s.noteClock(s.playhead.StepBy(direction * int(max(l.Number("steps", 1), 1))))
		return nil
	}
}

func byStop(direction int) handler {
	return func(s *Session, _ line.Line) error {
		if direction > 0 && (s.playhead.Finish() || s.playhead.Hurry(s.lang)) {
			return nil
		}
		s.playhead.Settle()
		s.changed() // the stop that is being left counts as visited
		s.playhead.StopBy(direction, s.lang)
		return nil
	}
}
