package main

import (
	"bytes"
	"cmp"
	"errors"
	"flag"
	"fmt"
	"io"
	"path/filepath"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"highwater/book/link"
	"highwater/publish/article"
	"highwater/publish/inventory"
	"highwater/publish/picture"
	"highwater/publish/savefile"
	"highwater/viz/app"
)

const shotHelp = `
Renders one step of a lesson as an image. LESSON is a name from highwater lessons, or a lesson file.
A GIF is a loop of 10 to 20 s from the previous stop to that step, with a progress bar and each
stop's line. For a machine's -link, it plays the link's moves from the start, with a pointer.
An SVG carries the outlines of its letters, so it needs no font.

  -o FILE          output file: .svg, .png or .gif
  -link URL        open a link copied from the page instead of LESSON. For a link to a lesson of
                   your own, pass its file too
  -at STOP         stop name or step number (default: the first stop)
  -variant V       lesson variant (default: the first)
  -set NAME=VALUE  lesson parameter; can be repeated
  -rename OLD=NEW  other names, separated by commas: alice=K, value:paid=settled, broker:1=0
  -show PARTS      optional parts of the picture to draw, separated by commas
  -hide PARTS      optional parts to leave out
  -from STOP       first stop of a GIF or of a bare figure's range
  -to STOP         its last stop (default: -at). A bare still shows -at, or else this stop
  -scene NAME      with -ui bare: a scene's stops
  -narrated        make a GIF hold each caption long enough to read, instead of a short loop
  -no-title        leave out a figure's title
  -no-caption      leave out the caption
  -caption TEXT    draw this caption instead of the lesson's
  -size WxH        width and height in points, 200 to 4096 each (default 1440x900). With -ui bare,
                   a width alone is enough (default 720), and the height follows the content
  -scale N         pixels per point for .png and .gif, 0.25 to 4 (default 1)
  -theme T         light, dark or contrast (default light)
  -lang L          ru or en (default: en, or the only language of a lesson file)
  -ui FORM         layout: figure, player, lab or bare. A figure has a title and caption but no
                   controls, and is the default for widths below 900. Bare is the picture alone,
                   with a transparent background in SVG and PNG

A file of commands is drawn as steps: -at is the number of one, by default the last.
A lesson file with an error can be drawn -at a stop before that line.

Exit status: 0 success, 1 an expectation of the lesson file failed, 2 invalid flags or names, or
the file cannot be written.`

// Limits of a picture, in points, and in pixels.
const (
	captionMax = 500 // characters
	shotMin    = 200
	shotMax    = 4096
	pixelsPNG  = picture.MaxPixelsPNG
	pixelsGIF  = picture.MaxPixelsGIF

	plateWidth = 900 // a smaller picture is a figure, unless another form is asked for
	bareWidth  = 720
)

// shotFlags is what a picture is asked for.
type shotFlags struct {
	lesson, at, variant, size, theme, lang, ui, out string
	params                                          settings
	scene, from, to, link, rename, show, hide       string
	caption                                         *string // nil for the lesson's own
	narrated, noTitle                               bool
	isWholeHistory                                  bool     // see asksForWholeHistory
	sized                                           bool     // -size is given
	overrides                                       []string // take precedence over the link
	scale                                           float64
	w, h                                            int
	warnings                                        io.Writer
}

// runShot draws a moment of a lesson as SVG, PNG or GIF. A GIF shows how the moment came about: it
// plays from the stop before.
func runShot(args []string, out io.Writer) (int, error) {
	o, err := parseShot(args)
	if errors.Is(err, flag.ErrHelp) {
		fmt.Fprintln(out, "usage: highwater shot LESSON [flags]"+shotHelp)
		return exitOK, nil
	}
	if err != nil {
		return exitUsage, err
	}
	o.warnings = out
	bookNames{"lesson": &o.lesson, "variant": &o.variant, "scene": &o.scene, "from": &o.from,
		"to": &o.to, "at": &o.at, "rename": &o.rename}.makeCurrent(out, &o.params)
	s, err := shotSession(o)
	if err != nil {
		return exitUsage, err
	}
	options, err := o.picture(s)
	if err != nil {
		return exitUsage, err
	}
	if o.link != "" {
		warnOfSkippedLines(out, s)
	}
	if o.isWholeHistory {
		return o.writeHistory(out, s, options)
	}
	var image bytes.Buffer
	if err := picture.Write(&image, s, options); err != nil {
		return exitUsage, err
	}
	if err := savefile.Write(o.out, image.Bytes(), 0o666); err != nil {
		return exitUsage, plain(err)
	}
	height := cmp.Or(options.Height, s.FigureHeight(options.Width))
	fmt.Fprintf(out, "%s: %s, %.0f×%.0f\n", o.out, drawnMoment(s), options.Width, height)
	if dropped := s.DroppedParts(options.Width, height); len(dropped) > 0 {
		fmt.Fprintf(out, "warning: this size has no room for %s; give it more height\n",
			strings.Join(dropped, ", "))
	}
	named := strings.FieldsFunc(o.show+","+o.hide,
		func(r rune) bool { return r == ',' || r == ' ' })
	shown := s.History()
	for _, warning := range append(shown.Lesson.MissingParts(named), shown.IgnoredSettings()...) {
		fmt.Fprintln(out, "warning:", warning)
	}
	if figure := s.Status().Figure; figure != nil && o.scene != "" {
		if task := article.LoneTask(shown, figure.Stops); task != "" {
			fmt.Fprintf(out, "warning: scene %s is a task, drawn without its goal and moves; "+
				"write `task: %s` in a block of `highwater article`\n", o.scene, task)
		}
	}
	return reportDrawn(out, o.lesson, s)
}

