package lesson

import (
	"cmp"
	"fmt"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/core/why"
	"highwater/explain/subject"
	"highwater/sim/check"
	"highwater/sim/kafkacli"
	"highwater/sim/line"
	"highwater/sim/proofread"
	"highwater/sim/shown"
	"highwater/sim/trace"
	"highwater/sim/world"
)

// Run is a lesson that was played.
type Run struct {
	Lesson   *Lesson
	Variant  Variant
	Set      []Setting
	Timeline *trace.Timeline
	Stops    []Stop
	// Outputs are what each block printed.
	Outputs [][]string
	// Failed are the expectations that did not hold. With the reader's own values that is no
	// mistake.
	Failed []error
	// Cured are the stops whose cure is in effect, with their cured texts as captions. It includes
	// those that if= leaves out of Stops.
	Cured []Stop
	// Ends has, like Outputs, an item for each block: the timeline's length after it.
	Ends []int
	// Warnings are lines that play, but probably not as their author expects.
	Warnings []*Error
	// Shown has the output of each show with its facts, by the index of its block.
	Shown map[int][]shown.Line
	// Displaced are the names that the reader's rename has given to something else, each with the
	// name that its former owner has now.
	Displaced []Setting
	// Skipped has the lines that a run has left out after Lesson.SkipImpossible. Refusal is the
	// error that it would otherwise have had, with its offers.
	Skipped []int
	Refusal error
}

// Run plays the lesson under a variant ("" is the first).
func (l *Lesson) Run(variant string) (*trace.Timeline, []Stop, error) {
	r, err := l.Play(variant, nil)
	if err != nil {
		return nil, nil, err
	}
	return r.Timeline, r.Stops, nil
}

// runner plays one lesson.
type runner struct {
	Run
	diagnosis
	player  *trace.Player
	skipped []string // names of stops that were skipped before the first one shown
	// stepLimit is how many steps the next command may play; 0 if it is not interrupted.
	stepLimit int
	own       []Setting      // the reader's values
	asked     []openQuestion // wait for their outcomes
	until     string         // the last stop to play; "" for all
	unjudged  error          // of a condition of the current block
	// failedLines are those of the blocks that have failed, whichever line is to blame.
	failedLines []int

	outcomes       map[string]outcome // by name
	subject        *subject.Subject   // the latest one declared
	subjectClients []subjectClient
	unmatched      []subjectItem
	time           []string // the latest time= declared
	scenes         []markedScene
	moveObjects    []moveObject
	drill          *Drill
	setup          setup
	openRound      *Round // the latest one declared, if it is this run's
	stopShown      bool   // the latest stop of the file is one of this run
	latestTask     string // the name of the one that was declared last, shown or not
}

func newRunner(run Run, j trace.Journal) runner {
	run.Shown = map[int][]shown.Line{}
	return runner{Run: run, diagnosis: diagnosis{refusedTopics: map[string]*Error{}},
		outcomes: map[string]outcome{}, player: trace.NewPlayer(trace.Empty(j), 0)}
}

// Play plays the lesson under a variant with the reader's own values for some parameters.
func (l *Lesson) Play(variant string, own []Setting) (*Run, error) {
	return l.PlayUntil("", variant, own, nil)
}

// PlayUntil is Play for the part of a lesson that ends with a stop, or for all of it with "".
// With the timeline of a similar run, it plays as trace.Player.Retrace describes.
func (l *Lesson) PlayUntil(until, variant string, own []Setting,
	similar *trace.Timeline) (*Run, error) {
	return l.play(until, variant, own, similar, nil)
}

// PlayWhile plays the first variant, and calls goOn as trace.Player.While does. If that says no,
// there is neither a run nor an error.
func (l *Lesson) PlayWhile(goOn func(api.Time) bool) (*Run, error) {
	return l.play("", "", nil, nil, goOn)
}

