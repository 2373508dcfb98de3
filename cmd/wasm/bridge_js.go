//go:build js && wasm

package main

import (
	"strings"
	"syscall/js"
	"time"

	"highwater/book/lesson"
	"highwater/book/lessonfile"
	"highwater/explain/sweep"
	"highwater/viz/app"
	"highwater/viz/app/statusjson"
	"highwater/viz/draw"
	"highwater/viz/paint/vector"
)

// bridge carries lines and pointers from the page to the session, and the status back. The
// browser calls it between two updates, because both run on one thread and no call into the session
// waits for anything. Only resize may also come from within a report.
type bridge struct {
	host    js.Value
	session *app.Session
	view    viewport
	wake    chan struct{} // the drawing loop without WebGL waits here
	repaint func()        // makes the engine paint anew
	started func()        // runs after the first picture
	idle    *time.Timer   // for the next piece of work that can wait
	studies bool          // the trying of other settings has a timer
	ahead   *ahead        // nil unless a long history is being played

	sources   []app.Source          // the lessons that the page has downloaded
	isPartial bool                  // those are one lesson, and the texts are in one language
	opened    map[string]app.Source // the reader's lesson files, by their ids

	sent     int       // version of the last status sent
	sentAt   time.Time // and when
	coasting bool      // it told of a running clock, and the user has done nothing since
	answers  bool      // the next frame is the first since a line, a key or a press
	isLate   bool      // the status that is due has already waited for such a frame
	cursor   string
	over     string // what the thing under the pointer is called
	isStill  bool   // the page lets the engine rest
	still    bool   // the loop without the engine runs
	drawn    bool
	longest  time.Duration // the longest time to build and issue a picture since the last report
	total    time.Duration // and that of all of them
	pictures int
	buf      []byte
	shown    shownFrame
}

// viewport is the size of the picture in points, and the pixels per point.
type viewport struct{ W, H, Scale float32 }

// statusEvery keeps the page from being rewritten more often than anybody can read. The texts of a
// running cluster count seconds, so they need it less often.
const (
	statusEvery   = 100 * time.Millisecond
	coastingEvery = 250 * time.Millisecond
)

func newBridge(host js.Value, s *app.Session) *bridge {
	return &bridge{host: host, session: s, view: viewport{W: 640, H: 400, Scale: 1},
		wake: make(chan struct{}, 1), repaint: func() {}, sent: -1,
		opened: map[string]app.Source{}}
}

// connect gives the page the functions it may call and opens the link it came with.
func (b *bridge) connect() {
	b.host.Call("connect", map[string]any{
		"say":     js.FuncOf(b.say),
		"open":    js.FuncOf(b.open),
		"key":     js.FuncOf(b.key),
		"pointer": js.FuncOf(b.pointer),
		"wheel":   js.FuncOf(b.wheel),
		"resize":  js.FuncOf(b.resize),
		"system":  js.FuncOf(b.system),
		"picture": js.FuncOf(b.picture),
		"stills":  js.FuncOf(b.goStill),
		"status":  js.FuncOf(b.currentStatus),
		"cost":    js.FuncOf(b.cost),

		"aimAt":          js.FuncOf(b.aimAt),
		"complete":       js.FuncOf(b.complete),
		"stillImage":     js.FuncOf(b.stillImage),
		"openLesson":     js.FuncOf(b.openLesson),
		"edit":           js.FuncOf(b.edit),
		"incidentReport": js.FuncOf(b.incidentReport),

		"commands":        js.FuncOf(commands),
		"withoutSecrets":  js.FuncOf(withoutSecrets),
		"migrateHistory":  js.FuncOf(migrateHistory),
		"isHistory":       js.FuncOf(isHistory),
		"playAhead":       js.FuncOf(b.playFileAhead),
		"stopAhead":       js.FuncOf(func(js.Value, []js.Value) any { return b.stopAhead() }),
		"historyMarkdown": js.FuncOf(b.historyMarkdown),
		"noteEdits":       js.FuncOf(b.noteEdits),
		"unplayed":        js.FuncOf(b.unplayed),
		"lineHelp":        js.FuncOf(lineHelp),

		"searched": js.FuncOf(b.searched),
		"counted":  js.FuncOf(b.counted),
	})
	if link := b.host.Call("address").String(); link != "" && b.ahead == nil {
		b.openLink(link)
	}
	b.report(time.Now())
}

