package article

import (
	"slices"

	"highwater/book/lesson"
	"highwater/viz/app"
)

// Live is a figure in a session of its own, for a reader that plays it instead of recording it.
type Live struct {
	Session *app.Session
	// Link opens the figure in that session, at its still.
	Link string
	// Source is its block, and File the path of its lesson if that is the author's own file.
	Source, File string
	// IsInline says that a block holds its lesson.
	IsInline bool
	// Scene is what Figure.Scene returns.
	Scene   string
	Caption string
	// Theme is empty unless the block forces one.
	Theme string

	// Question is asked at the stop Hold. It may be nil, and so may Task.
	Question *Question
	Hold     string
	Task     *lesson.Task
	// AsksFirst puts the question before the picture.
	AsksFirst bool
	// Goal is the text of Task, and Lang the figure's language.
	Goal, Lang string
	// Typed names the parameter of the control, if the reader can type its value.
	Typed     string
	IsMachine bool
	HasLines  bool
	IsStepped bool
	// PlaysThrough says that it does not wait at its decisions when it plays by itself.
	PlaysThrough bool

	figure *Figure
	// texts and spare give its stills their sessions.
	texts string
	spare Sessions
}

// Open checks one figure, and returns it ready to play. If its block has mistakes, the error is
// Problems. Open and Err must not run at the same time; each Live is independent of both.
func (d *Document) Open(index int, o Options) (*Live, error) {
	o.NoWarnings = true
	if err := d.prepare(&o); err != nil {
		return nil, err
	}
	f := d.Figures[index]
	var session *app.Session
	if f.holder != nil || f.value("lesson") != "" {
		var err error
		session, err = d.checkLesson([]*Figure{f}, o)
		if err != nil {
			return nil, err
		}
	}
	if !f.hasLink() {
		return nil, d.named(slices.Clone(f.problems))
	}
	d.gatherMomentsOf(f)
	// A window draws no stills for a block's moments, so the figure itself must show its outcome.
	playsThrough := f.value("plays") != "" || f.sleeps()
	l := &Live{Session: session, Link: f.paced(f.link).With("lang", f.lang).String(),
		Source: f.Source, IsInline: f.holder != nil, Scene: f.Scene(), Caption: f.value("caption"),
		Theme: f.forcedTheme(), Question: f.question, Hold: f.hold, Task: f.task, Lang: f.lang,
		Typed: f.typed, IsMachine: f.machine, HasLines: f.hasLines(), AsksFirst: f.asksFirst(),
		IsStepped: f.IsStepped(), PlaysThrough: playsThrough, figure: f, texts: o.Texts}
	if f.isOwn() && !l.IsInline {
		l.File = f.source.own.Name
	}
	if f.task != nil {
		l.Goal = f.goal()
	}
	return l, session.OpenLink(l.Link)
}

// Err checks the links into the figures that have been opened, and returns all Problems, or nil.
func (d *Document) Err() error {
	for i := range d.links {
		d.leadLink(&d.links[i])
	}
	for _, l := range d.links {
		d.checkLink(l)
	}
	return d.err()
}

// Moments are those that the figure's block names, and then those of its cues.
func (l *Live) Moments() []Moment { return l.figure.Moments }

// Line is the text under the picture for a stop of the session's run.
func (l *Live) Line(stop string) string {
	run := l.Session.History()
	for i := range run.Stops {
		if run.Stops[i].ID == stop {
			return l.figure.shownLine(run, &run.Stops[i])
		}
	}
	return ""
}