func (l *Lesson) play(until, variant string, own []Setting, similar *trace.Timeline,
	goOn func(api.Time) bool) (*Run, error) {
	set, displaced, err := l.settings(variant, own)
	if err != nil {
		return nil, err
	}
	own = l.Spelled(own)
	chosen, _ := l.Variant(variant)
	j := trace.Journal{Lesson: l.ID, Variant: chosen.ID}
	for _, s := range own {
		j.Set = append(j.Set, s.Name+"="+s.Value)
	}
	r := newRunner(Run{Lesson: l, Variant: chosen, Set: set, Displaced: displaced}, j)
	r.own, r.until = own, until
	if similar != nil {
		r.player.Retrace(similar)
	}
	if l.limited && similar == nil { // a retraced run is shared, and must get no pulse of ours
		goOn = r.withinLimit(goOn)
	}
	isFinished := r.player.While(goOn, func() { err = r.playBlocks() })
	switch {
	case !isFinished && r.isOverworkedInCommand():
		return nil, &Error{l.Name, l.Blocks[len(r.Outputs)].At, ErrTooSlow}
	case !isFinished:
		return nil, nil
	case err != nil:
		return nil, l.blameRename(variant, own, err)
	}
	if len(r.Failed) > 0 && l.Advise != nil && len(own) == 0 && similar == nil {
		r.advise(l.Advise(variant))
	}
	r.Timeline = r.player.Timeline()
	for i := range r.Stops {
		r.Stops[i].Drill = r.drill
	}
	return &r.Run, nil
}

// block does what a block says and returns what it prints.
func (r *runner) block(b *Block) ([]string, error) {
	// A command may exclude with "when" a value that it cannot take, such as count=0.
	v, known := line.Find(b.Verb)
	acts := known && (v.Group == line.OnWorld || b.Verb == "clock" || b.Verb == "drill")
	if acts && !b.given(r.now()) || b.Verb == "verdict" {
		return nil, nil
	}
	text, err := r.Lesson.fillCommand(b.Text, r.Set)
	if err != nil {
		return nil, err
	}
	if kafkacli.Is(text) {
		return r.tool(b, text)
	}
	ln, err := line.Parse(text)
	if err != nil {
		return nil, err
	}
	v, _ = line.Find(ln.Verb)
	if !acts && (v.Group != line.OnStory || isTiming(ln)) && !b.given(r.now()) {
		return nil, nil
	}
	if v.Group == line.OnWorld {
		return r.act(b, ln, text)
	}
	return r.tell(b, ln)
}

// tell plays a block that is no command to the cluster.
func (r *runner) tell(b *Block, ln line.Line) ([]string, error) {
	switch ln.Verb {
	case "say", "ask", "sandbox":
		if err := r.stop(b, ln); err != nil {
			return nil, err
		}
		return nil, r.task(b, ln)
	case "scene":
		return nil, r.beginScene(b, ln)
	case "task":
		return nil, r.task(b, ln)
	case "move":
		return nil, r.move(b, ln)
	case "counter":
		return nil, r.counter(b, ln)
	case "configs":
		return nil, r.describeConfigs(b, ln)
	case "round":
		return nil, r.beginRound(b, ln)
	case "promise":
		return nil, r.promise(b, ln)
	case "feedback":
		return nil, r.feedback(b, ln)
	case "outcome":
		return nil, r.declareOutcome(b, ln)
	case "remedy":
		return nil, r.remedy(b, ln)
	case "incident":
		return nil, r.incident(b, ln)
	case "drill":
		return nil, r.setUpDrill(b, ln)
	case "clock":
		r.needsWait = false
		return nil, r.runClock(ln)
	case "interrupt":
		r.stepLimit = int(ln.Number("steps", 1))
		return nil, nil
	case "show":
		return r.show(b, ln)
	case "expect":
		return nil, r.expect(b, ln)
	case "check":
		return r.check(ln)
	case "help":
		return nil, fmt.Errorf("help works only in the console")
	default:
		return nil, nil
	}
}

// act plays a block that changes the cluster.
func (r *runner) act(b *Block, ln line.Line, text string) ([]string, error) {
	_, brief := ln.Get("brief")
	before, remark := r.player.Len(), r.read(b, ln)
	out, err := r.command(ln, text, brief)
	if err != nil {
		return nil, err
	}
	steps := r.player.Last(before)
	r.noteRemark(b, remark)
	if r.Lesson.hasOnlyLines() {
		r.readPlayed(b, ln, steps)
	} else if ln.Verb == "consume" {
		r.warnIfEarly(b)
	}
	r.noteCommand(b, ln, steps)
	return out, nil
}