func (b *bridge) say(_ js.Value, args []js.Value) any {
	return b.sayLine(args[0].String())
}

func (b *bridge) sayLine(line string) bool {
	if b.awaitsContent(line, func() { b.sayLine(line) }) {
		return true
	}
	if file := b.session.HistoryOpenedBy(line); file.Text != "" {
		b.playAhead(file, func() { b.do(line) })
		return true
	}
	return b.do(line)
}

// do performs a line, and reports whether it could. What was wrong with it is in the status.
func (b *bridge) do(line string) bool {
	defer b.stir()
	b.answers = true
	return b.session.Do(line) == nil
}

// open goes to the moment that a link names.
func (b *bridge) open(_ js.Value, args []js.Value) any {
	b.openLink(args[0].String())
	return nil
}

// openLink goes to the moment or the nearest sensible one; what could not be read is an alert in
// the status.
func (b *bridge) openLink(link string) {
	if b.awaitsContent(link, func() { b.openLink(link) }) {
		return
	}
	b.playAhead(b.session.HistoryOpenedBy(link), func() {
		if err := b.session.OpenLink(link); err != nil {
			b.host.Call("linkError", err.Error())
		}
		b.stir()
	})
}

// openLesson takes the name and the bytes of a lesson file, and returns its id or its errors.
func (b *bridge) openLesson(_ js.Value, args []js.Value) any {
	file := lessonFile(args[0], args[1])
	if err := b.session.OpenLesson(file); err != nil {
		return b.refusal(file, err)
	}
	b.stir()
	id := b.session.History().Lesson.ID
	isHistory := lessonfile.IsHistory(file.Name, []byte(file.Text))
	if !isHistory { // a history's link has its lines
		b.opened[id] = file
	}
	return map[string]any{"id": id, "cleanText": lesson.Normalize([]byte(file.Text)),
		"isHistory": isHistory}
}

func lessonFile(name, bytes js.Value) app.Source {
	text := make([]byte, bytes.Length())
	js.CopyBytesToGo(text, bytes)
	return app.Source{Name: name.String(), Text: string(text)}
}

// incidentReport takes the page's address and returns the incident as Markdown.
func (b *bridge) incidentReport(_ js.Value, args []js.Value) any {
	return b.session.IncidentReport(args[0].String())
}

// key performs a shortcut and tells the page whether it was one.
func (b *bridge) key(_ js.Value, args []js.Value) any {
	used := b.session.Key(args[0].String())
	if used {
		b.answers = true
		b.stir()
	}
	return used
}

// pointerKinds are the page's words for what a pointer does.
var pointerKinds = map[string]app.PointerKind{
	"move": app.PointerMove, "down": app.PointerDown, "up": app.PointerUp,
	"leave": app.PointerLeave, "cancel": app.PointerCancel,
}

func (b *bridge) pointer(_ js.Value, args []js.Value) any {
	kind, ok := pointerKinds[args[0].String()]
	if !ok {
		return ""
	}
	line := b.session.Pointer(number(args[1]), number(args[2]), kind)
	if c := b.session.Cursor(); c != b.cursor {
		b.cursor = c
		b.host.Call("cursor", c)
	}
	if o := b.session.Over(); o != b.over {
		b.over = o
		b.host.Call("over", o)
	}
	b.answers = b.answers || line != ""
	b.stir()
	return line
}