// asksForWholeHistory reports whether the flags name the start of a bare history, at which its
// figure rests on all its steps. Flags that frame a picture, such as a height, get the steps'
// diagram instead.
func (o *shotFlags) asksForWholeHistory(s *app.Session) bool {
	return s.History().Lesson.History != nil && s.FigureReport().IsBare && o.at == "0" &&
		(!o.sized || o.h == 0) && o.caption == nil && filepath.Ext(o.out) != ".gif" &&
		o.rename+o.show+o.hide+o.scene+o.from+o.to == ""
}

func (o *shotFlags) writeHistory(out io.Writer, s *app.Session, options picture.Options) (int,
	error) {
	var image bytes.Buffer
	height, err := picture.WriteHistory(&image, s, options)
	if err != nil {
		return exitUsage, err
	}
	if err := savefile.Write(o.out, image.Bytes(), 0o666); err != nil {
		return exitUsage, plain(err)
	}
	fmt.Fprintf(out, "%s: the whole history, %.0f×%.0f\n", o.out, options.Width, height)
	return reportDrawn(out, o.lesson, s)
}

func drawnMoment(s *app.Session) string {
	status := s.Status()
	if status.History != nil && status.Turn != nil {
		return fmt.Sprintf("step %d of %d", status.Turn.At, status.Turn.Last)
	}
	if run := s.History(); run.Lesson.History != nil && run.Lesson.ClockRuns {
		return fmt.Sprint(status.Lesson, " at ", run.Timeline.World(status.Step).Now.Since())
	}
	return status.Lesson + " at " + status.Stop
}

// picture describes the image of a session that is at its moment. A link too can make it bare.
func (o *shotFlags) picture(s *app.Session) (picture.Options, error) {
	options := picture.Options{Format: filepath.Ext(o.out)[1:], Width: float32(o.w),
		Height: float32(o.h), Scale: float32(o.scale), Narrated: o.narrated, Caption: o.caption}
	switch {
	case s.Status().Figure != nil:
		if !o.sized {
			options.Width, options.Height = bareWidth, 0
		}
		return options, nil
	case o.h == 0:
		return options, fmt.Errorf("-size %s: expected WIDTHxHEIGHT, such as 1440x900; "+
			"only -ui bare takes a width alone", o.size)
	case o.to != "" && options.Format != "gif":
		return options, errors.New("-to: only a GIF or a bare figure has a range; use -at")
	}
	options.From = o.from
	s.HideHeader(o.noTitle)
	return options, nil
}

