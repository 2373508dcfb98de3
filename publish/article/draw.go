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
	"highwater/publish/picture"
	"highwater/text/markup"
	"highwater/viz/app"
)

// still is a picture of a figure.
type still struct {
	name          string // relative to the root of the assets
	media         string // when a browser chooses it; empty for the last one
	width, height float32
}

// drawing is the slow part of a figure. Figures may share one, so it is never changed.
type drawing struct {
	caption string // of the still, as plain text

	stills     []still
	files      map[string][]byte // the stills and the recordings
	recording  string            // the element's attribute
	stepTakes  []string          // the base names of those files that hold steps
	unrecorded error             // why the figure needs the simulator
	moments    []drawnMoment     // one for each of the figure's Moments

	image      []byte // instead of all these, for Options.Images
	format     string
	imageWidth float32 // in points
	// compares is set if the image shows several values of the control, and drawsLines if it has
	// the lines in it.
	compares, drawsLines bool
}

// drawingKey holds everything that a drawing depends on.
type drawingKey struct {
	lesson, texts, attributes, lines, theme, images, still, moments string
	wide, hasLines, ownPage, follows                                bool
}

// Cache keeps the drawings of a document for its next version. It serves one Play at a time.
type Cache struct {
	Drawn    int // how many drawings the last Play had to make
	drawings map[drawingKey]drawing
}

func (f *Figure) drawingKey(o Options) drawingKey {
	return drawingKey{lesson: cmp.Or(f.source.published, f.source.builtin.Text), texts: o.Texts,
		attributes: fmt.Sprintf("%q", f.recordedAttributes()), theme: f.forcedTheme(),
		lines: fmt.Sprintf("%q", f.changingLines(o.Images)), images: o.Images, wide: o.Wide,
		ownPage: o.OwnPage, hasLines: f.hasLines(), still: f.value("still"),
		follows: f.follows != nil,
		moments: fmt.Sprintf("%q", [][]Moment{f.Moments, f.ownMoments})}
}

func (f *Figure) forcedTheme() string { return strings.TrimPrefix(f.value("theme"), "auto") }

// drawFigures draws, on all processors, the figures that have no mistakes and are not in the cache.
func (d *Document) drawFigures(o Options) {
	cache := cmp.Or(o.Cache, &Cache{})
	cache.Drawn = 0
	figures := slices.DeleteFunc(slices.Clone(d.Figures), func(f *Figure) bool {
		return !f.hasLink()
	})
	var group errgroup.Group
	group.SetLimit(runtime.GOMAXPROCS(0))
	for _, f := range figures {
		var cached bool
		f.drawing, cached = cache.drawings[f.drawingKey(o)]
		if cached {
			continue
		}
		cache.Drawn++
		group.Go(func() error {
			if err := f.draw(o); err != nil {
				f.drawing = drawing{}
				f.problems.add(f.line, "%v", err)
			}
			return nil
		})
	}
	_ = group.Wait() // the errors are the figures' problems

	// While the text has a mistake, its other blocks may be hidden or unplayable.
	if cache.drawings == nil || d.err() == nil {
		cache.drawings = map[drawingKey]drawing{}
	}
	for _, f := range figures {
		if len(f.problems) == 0 {
			f.Alt = cmp.Or(f.value("alt"), f.caption)
			cache.drawings[f.drawingKey(o)] = f.drawing
		}
	}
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
	f.files = map[string][]byte{}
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
	f.caption = markup.Plain(s.FigureReport().Caption)
	if f.caption == "" {
		f.caption = s.Status().Description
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
			drawn, err := f.drawStill(s, layout.width, theme, o.LightStills)
			if err != nil {
				return err
			}
			drawn.media = layout.mediaIn(theme)
			f.stills = append(f.stills, drawn)
		}
	}
	return nil
}

// drawStill adds the session's picture to the figure's files.
func (f *Figure) drawStill(s *app.Session, width float32, theme string, light bool) (still, error) {
	if err := s.Do("theme " + cmp.Or(f.forcedTheme(), theme)); err != nil {
		return still{}, err
	}
	// A still that does not follow the page's theme brings its own background.
	o := picture.Options{Format: "svg", Width: width, Height: figureHeight(s, width),
		Opaque: f.forcedTheme() != "", SystemFonts: light}
	var out bytes.Buffer
	if err := picture.Write(&out, s, o); err != nil {
		return still{}, err
	}
	name := hashedName("figures", f.Lesson, ".svg", out.Bytes())
	f.files[name] = out.Bytes()
	return still{name: name, width: o.Width, height: o.Height}, nil
}

func figureHeight(s *app.Session, width float32) float32 {
	return float32(math.Ceil(float64(s.FigureHeight(width))))
}

// drawImage draws a plain image, which can follow neither the page's theme nor its width.
func (f *Figure) drawImage(s *app.Session, drawn link.Link, o Options) error {
	image := picture.Options{Format: o.Images, Width: imageWidth(o), Scale: 2, Opaque: true,
		Coarse: true, OnlyWatched: true}
	f.imageWidth = image.Width
	if f.IsStepped() {
		return f.drawDiagram(s, image)
	}
	image.Comparison = picture.Compare(s, image.Width)
	f.compares = image.Comparison != nil
	if f.compares {
		f.caption += " (" + strings.Join(image.Comparison.Results(), "; ") + ")"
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
	f.image, f.format, f.drawsLines = out.Bytes(), image.Format, image.DrawsLines()
	return err
}

// imageName begins with the figure's number, for authors who upload the images by hand.
func (f *Figure) imageName() string {
	return fmt.Sprintf("%02d-%s.%s", f.number, fileName(f.Lesson), f.format)
}

// hashedName names a file after its content, so that no cache can serve an older one.
func hashedName(dir, lesson, extension string, body []byte) string {
	sum := sha256.Sum256(body)
	return path.Join(dir, fmt.Sprintf("%s-%x%s", fileName(lesson), sum[:6], extension))
}

// Hugo reads a language between dots, and some hosts ignore case.
var unsafeInName = regexp.MustCompile(`[^a-z0-9]+`)

func fileName(id string) string { return unsafeInName.ReplaceAllString(strings.ToLower(id), "-") }