// aimAt takes a point and the size of a recorded picture, in which the reader has pressed there.
func (b *bridge) aimAt(_ js.Value, args []js.Value) any {
	b.session.Frame(number(args[2]), number(args[3]))
	click := b.session.Aim(number(args[0]), number(args[1]))
	return once(func() {
		click()
		b.stir()
	})
}

// wheel tells the page whether the session used the turn; if not, the document scrolls.
func (b *bridge) wheel(_ js.Value, args []js.Value) any {
	used := b.session.Wheel(number(args[0]), number(args[1]), number(args[2]), number(args[3]),
		args[4].Bool())
	if used {
		b.stir()
	}
	return used
}

func (b *bridge) resize(_ js.Value, args []js.Value) any {
	b.view = viewport{W: number(args[0]), H: number(args[1]), Scale: number(args[2])}
	b.stir()
	return nil
}

// system tells what "auto" means now.
func (b *bridge) system(_ js.Value, args []js.Value) any {
	b.session.System(args[0].Bool(), args[1].Bool())
	b.session.Contrast(args[2].Bool())
	b.stir()
	return nil
}

// picture returns the changes that bring the page's SVG to the moment, for print.
func (b *bridge) picture(js.Value, []js.Value) any {
	b.shown.frame = nil // the engine may have drawn into it since
	changes := b.shown.changesTo(b.session.Frame(b.view.W, b.view.H))
	b.repaint() // the session counts this frame as shown
	return changes
}

// cost reports, and forgets, how many pictures were painted and how long it took to build and issue
// one, in milliseconds.
func (b *bridge) cost(js.Value, []js.Value) any {
	ms := func(d time.Duration) float64 { return float64(d) / float64(time.Millisecond) }
	report := map[string]any{
		"pictures": b.pictures,
		"longest":  ms(b.longest),
		"mean":     ms(b.total) / float64(max(b.pictures, 1)),
	}
	b.pictures, b.longest, b.total = 0, 0, 0
	return report
}

// searched takes news of the search that a worker runs. Lines are parted by line ends.
func (b *bridge) searched(_ js.Value, args []js.Value) any {
	t := app.Trail{ID: args[0].Int(), Worlds: args[1].Int(), Lines: args[2].Int(),
		Over: args[3].Bool(), Failed: args[5].Bool(), StoppedAtMB: args[6].Int()}
	if found := args[4].String(); found != "" {
		t.Found = strings.Split(found, "\n")
	}
	b.session.Searched(t)
	b.stir()
	return nil
}

// counted takes what a worker has counted in random histories.
func (b *bridge) counted(_ js.Value, args []js.Value) any {
	t := sweep.Tally{Runs: args[1].Int()}
	for i := range args[2].Length() {
		t.Broken = append(t.Broken, args[2].Index(i).Int())
		t.Seeds = append(t.Seeds, uint64(args[3].Index(i).Int()))
	}
	b.session.Searched(app.Trail{ID: args[0].Int(), Over: args[4].Bool(), Odds: &t})
	b.stir()
	return nil
}

func number(v js.Value) float32 { return float32(v.Float()) }

// stir lets the picture go on after something came from outside.
func (b *bridge) stir() {
	b.coasting = false
	if b.isStill {
		b.isStill = false
		b.host.Call("still", false)
	}
	select {
	case b.wake <- struct{}{}:
	default: // it is awake
	}
}

// after runs at the end of each update: the page hears what is new, and whether it may let the
// engine rest.
func (b *bridge) after(still bool) {
	b.studySoon()
	b.report(time.Now())
	if still && b.sent == b.session.Version() {
		b.rest()
	}
}

// idleAfter is the pause before each piece of work that can wait, in which the page takes input.
const idleAfter = 150 * time.Millisecond

// prepareWhenIdle works ahead for a slider, for as long as nothing moves.
func (b *bridge) prepareWhenIdle() {
	if b.idle != nil {
		b.idle.Stop()
	}
	b.idle = time.AfterFunc(idleAfter, func() {
		if b.isStill && b.session.PrepareSlider() {
			b.prepareWhenIdle()
		}
	})
}

