package site

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"

	"highwater/book/link"
	"highwater/publish/inventory"
	"highwater/viz/app"
	"highwater/viz/draw"
	"highwater/viz/paint/svg"
)

// shape is the form of a still picture: its size in points, and what is drawn around the stage.
type shape struct {
	name   string
	w, h   float32
	ui     string
	chrome app.Chrome
}

// The shapes.
var (
	// On the page of a lesson, until the program is there: on a large screen, and on a phone.
	wideShape = shape{"wide", 1440, 627, "player", app.Canvas}
	tallShape = shape{"tall", 390, 427, "figure", app.Canvas}
	// A lesson in the list of a partial site.
	cardShape = shape{"card", 560, 330, "figure", app.Canvas}
	// In an article in the place of the live figure, and as what other sites show of a link.
	figureShape  = shape{"figure", 760, 460, "figure", app.Plate}
	previewShape = shape{"preview", 1200, 630, "figure", app.Plate}
)

// themes of a still; the reader's system chooses.
var themes = []string{"light", "dark"}

// still is a moment of a lesson as a picture.
type still struct {
	lang, theme  string
	lesson, stop string // the first stop, if stop is empty
	variant      string // the default, if empty
	shape        shape
}

// studio draws stills. Its sessions stay in a lesson as long as they can, since opening one plays
// it.
type studio struct {
	guide
	ownFiles map[string]string // by lesson
	open     map[app.Chrome]*sitting
	first    *app.Session // the others share its runs
	content  Content
	lists    map[string]*inventory.List // by their links
	// onDemand leaves the figures' stills to be drawn by the server, under mu.
	onDemand bool
	mu       sync.Mutex
}

// sitting is a session and the link of the run that it has open.
type sitting struct {
	*app.Session
	link string
}

func (g guide) studio() *studio {
	return &studio{guide: g, open: map[app.Chrome]*sitting{}, lists: map[string]*inventory.List{}}
}

// at opens the moment of a still.
func (s *studio) at(p still) (*app.Session, error) {
	in := s.open[p.shape.chrome]
	if in == nil {
		session, err := app.New(app.Options{Lessons: s.lessons, Texts: s.texts, Start: p.lesson,
			Chrome: p.shape.chrome, Lang: p.lang, Theme: p.theme, Motion: "none",
			SharesWith: s.first})
		if err != nil {
			return nil, err
		}
		s.first = cmp.Or(s.first, session)
		in = &sitting{Session: session}
		s.open[p.shape.chrome] = in
	}
	lines := []string{"lang " + p.lang, "theme " + p.theme, "ui " + p.shape.ui}
	run := link.To(p.lesson).With("variant", p.variant).String()
	if in.link != run || p.stop == "" {
		lines, in.link = append(lines, "link "+run), run
	}
	if p.stop != "" {
		lines = append(lines, "seek stop="+p.stop)
	}
	for _, line := range lines {
		if err := in.Do(line); err != nil {
			return nil, fmt.Errorf("lesson %s: %w", p.lesson, err)
		}
	}
	return in.Session, nil
}

// svg is the picture as a document. It has no fonts in it: four of them are ten times the picture.
func (s *studio) svg(p still) ([]byte, error) {
	session, err := s.at(p)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	err = svg.Write(&out, session.Frame(p.shape.w, p.shape.h), svg.Options{Lang: p.lang})
	return out.Bytes(), err
}

// bare is the still of the bare figure that some keys of a link describe.
func (s *studio) bare(p still, keys link.Link, width float32) ([]byte, error) {
	p.shape, p.theme, p.variant, p.stop = figureShape, "light", "", ""
	session, err := s.at(p)
	if err != nil {
		return nil, err
	}
	s.open[p.shape.chrome].link = "" // the next still opens it afresh
	figure := link.To(p.lesson).With("ui", "bare").Merge(keys)
	if err := session.OpenLink(figure.String()); err != nil {
		return nil, err
	}
	var out bytes.Buffer
	frame := session.Frame(width, session.FigureHeight(width))
	err = svg.Write(&out, frame, svg.Options{Lang: p.lang})
	return out.Bytes(), err
}

// frame returns a copy of what a still paints; the session reuses its own frame.
func (s *studio) frame(p still) (*draw.Frame, error) {
	session, err := s.at(p)
	if err != nil {
		return nil, err
	}
	f := session.Frame(p.shape.w, p.shape.h)
	return &draw.Frame{W: f.W, H: f.H, Ground: f.Ground, Ops: slices.Clone(f.Ops),
		Pts: slices.Clone(f.Pts), Boxes: slices.Clone(f.Boxes)}, nil
}

// picture is a still in each theme, by the hashed names of its files.
type picture struct{ Light, Dark string }

// picture draws a still in every theme and adds it to the site.
func (s site) picture(draw *studio, p still) (out picture, err error) {
	for _, theme := range themes {
		p.theme = theme
		body, err := draw.svg(p)
		if err != nil {
			return out, err
		}
		name := s.asset(strings.Join([]string{p.lesson, p.stop, p.lang, p.shape.name, theme},
			"-")+".svg", body)
		if theme == "dark" {
			out.Dark = name
		} else {
			out.Light = name
		}
	}
	return out, nil
}