func parseShot(args []string) (*shotFlags, error) {
	o := &shotFlags{}
	f := newFlags("shot")
	f.StringVar(&o.link, "link", "", "link copied from the page")
	f.Var(&o.params, "set", "lesson parameter")
	f.StringVar(&o.from, "from", "", "first stop")
	f.StringVar(&o.scene, "scene", "", "scene")
	f.StringVar(&o.to, "to", "", "last stop")
	f.StringVar(&o.rename, "rename", "", "other names")
	f.StringVar(&o.show, "show", "", "parts to draw")
	f.StringVar(&o.hide, "hide", "", "parts to leave out")
	f.BoolVar(&o.narrated, "narrated", false, "hold each caption of a GIF")
	f.BoolVar(&o.noTitle, "no-title", false, "leave out the title")
	noCaption := f.Bool("no-caption", false, "leave out the caption")
	f.Func("caption", "caption", func(text string) error {
		o.caption = &text
		return nil
	})
	f.StringVar(&o.at, "at", "", "stop or step")
	f.StringVar(&o.variant, "variant", "", "variant")
	f.StringVar(&o.size, "size", "1440x900", "width x height in points")
	f.StringVar(&o.theme, "theme", "light", "light, dark or contrast")
	f.StringVar(&o.lang, "lang", "en", "ru or en")
	f.StringVar(&o.ui, "ui", "", "figure, player, lab or bare")
	f.StringVar(&o.out, "o", "", "file that ends in .svg, .png or .gif")
	f.Float64Var(&o.scale, "scale", 1, "pixels a point, for .png and .gif")
	rest, err := parseMixed(f, args)
	if err != nil {
		return nil, err
	}
	o.overrides = linkOverrides(f)
	f.Visit(func(given *flag.Flag) { o.sized = o.sized || given.Name == "size" })
	if *noCaption && o.caption != nil {
		return nil, errors.New("pass -caption or -no-caption, not both")
	} else if *noCaption {
		o.caption = new("")
	}
	if o.caption != nil && utf8.RuneCountInString(*o.caption) > captionMax {
		return nil, fmt.Errorf("-caption: at most %d characters", captionMax)
	}
	if o.link != "" {
		if len(o.params) > 0 {
			return nil, errors.New("-link already sets the parameters; do not pass -set too")
		}
		if len(rest) == 1 && isLessonFile(rest[0]) {
			o.lesson, rest = rest[0], nil
		}
		return o, cmp.Or(checkLinkArgs(rest, o.variant), o.check())
	}
	if len(rest) != 1 {
		return nil, errors.New("specify one lesson; `highwater lessons` lists them")
	}
	o.lesson = rest[0]
	return o, o.check()
}

func (o *shotFlags) check() error {
	w, h, ok := strings.Cut(o.size, "x")
	var err1, err2 error
	o.w, err1 = strconv.Atoi(w)
	least := shotMin
	if ok {
		o.h, err2 = strconv.Atoi(h)
	}
	if o.ui == "bare" {
		least = 1 // its content may need less
	}
	one := func(name, v string, of ...string) error {
		for _, s := range of {
			if s == v {
				return nil
			}
		}
		return fmt.Errorf("-%s %s: expected %s", name, v, strings.Join(of, ", "))
	}
	switch {
	case !ok && o.ui != "bare" && o.link == "" || err1 != nil || err2 != nil:
		return fmt.Errorf("-size %s: expected WIDTHxHEIGHT, such as 1440x900", o.size)
	case o.w < shotMin || ok && o.h < least || o.w > shotMax || o.h > shotMax:
		return fmt.Errorf("-size %s: each side must be from %d to %d", o.size, shotMin, shotMax)
	case !(o.scale >= 0.25 && o.scale <= 4):
		return fmt.Errorf("-scale %g: expected 0.25 to 4", o.scale)
	case o.out == "":
		return errors.New("specify -o FILE.svg, FILE.png or FILE.gif")
	}
	if err := one("theme", o.theme, "light", "dark", "contrast"); err != nil {
		return err
	}
	if err := one("lang", o.lang, "ru", "en"); err != nil {
		return err
	}
	if err := one("ui", o.ui, "figure", "player", "lab", "bare"); o.ui != "" && err != nil {
		return err
	}
	switch ext := filepath.Ext(o.out); ext {
	case ".svg":
		return nil
	case ".png":
		return o.fits(pixelsPNG)
	case ".gif":
		return o.fits(pixelsGIF)
	default:
		return fmt.Errorf("-o %s: the extension must be .svg, .png or .gif, not %q", o.out, ext)
	}
}

// fits checks that the picture does not have more pixels than memory has room for.
func (o *shotFlags) fits(most float64) error {
	if n := float64(o.w) * float64(o.h) * o.scale * o.scale; n > most {
		return fmt.Errorf("-size %s -scale %g: %.0f pixels, but %s allows at most %.0f",
			o.size, o.scale,
			n, filepath.Ext(o.out), most)
	}
	return nil
}

// chrome is what is drawn around the stage. A figure on paper has no buttons.
func (o *shotFlags) chrome() app.Chrome {
	if o.ui == "figure" || o.ui == "" && (o.w < plateWidth || o.noTitle) {
		return app.Plate
	}
	return app.Full
}

// shotSession opens the lesson and goes to the moment.
func shotSession(o *shotFlags) (*app.Session, error) {
	s, err := o.open()
	if err != nil {
		return nil, err
	}
	for _, param := range o.params {
		name, value, _ := strings.Cut(param, "=")
		if err := s.Do("set " + name + "=(" + value + ")"); err != nil {
			return nil, fmt.Errorf("-set %s: %w", param, err)
		}
	}
	if err := o.frameFigure(s); err != nil {
		return s, err
	}
	finishStudy(s)
	return s, nil
}

