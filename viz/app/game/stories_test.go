package game

import (
	"fmt"
	"io/fs"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"highwater/assets"
	"highwater/book/gameplay"
	"highwater/book/link"
	"highwater/core/api"
	"highwater/sim/line"
	"highwater/text/i18n"
	"highwater/viz/app/player"
)

// TestStories plays the files in testdata; -args -rewrite updates their output. Their commands:
//
//	open NAME [still]  opens a built-in machine, or else the lesson below; still turns motion off
//	play               does what stands below, and prints the board
//	worlds             is like play, and prints the board of each world
//	link               opens the keys below, or else the machine's own link, in a new game
//
// A reader's actions are separated by "; ": a move such as "off b1", a time to watch, "rest" to
// watch until the clock waits, "resume", "begin", or the command "machine". In a lesson, a dot
// stands for an empty line.
func TestStories(t *testing.T) {
	texts, err := i18n.Parse(assets.Texts)
	require.NoError(t, err)
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		r := &reader{texts: texts}
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			r.t = t
			return strings.ReplaceAll(r.run(d), "\u00a0", " ")
		})
	})
}

// reader operates a machine without a session or a picture.
type reader struct {
	t       *testing.T
	texts   *i18n.Texts
	library player.Library
	head    player.Playhead
	machine Machine
}

func (r *reader) run(d *datadriven.TestData) string {
	switch d.Cmd {
	case "open":
		r.open(d.CmdArgs[0].Key, strings.ReplaceAll(d.Input, "\n.\n", "\n\n"), d.HasArg("still"))
		return ""
	case "play":
		return r.play(d.Input) + r.board()
	case "worlds":
		told := r.play(d.Input)
		for world := range r.view().Panel.Board.Cards {
			told += r.play(worldLine(world)) + r.board()
		}
		return told
	case "link":
		return r.follow(d.Input) + r.board()
	}
	d.Fatalf(r.t, "unknown command %s", d.Cmd)
	return ""
}

func (r *reader) open(name, text string, isStill bool) {
	if text == "" {
		file, err := fs.ReadFile(assets.Lessons(), name+".lesson")
		require.NoError(r.t, err)
		text = string(file)
	}
	r.library = player.NewLibrary()
	require.NoError(r.t, r.library.Add(name, text, false))
	r.head = player.NewPlayhead(&player.Figure{})
	r.head.Reduced = isStill
	r.start()
}

func (r *reader) start() {
	run, err := r.library.Play(r.library.Lessons[0], "", nil)
	require.NoError(r.t, err)
	require.Empty(r.t, run.Played.Failed)
	r.head.Open(run)
	r.machine, err = For(nil, &r.head, &r.library, nil)
	require.NoError(r.t, err)
}

func (r *reader) view() *View { return r.machine.View(r.texts, i18n.EN) }

func (r *reader) follow(text string) (told string) {
	if text == "" {
		r.machine.Link("").Keys(func(name, value string) { text += name + "=" + value + " " })
		told = strings.TrimSpace(text) + "\n"
	}
	var keys link.Link
	for pair := range strings.FieldsSeq(text) {
		name, value, _ := strings.Cut(pair, "=")
		keys = keys.With(name, value)
	}
	r.start()
	r.machine.Open(keys, func(key string, err error) { told += fmt.Sprintln(key+":", err) })
	return told
}

// play returns the refusals.
func (r *reader) play(actions string) (told string) {
	for action := range strings.SplitSeq(strings.ReplaceAll(actions, "\n", " "), "; ") {
		if err := r.act(action); err != nil {
			told += fmt.Sprintln(action+":", err)
		}
		require.NoError(r.t, r.machine.Follow())
	}
	return told
}

func (r *reader) act(action string) error {
	verb, object, _ := strings.Cut(action, " ")
	switch span, notTime := api.ParseSpan(action); {
	case action == "":
	case notTime == nil:
		r.watch(span)
	case verb == "rest":
		r.watch(2 * api.Minute)
		require.False(r.t, r.head.Playing, "it never rests")
	case verb == "resume":
		r.head.Play()
	case verb == "begin":
		return r.machine.Restart()
	case verb == "machine":
		command, err := line.Parse(action)
		require.NoError(r.t, err)
		return r.machine.Do(command)
	default:
		return r.press(gameplay.Press{Move: verb, Object: object})
	}
	return nil
}

func (r *reader) press(p gameplay.Press) error {
	run := r.head.Run
	target, found := p.In(&run.Home().Stops[0], r.head.World(), run.Timeline, r.head.Told())
	if !found {
		return gameplay.ErrNotOffered
	}
	return r.machine.Press(target)
}

// watch lets some of the reader's time pass.
func (r *reader) watch(span api.Span) {
	const tickSeconds = float32(player.TickLength) / float32(api.Second)
	for ; span > 0 && r.head.Playing; span -= player.TickLength {
		_, err := r.head.Advance(tickSeconds*r.machine.Pace(), i18n.EN)
		require.NoError(r.t, err)
		require.NoError(r.t, r.machine.Follow())
	}
}
