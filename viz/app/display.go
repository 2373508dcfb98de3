package app

import (
	"cmp"

	"highwater/viz/theme"
)

// display is how the learner and the system want the picture to look.
type display struct {
	theme  string // "light", "dark", "contrast" or "auto"
	motion string // "full", "none" or "auto"
	// What "auto" means.
	systemDark, systemReduced, systemContrast bool

	noHeader   bool // a window's toolbar shows the title and the tools
	presenting bool
}

func newDisplay(o Options) display {
	return display{theme: cmp.Or(o.Theme, "auto"), motion: cmp.Or(o.Motion, "auto"),
		systemDark: o.SystemDark, systemReduced: o.SystemReduced, systemContrast: o.SystemContrast}
}

func (d display) dark() bool { return d.theme == "dark" || d.theme == "auto" && d.systemDark }

func (d display) reduced() bool {
	return d.motion == "none" || d.motion == "auto" && d.systemReduced
}

// themeName is the theme in use.
func (d display) themeName() string {
	contrast := d.theme == "contrast" || d.theme == "auto" && d.systemContrast
	dark := d.dark() || d.theme == "contrast" && d.systemDark
	switch {
	case contrast && dark:
		return "night"
	case contrast:
		return "high"
	case dark:
		return "dark"
	}
	return "light"
}

func (d display) colours() *theme.Theme {
	t, _ := theme.Named(d.themeName()) // each of its four names has a theme
	return t
}

func (s *Session) setDisplay(d display) {
	if d != s.display {
		s.display = d
		s.changed()
	}
}

// System tells what "auto" means now: whether the system is dark and wants less motion.
func (s *Session) System(dark, reduced bool) {
	d := s.display
	d.systemDark, d.systemReduced = dark, reduced
	s.setDisplay(d)
}

// Contrast tells whether the system wants more contrast, which "auto" follows.
func (s *Session) Contrast(more bool) {
	d := s.display
	d.systemContrast = more
	s.setDisplay(d)
}

// HideHeader makes frames leave out the title and the tools, for a window whose toolbar has them.
func (s *Session) HideHeader(hide bool) {
	d := s.display
	d.noHeader = hide
	s.setDisplay(d)
}

// Present makes frames give a lesson's picture the whole width, with the stop's one line under it.
// A question, a task and an experiment keep their words and controls.
func (s *Session) Present(on bool) {
	d := s.display
	d.presenting = on
	s.setDisplay(d)
}
