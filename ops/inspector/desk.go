package inspector

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"highwater/core/log"
	"highwater/ops/inspect"
	"highwater/ops/logdir"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/theme"
)

// Options say how files are shown.
type Options struct {
	Texts       string
	Lang, Theme string
	// Now is the clock by which the cleaner would go, in ms.
	Now int64
	// Save keeps files that a pass of the cleaner would leave; each hands them over. Without it
	// nothing can be saved.
	Save func(name string, each func(log.FileVisitor) error) error
	// Clipboard takes text for the clipboard. Without it nothing can be copied.
	Clipboard func(text string) error
	// Pause runs between two pieces of a long reading, so that others have their turn. It may be
	// nil.
	Pause func()
}

// Desk is where files lie open: it takes lines of text and answers with frames. Long readings run
// beside it; whatever they find is there with the next frame.
type Desk struct {
	mu    sync.Mutex
	scene Scene
	pause func()
	sleep func(time.Duration)
	save  func(name string, each func(log.FileVisitor) error) error
	copy  func(text string) error
	// checker keeps the parsed checkpoints for comparisons.
	checker logdir.Checker
	// version counts what has changed.
	version int
	// job is the reading that runs, nil without one.
	job   *job
	frame *draw.Frame
	down  *draw.Hit
	shown int
	// typed are letters that wait for Enter.
	typed string
}

// job is a reading that can be ended.
type job struct {
	stopped bool
	done    chan struct{}
}

var errStopped = errors.New("reading was cancelled")

func newDesk(o Options) (*Desk, error) {
	texts, err := i18n.Parse(o.Texts)
	if err != nil {
		return nil, err
	}
	d := &Desk{pause: o.Pause, sleep: time.Sleep, save: o.Save, copy: o.Clipboard, shown: -1}
	d.scene = Scene{Texts: texts, Lang: i18n.Lang(o.Lang), Over: nothing(),
		Look: Look{Segment: -1, Light: nothing()}}
	d.scene.Care.Saves, d.scene.Copying = o.Save != nil, d.copy != nil
	d.scene.Care.Pass.Now, d.scene.Care.subject.keyless = o.Now, inspect.NoOffset
	if err := d.scene.Care.resolve("", ""); err != nil {
		return nil, err
	}
	return d, d.dress("theme", o.Theme)
}

// begin runs a reading beside the desk. It gets files that end when the job is stopped.
func (d *Desk) begin(read func(j *job, files []inspect.File)) {
	c := d.scene.Copy
	d.beginWith(func(j *job) { read(j, d.patiently(j, c)) })
}

// patiently gives the files of a copy for a job that may be stopped.
func (d *Desk) patiently(j *job, c *Copy) []inspect.File {
	files := slices.Clone(c.Files)
	for i := range files {
		files[i].Data = &patient{files[i].Data, d, j}
	}
	return files
}

func (d *Desk) beginWith(read func(j *job)) {
	j := &job{done: make(chan struct{})}
	d.job, d.scene.Busy = j, true
	go func() {
		defer close(j.done)
		read(j)
		d.mu.Lock()
		defer d.mu.Unlock()
		if d.job == j {
			d.job, d.scene.Busy = nil, false
			d.refresh()
		}
		d.version++
	}()
}

// patient is a file that is read beside the desk.
type patient struct {
	io.ReaderAt
	d *Desk
	j *job
}

// ReadAt lets others have their turn before it reads.
func (p *patient) ReadAt(b []byte, at int64) (int, error) {
	if p.d.pause != nil {
		p.d.pause()
	}
	p.d.mu.Lock()
	stopped := p.j.stopped
	p.d.version++
	p.d.mu.Unlock()
	if stopped {
		return 0, errStopped
	}
	return p.ReaderAt.ReadAt(b, at)
}

// survey reads all files of a copy once.
func (d *Desk) survey(j *job, c *Copy) {
	options, absent := c.surroundings()
	options.Watch = func(file string, e *inspect.Entry) {
		d.mu.Lock()
		defer d.mu.Unlock()
		if !j.stopped {
			c.Map.Take(file, e)
		}
	}
	report := inspect.Directory(c.Name, d.patiently(j, c), options)
	d.mu.Lock()
	defer d.mu.Unlock()
	if c.Stopped = j.stopped; !j.stopped {
		c.Report, c.absent = report, absent
		c.Map.Mark(report)
	}
}

// Wait returns when nothing is being read any more.
func (d *Desk) Wait() {
	for {
		d.mu.Lock()
		j := d.job
		d.mu.Unlock()
		if j == nil {
			return
		}
		<-j.done
	}
}

// Version changes when the picture may have.
func (d *Desk) Version() int {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.version
}

// Frame gives the picture, the same one as long as nothing changes.
func (d *Desk) Frame(w, h float32) *draw.Frame {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.frame == nil || d.shown != d.version || d.frame.W != w || d.frame.H != h {
		d.frame, d.shown = d.scene.Frame(w, h), d.version
	}
	return d.frame
}

