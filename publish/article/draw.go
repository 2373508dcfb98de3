package article

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"math"
	"path"
	"regexp"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/publish/cache"
	"highwater/publish/picture"
	"highwater/text/markup"
	"highwater/viz/app"
)

// still is a picture of a figure.
type still struct {
	Name          string // relative to the root of the assets
	Media         string // when a browser chooses it; empty for the last one
	Width, Height float32
}

// drawing is the slow part of a figure. The cache keeps it, so all its fields are exported.
type drawing struct {
	Caption string // of the still, as plain text

	Stills    []still
	Files     map[string][]byte // the stills and the recordings
	Recording string            // the element's attribute
	StepTakes []string          // the base names of those files that hold steps
	// RecordedLinks has the link of each take, by the command of its value. The first has none.
	RecordedLinks map[string]string
	Unrecorded    string        // why the figure needs the simulator
	DrawnMoments  []drawnMoment // one for each of the figure's Moments

	Image      []byte // instead of all these, for Options.Images
	Format     string
	ImageWidth float32 // in points
	// Compares is set if the image shows several values of the control, and DrawsLines if it has
	// the lines in it.
	Compares, DrawsLines bool
}

// drawingKey holds all that a drawing depends on, but for the program and the texts. A block's keys
// count unless they are known not to.
func (f *Figure) drawingKey(o Options) any {
	keys := map[string]string{}
	for key, given := range f.options {
		isFixedLine := strings.HasPrefix(key, linePrefix) && f.isFixed(key) && o.Images == ""
		if !isFixedLine && !slices.Contains(undrawnKeys, key) {
			keys[key] = given.value
		}
	}
	return []any{o.look(), f.source.text(), keys,
		f.paced(f.drawnLink()).String(), f.recordedAttributes(), f.Moments, f.ownMoments,
		f.follows != nil}
}

// undrawnKeys are those of a block that only its markup shows.
var undrawnKeys = []string{"id", "alt", "caption", "prompt"}

func (f *Figure) forcedTheme() string { return strings.TrimPrefix(f.value("theme"), "auto") }

// drawFigures draws, on all processors, the figures that have no mistakes and are not in the cache.
func (d *Document) drawFigures(o Options) {
	texts := cache.Digest(o.Texts)
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, f := range d.Figures {
		if !f.hasLink() {
			continue
		}
		group.Go(func() error {
			drawn, err := cache.Get(o.Cache, []any{texts, f.drawingKey(o)},
				func() (drawing, error) {
					err := f.draw(o)
					return f.drawing, err
				})
			if err != nil {
				drawn = drawing{}
				f.problems.add(f.line, "%v", err)
			}
			f.drawing, f.Alt = drawn, cmp.Or(f.value("alt"), drawn.Caption)
			return nil
		})
	}
	_ = group.Wait() // the errors are the figures' problems
}

// newSession has the figure's lesson.
func (f *Figure) newSession(sessions *Sessions, texts string) (*app.Session, error) {
	s, err := sessions.open(f.source, texts)
	if err == nil && f.isOwn() {
		err = s.OpenLesson(f.source.own)
	}
	return s, err
}

// draw fills in the figure's drawing. It has a session of its own, so no other figure affects it.
func (f *Figure) draw(o Options) error {
	s, err := f.newSession(o.Sessions, o.Texts)
	if err != nil {
		return err
	}
	defer o.Sessions.retire(f.source, s)
	f.Files = map[string][]byte{}
	if err := f.drawMoments(s, o); err != nil || f.isOnlyMoments(o.Images) {
		return err
	}
	drawn := f.drawnLink()
	if o.Images != "" && !f.machine {
		drawn = withoutMoves(drawn)
	}
	if err := s.OpenLink(drawn.String()); err != nil {
		return err
	}
	for !s.History().Lesson.ClockRuns && s.Study(1) { // the thresholds of its slider
	}
	if o.Images == "" {
		if err := f.showStill(s); err != nil {
			return err
		}
	}
	f.Caption = markup.Plain(s.FigureReport().Caption)
	if f.Caption == "" {
		f.Caption = s.Status().Description
	}
	if o.Images != "" {
		return f.drawImage(s, drawn, o)
	}
	if err := f.drawStills(s, o); err != nil || o.NoRecordings {
		return err
	}
	return f.record(s, f.paced(drawn).String(), o)
}

// drawnLink opens the figure in its language and its first theme.
func (f *Figure) drawnLink() link.Link {
	return f.link.With("lang", f.lang).With("theme", cmp.Or(f.forcedTheme(), "light"))
}

