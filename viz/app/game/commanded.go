package game

import (
	"cmp"
	"slices"
	"strings"

	"highwater/book/gameplay"
	"highwater/book/lesson"
	"highwater/book/link"
	"highwater/sim/line"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/parts/invite"
)

// Host runs the commands and the tasks of a machine without cards, as it does a sandbox's.
type Host interface {
	// Give performs all commands or none, and reports whether they have set a parameter.
	Give(commands []string) (hasSet bool, err error)
	// Tasks has one entry for each task of the stop, or none while the stop is not reached.
	Tasks() []Task
}

// Task is how far the reader has come with one.
type Task struct {
	Done             bool
	DoneAt           int // the step
	Result, Feedback string
}

// commanded is a machine without cards. Its whole state is the run under the playhead.
type commanded struct {
	head *player.Playhead
	host Host
}

func (commanded) Follow() error                    { return nil }
func (commanded) Do(line.Line) error               { return ErrNoCards }
func (commanded) Pace() float32                    { return 1 }
func (commanded) Dares() []Dare                    { return nil }
func (commanded) Verdict() player.Verdict          { return player.Verdict{} }
func (commanded) Style(*invite.Move, *lesson.Move) {}

func (c commanded) stop() *lesson.Stop { return &c.head.Run.Home().Stops[0] }

func (c commanded) Link(place string) Link { return Link{Run: c.head.Run, Place: place} }

func (commanded) Open(keys link.Link, invalid func(key string, err error)) {
	if keys.Get("moves") != "" {
		invalid("moves", ErrNoCards)
	}
}

func (c commanded) Restart() error {
	c.head.Open(c.head.Run.Home())
	return nil
}

func (c commanded) Press(target gameplay.Target) error {
	commands, err := target.Move.CommandsIn(c.head.World(), target.Name)
	if err != nil {
		return err
	}
	hasSet, err := c.host.Give(commands)
	if hasSet && err == nil {
		return c.Restart()
	}
	c.head.ForgetEarlierUndos()
	return err
}

func (c commanded) View(texts *i18n.Texts, lang i18n.Lang) *View {
	tasks := c.host.Tasks()
	v := &View{Line: c.line(texts, lang, tasks)}
	var said []string
	allDone := true
	for i := range c.stop().Tasks {
		dare := wordDare(texts, lang, &c.stop().Tasks[i], i < len(tasks) && tasks[i].Done)
		dare.Next = allDone && !dare.Done
		allDone = allDone && dare.Done
		v.Panel.Dares = append(v.Panel.Dares, dare)
		said = append(said, dare.Say)
	}
	v.State = strings.Join(said, " ")
	return v
}

// line tells the result of a dare while that holds, or else why the open dare is not done, or else
// the news.
func (c commanded) line(texts *i18n.Texts, lang i18n.Lang, tasks []Task) string {
	isSolved := len(tasks) > 0 && !slices.ContainsFunc(tasks, func(t Task) bool { return !t.Done })
	var result, feedback string
	for i, task := range tasks {
		feedback = cmp.Or(feedback, task.Feedback)
		isFinal := isSolved && i == len(tasks)-1
		if task.Done && c.resultHolds(&c.stop().Tasks[i], task.DoneAt, isFinal) {
			result = task.Result
		}
	}
	if result == "" && isSolved {
		result = news(texts, lang, c.head.Run, c.head.Told()).Text
	}
	return cmp.Or(result, feedback, c.stop().Say.In(string(lang)))
}

// resultHolds reports whether the result of a dare that is done still describes the picture. Only
// that of the final one can outlast the next move.
func (c commanded) resultHolds(dare *lesson.Task, doneAt int, isFinal bool) bool {
	r, step := c.head.Run, c.head.Told()
	since := c.stop().Step
	if !r.FollowsLastMove(doneAt) {
		if !isFinal {
			return false
		}
		last, _ := r.LastCommand()
		since = last.At
	}
	return dare.Holds(r.World(step), r.Timeline, since, step)
}