// Other settings are tried for so long at a stretch, between frames or, while nothing moves, only
// between inputs.
const (
	studyTime     = 8 * time.Millisecond
	idleStudyTime = 40 * time.Millisecond
)

// studySoon goes on trying other settings, if there are any to try.
func (b *bridge) studySoon() {
	if b.studies || !b.session.Study(0) {
		return
	}
	b.studies = true
	time.AfterFunc(time.Millisecond, func() {
		version, end := b.session.Version(), time.Now().Add(studyTime)
		if b.isStill {
			end = time.Now().Add(idleStudyTime)
		}
		for b.session.Study(1) && time.Now().Before(end) {
		}
		b.studies = false
		if b.session.Version() != version {
			b.stir()
		}
		b.studySoon()
	})
}

// rest tells the page, once, that nothing will move until it says something.
func (b *bridge) rest() {
	if !b.isStill {
		b.prepareWhenIdle()
		b.isStill = true
		b.host.Call("still", true)
	}
}

// currentStatus returns the status at once; report may be a tenth of a second behind.
func (b *bridge) currentStatus(js.Value, []js.Value) any {
	return string(statusjson.Append(nil, b.session.Status()))
}

// report sends the status if it changed, at most ten times a second. Writing it into the page takes
// as long as a frame, so the frame that answers the reader is painted first. A drag is answered in
// every frame, so a status waits only once.
func (b *bridge) report(now time.Time) {
	since, pictureGoesFirst := now.Sub(b.sentAt), b.answers && !b.isLate
	b.answers = false
	if b.session.Version() == b.sent || since < statusEvery || b.coasting && since < coastingEvery {
		return
	}
	b.isLate = pictureGoesFirst
	if b.isLate {
		return
	}
	status := b.session.Status()
	b.sent, b.sentAt = b.session.Version(), now
	b.coasting = status.Incident != nil && !b.session.Idle()
	b.buf = statusjson.Append(b.buf[:0], status)
	b.host.Call("status", string(b.buf))
}

func (b *bridge) painted(took time.Duration) {
	b.pictures++
	b.longest = max(b.longest, took)
	b.total += took
	if !b.drawn {
		b.drawn = true
		b.host.Call("drawn")
		b.started()
	}
}

// goStill goes on without the engine, which has lost what it draws with.
func (b *bridge) goStill(js.Value, []js.Value) any {
	if !b.still {
		go b.stills()
	}
	return nil
}

// stills is the loop without WebGL: the same session, each new frame sent as its changes.
// The page grants each turn, so that what nobody can see does not play on.
func (b *bridge) stills() {
	b.still = true
	b.shown.frame = nil
	turn := make(chan struct{}, 1)
	granted := js.FuncOf(func(js.Value, []js.Value) any {
		turn <- struct{}{}
		return nil
	})
	last := time.Now()
	for {
		b.host.Call("turn", granted)
		<-turn
		now := time.Now()
		b.session.Tick(now.Sub(last))
		last = now
		if changes := b.shown.changesTo(b.session.Frame(b.view.W, b.view.H)); changes != "" {
			b.host.Call("show", changes)
			b.painted(time.Since(now))
		}
		b.studySoon()
		b.report(now)
		if b.session.Idle() && b.sent == b.session.Version() {
			b.rest()
			<-b.wake
			last = time.Now()
		}
	}
}

// shownFrame is the frame that an SVG in the page shows.
type shownFrame struct {
	frame   *draw.Frame
	encoder vector.Encoder
	buf     []byte
}

// changesTo is empty if the session has built no new frame.
func (s *shownFrame) changesTo(f *draw.Frame) string {
	if f == s.frame {
		return ""
	}
	s.frame, s.buf = f, s.encoder.Append(s.buf[:0], f)
	return string(s.buf)
}