// themes are in the order of a <picture>. The last stands for a forced theme too.
func (f *Figure) themes() []string {
	if f.forcedTheme() != "" {
		return []string{"light"}
	}
	return []string{"dark", "light"}
}

// withoutMoves hides the moves and other parts in a figure's link, even if its block shows them.
func withoutMoves(l link.Link, others ...string) link.Link {
	parts := append([]string{"moves"}, others...)
	shown := slices.DeleteFunc(listItems(l.Get("show")),
		func(part string) bool { return slices.Contains(parts, part) })
	hidden := append(listItems(l.Get("hide")), parts...)
	return l.WithOptional("show", strings.Join(shown, ",")).With("hide", strings.Join(hidden, ","))
}

func (f *Figure) drawStills(s *app.Session, o Options) error {
	if f.IsStepped() { // its start shows the whole exchange
		if err := s.Do("steps to=0"); err != nil {
			return err
		}
	}
	for _, layout := range f.layouts(o) {
		for _, theme := range f.themes() {
			drawn, err := f.drawStill(s, layout.width, theme, o)
			if err != nil {
				return err
			}
			drawn.Media = layout.mediaIn(theme)
			f.Stills = append(f.Stills, drawn)
		}
	}
	return nil
}

// drawStill adds the session's picture to the figure's files.
func (f *Figure) drawStill(s *app.Session, width float32, theme string, o Options) (still, error) {
	drawn := still{Width: width, Height: figureHeight(s, width)}
	if o.OnlyFirstTake {
		return drawn, nil
	}
	if err := s.Do("theme " + cmp.Or(f.forcedTheme(), theme)); err != nil {
		return still{}, err
	}
	// A still that does not follow the page's theme brings its own background.
	image := picture.Options{Format: "svg", Width: width, Height: drawn.Height,
		Opaque: f.forcedTheme() != "", SystemFonts: o.LightStills}
	var out bytes.Buffer
	if err := picture.Write(&out, s, image); err != nil {
		return still{}, err
	}
	drawn.Name = hashedName("figures", f.Lesson, ".svg", out.Bytes())
	f.Files[drawn.Name] = out.Bytes()
	return drawn, nil
}

func figureHeight(s *app.Session, width float32) float32 {
	return float32(math.Ceil(float64(s.FigureHeight(width))))
}

// drawImage draws a plain image, which can follow neither the page's theme nor its width.
func (f *Figure) drawImage(s *app.Session, drawn link.Link, o Options) error {
	image := picture.Options{Format: o.Images, Width: imageWidth(o), Scale: 2, Opaque: true,
		Coarse: true, OnlyWatched: true}
	f.ImageWidth = image.Width
	if f.IsStepped() {
		return f.drawDiagram(s, image)
	}
	image.Comparison = picture.Compare(s, image.Width)
	f.Compares = image.Comparison != nil
	if f.Compares {
		f.Caption += " (" + strings.Join(image.Comparison.Results(), "; ") + ")"
	} else if f.value("scene") != "" && f.value("control") == "" {
		unpressed := drawn.With("control", "none") // nobody could press it
		if err := s.OpenLink(unpressed.String()); err != nil {
			return err
		}
	}
	if len(f.stops) < 2 && !f.hasCards {
		image.Format = "png"
	}
	if f.hasLines() {
		image.Line = func(run *lesson.Run, stop *lesson.Stop) string {
			return markup.Escape(f.shownLine(run, stop))
		}
	}
	var out bytes.Buffer
	err := picture.Write(&out, s, image)
	f.Image, f.Format, f.DrawsLines = out.Bytes(), image.Format, image.DrawsLines()
	return err
}

// imageName begins with the figure's number, for authors who upload the images by hand.
func (f *Figure) imageName() string {
	return fmt.Sprintf("%02d-%s.%s", f.number, fileName(f.Lesson), f.Format)
}

// hashedName names a file after its content, so that no cache can serve an older one.
func hashedName(dir, lesson, extension string, body []byte) string {
	sum := sha256.Sum256(body)
	return path.Join(dir, fmt.Sprintf("%s-%x%s", fileName(lesson), sum[:6], extension))
}

// Hugo reads a language between dots, and some hosts ignore case.
var unsafeInName = regexp.MustCompile(`[^a-z0-9]+`)

func fileName(id string) string { return unsafeInName.ReplaceAllString(strings.ToLower(id), "-") }