// Do performs a line: what a click, a key, the page or a test says.
func (d *Desk) Do(line string) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.version++
	defer d.refresh()
	verb, rest, _ := strings.Cut(line, " ")
	for _, perform := range []func(verb, rest string) (bool, error){d.browse, d.care, d.match} {
		if known, err := perform(verb, rest); known {
			return err
		}
	}
	if verb == "find" {
		return d.find(rest)
	}
	if verb == "text" && d.copy != nil {
		return d.copyText(rest == "open")
	}
	if verb == "theme" || verb == "lang" {
		return d.dress(verb, rest)
	}
	if verb == "goto" {
		file, at, _ := strings.Cut(rest, " ")
		for i := range d.scene.Map.Segments {
			if d.scene.Map.Segments[i].File.Name == file {
				n, err := strconv.ParseInt(at, 10, 64)
				d.open(i, d.scene.Map.Segments[i].Near(n))
				return err
			}
		}
		return fmt.Errorf("file %s not found", file)
	}
	n, err := strconv.ParseFloat(cmp.Or(rest, "0"), 64) // a drag gives a place between two bytes
	if err != nil {
		return fmt.Errorf("%s: %q is not a number", verb, rest)
	}
	return d.act(verb, int64(n))
}

// act performs a verb with a number.
func (d *Desk) act(verb string, n int64) error {
	s := &d.scene
	if verb != "words" {
		s.Look.Words, s.Note = 0, ""
	}
	switch verb {
	case "partition":
		s.Look.Segment, s.Look.Light, s.Batch, s.Page = -1, nothing(), nil, nil
	case "segment":
		d.open(int(n), 0)
	case "segment-at":
		for i := range s.Map.Segments {
			if n < s.Map.Segments[i].File.Size || i == len(s.Map.Segments)-1 {
				d.open(i, 0)
				break
			}
			n -= s.Map.Segments[i].File.Size
		}
	case "scroll":
		if s.Look.Segment >= 0 {
			d.open(s.Look.Segment, s.Map.Segments[s.Look.Segment].Near(n))
		}
	case "rows":
		d.rows(int(n))
	case "batch":
		return d.batch(n)
	case "record":
		s.Look.Light = Light{int(n), -1}
	case "field":
		s.Look.Light = Light{-1, int(n)}
	case "words":
		s.Look.Words = int(n)
	case "up":
		d.up()
	case "stop":
		if d.job != nil {
			d.job.stopped = true
		}
	default:
		return fmt.Errorf("unknown inspector command %q", verb)
	}
	return nil
}

// dress sets theme or language.
func (d *Desk) dress(verb, name string) error {
	if verb == "lang" {
		if name != "ru" && name != "en" {
			return fmt.Errorf("lang %s: expected ru or en", name)
		}
		d.scene.Lang = i18n.Lang(name)
		return nil
	}
	t, ok := theme.Named(name)
	if !ok {
		return fmt.Errorf("theme %s: expected one of %s", name, strings.Join(theme.All(), ", "))
	}
	d.scene.Theme = t
	return nil
}

// pageMax is how many batches are read to be listed.
const pageMax = 64

// open shows a segment from the batch on that begins at a byte.
func (d *Desk) open(i int, at int64) {
	s := &d.scene
	i = min(max(i, 0), len(s.Map.Segments)-1)
	s.Look.Segment, s.Look.Top, s.Look.Light, s.Batch = i, at, nothing(), nil
	s.Page = s.Map.Segments[i].Page(at, pageMax)
}

// rows goes on in the list that is shown.
func (d *Desk) rows(n int) {
	s := &d.scene
	switch {
	case s.Batch == nil && s.Care.Tab == Copies && s.Match.Report != nil:
		d.along(n)
	case s.Batch != nil:
		at := min(max(s.light().Record+n, 0), max(len(s.Batch.Records)-1, 0))
		s.Look.Light = Light{at, -1}
	case s.Look.Segment < 0:
		s.Look.First = min(max(s.Look.First+n, 0), len(s.Map.Segments)-1)
	case n < 0:
		d.open(s.Look.Segment, s.Map.Segments[s.Look.Segment].Back(s.Look.Top, -n))
	case len(s.Page) > 1:
		d.open(s.Look.Segment, s.Page[min(n, len(s.Page)-1)].Position)
	}
}

// up leaves what is open for what it is a part of.
func (d *Desk) up() {
	s := &d.scene
	switch {
	case s.Look.Light != nothing():
		s.Look.Light = nothing()
	case s.Batch != nil && s.Care.Tab != Copies:
		s.Batch = nil
	default:
		s.Look.Segment, s.Batch, s.Page = -1, nil, nil
	}
}

// Busy tells that files are being read.
func (d *Desk) Busy() bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.job != nil
}