// frameFigure goes to the moment, and applies the flags that are keys of a link.
func (o *shotFlags) frameFigure(s *app.Session) error {
	keys := link.Link{}.WithOptional("rename", o.rename).WithOptional("show", o.show).
		WithOptional("hide", o.hide).WithOptional("from", o.from)
	if o.isWholeHistory = o.asksForWholeHistory(s); o.isWholeHistory {
		return nil
	}
	if s.History().Lesson.History != nil && (o.link == "" || o.at != "") {
		if err := o.goToTurn(s); err != nil {
			return err
		}
	}
	shown := link.MustParse(s.Link())
	if s.Status().Figure == nil {
		if o.scene != "" {
			return errors.New("-scene needs -ui bare")
		}
		if o.at != "" && o.to != "" && o.at != o.to {
			return errors.New("-at and -to both name the end of the GIF; pass one of them")
		}
		if o.at = cmp.Or(o.at, o.to); o.rename+o.show+o.hide+o.from == "" {
			return o.goTo(s)
		}
		if err := o.goTo(s); err != nil {
			return err
		}
		shown = link.MustParse(s.Link())
	} else {
		if o.link == "" || o.from+o.to+o.scene != "" {
			shown = shown.Without("from", "to", "at")
		}
		if o.scene != "" {
			keys = keys.With("scene", o.scene).With("control", "none")
		}
		keys = keys.WithOptional("to", o.to).WithOptional("at", o.at)
	}
	framed := shown.Merge(keys).String()
	if err := s.OpenKeys(framed); err != nil || s.History().Displaced == nil {
		return err
	}
	return findClash(s, framed)
}

// findClash reports a rename that takes a name which the picture shows. The session is left at the
// link.
func findClash(s *app.Session, link string) error {
	list, err := inventory.Of(s, link)
	if err != nil {
		return err
	}
	if list.Clash != "" {
		return errors.New(list.Clash)
	}
	return nil
}

// openLink leaves a level's attack for a GIF to play.
func (o *shotFlags) openLink() (*app.Session, error) {
	l, err := parseLink(o.link)
	if err != nil {
		return nil, err
	}
	if o.ui == "bare" && l.Fragment() != "" { // its stop then gives the range
		l = l.With("ui", "bare")
	}
	s, err := linkRequest{link: l, file: o.lesson, chrome: o.chrome(), overrides: o.overrides,
		needsStops: o.at+o.from+o.to != "" || l.Get("ui") == "bare"}.open()
	if err != nil || filepath.Ext(o.out) == ".gif" {
		return s, err
	}
	return s, finishAttack(s)
}

func (o *shotFlags) open() (*app.Session, error) {
	if o.link != "" {
		return o.openLink()
	}
	s, err := newSession(o.lesson, o.chrome())
	if err != nil {
		if s = openUpToError(o.warnings, o.lesson, o.at, o.chrome(), err); s == nil {
			return nil, err
		}
	}
	if _, err := s.History().Lesson.Settings(o.variant, nil); err != nil {
		return nil, err
	}
	commands := o.overrides
	if o.variant != "" {
		commands = append(commands, "variant "+o.variant)
	}
	for _, command := range commands {
		if err := s.Do(command); err != nil {
			return nil, err
		}
	}
	return s, nil
}

// goTo goes to the moment.
func (o *shotFlags) goTo(s *app.Session) error {
	n, err := strconv.Atoi(o.at)
	switch last := s.Status().Steps; {
	case o.at == "":
		return nil
	case err != nil:
		return s.Do("seek stop=(" + o.at + ")")
	case n < 0 || n > last:
		return fmt.Errorf("-at %d: the lesson has steps 0 to %d", n, last)
	}
	return s.Do("seek " + o.at)
}

// goToTurn goes to one of a history's steps, and uses up -at.
func (o *shotFlags) goToTurn(s *app.Session) error {
	if s.Status().Turn == nil {
		allSteps := link.MustParse(s.Link()).Merge(link.MustParse("from=start&to=end&steps=on"))
		if err := s.OpenLink(allSteps.String()); err != nil {
			return err
		}
	}
	read := func() {
		for !s.Idle() { // a long clock is read piece by piece
			s.Tick(time.Second)
		}
	}
	if read(); s.Status().Turn.Fates != nil { // a history opens on its table
		if err := s.Do("steps next"); err != nil {
			return err
		}
		read()
	}
	last := s.Status().Turn.Last
	n, err := strconv.Atoi(cmp.Or(o.at, strconv.Itoa(last)))
	if err != nil || n < 0 || n > last {
		return fmt.Errorf("-at %s: the history has steps 0 to %d", o.at, last)
	}
	o.at = ""
	return s.Do("steps to=" + strconv.Itoa(n))
}