func (r *runner) show(b *Block, ln line.Line) ([]string, error) {
	lines, err := Show(r.player.World(), r.player.Timeline(), r.player.Len(), ln)
	r.Shown[len(r.Outputs)] = lines
	if err == nil {
		r.noteRemark(b, r.read(b, ln))
	}
	return shown.Codes(lines), err
}

// command gives a line to the world and prints the steps that it made.
func (r *runner) command(ln line.Line, text string, brief bool) ([]string, error) {
	n := r.player.Len()
	limit := n + cmp.Or(r.stepLimit, trace.StepsMax)
	r.stepLimit = 0
	if err := r.player.Give(ln, text, limit); err != nil {
		return nil, err
	}
	r.setup.follow(ln)
	steps := r.player.Last(n)
	if brief {
		return []string{fmt.Sprintf("%d steps, now %s", len(steps), r.player.World().Now)}, nil
	}
	var out []string
	for i := range steps {
		if s := &steps[i]; i > 0 || s.Cause.Kind != event.CauseLine {
			out = append(out, "@"+s.At.String()+" "+s.Cause.String())
		}
		out = append(out, StepLines(r.player.World(), &steps[i])...)
	}
	return out, nil
}

// StepLines prints what followed from a step's cause: its events, its refusal in Kafka's words,
// and what it broke.
func StepLines(w *world.World, s *event.Step) []string {
	out := w.Lines(s.Events)
	if s.Words != "" {
		out = append(out, "  "+s.Words)
	}
	for _, v := range s.Broken {
		out = append(out, fmt.Sprintf("broken %s %s %s (%d, %d)", v.Name, v.Node,
			w.PartName(v.Topic, v.Part), v.A, v.B))
	}
	return out
}

// asked are the reasons that a sentence makes one ask for: none at all for why=none, nil without
// the word.
func asked(ln line.Line) ([]why.Why, error) {
	list, given := ln.Get("why")
	if !given {
		return nil, nil
	}
	out := []why.Why{}
	for _, key := range list.Vals {
		w := why.Parse(key)
		if w == why.None && key != "none" {
			return nil, fmt.Errorf("there is no reason %q: put `show why` before the stop to see "+
				"the available reasons", key)
		}
		if w != why.None {
			out = append(out, w)
		}
	}
	return out, nil
}

// expect compares facts with what a line says of them.
func (r *runner) expect(b *Block, ln line.Line) error {
	var wrong, wrongRU []string
	for _, a := range ln.Extra() {
		v, err := find(r.player.World(), r.player.Timeline(), a.Key)
		if err != nil {
			return err
		}
		if got := v.String(); got != a.Text() {
			wrong = append(wrong, fmt.Sprintf("%s is %s, expected %s", a.Key, got, a.Text()))
			wrongRU = append(wrongRU,
				fmt.Sprintf("%s: получено %s, ожидалось %s", a.Key, got, a.Text()))
		}
	}
	if len(wrong) > 0 {
		r.warnIfEarly(b)
		text := proofread.Text{EN: strings.Join(wrong, "; "), RU: strings.Join(wrongRU, "; ")}
		r.Failed = append(r.Failed, &Error{r.Lesson.Name, b.At, &proofread.Remark{Text: text}})
	}
	return nil
}

// check looks at every invariant and prints those that are broken.
func (r *runner) check(ln line.Line) ([]string, error) {
	allowed, _ := ln.Get("broken")
	var out []string
	for _, v := range check.All(r.player.World()) {
		known := false
		for _, name := range allowed.Vals {
			known = known || name == v.Name
		}
		if !known {
			return nil, brokenError(r.player.World(), v)
		}
		out = append(out, fmt.Sprintf("broken %s %s (%d, %d)", v.Name, v.Node, v.A, v.B))
	}
	return out, nil
}
