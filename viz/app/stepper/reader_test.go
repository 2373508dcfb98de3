package stepper

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"
	"github.com/stretchr/testify/require"

	"highwater/book/lesson"
	"highwater/explain/subject"
	"highwater/sim/trace"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/parts/stepview"
	"highwater/viz/theme"
	"highwater/viz/view"
)

// briefTexts has the texts whose arguments these tests check. Any other is worded as [its key].
func briefTexts(t *testing.T) *i18n.Texts {
	var blocks []string
	for key, text := range map[string]string{
		"steps.position": "{n}/{of}", "steps.why-step": "why {n}", "steps.why-also": "also {n}",
		"steps.return": "return {n}", "steps.log-end": "end {n}", "steps.carried": "{n} records",
		"steps.left-out": "Without {records}.", "steps.reading": "read {n}",
		"summary.at": "{time:id}ms", "whatif.question": "If {faults}?",
		"whatif.and": "{earlier} and {last}", "turn.question": "What of {record}?",
	} {
		blocks = append(blocks, key+"\nall: "+text+"\n")
	}
	texts, err := i18n.Parse(strings.Join(blocks, "\n"))
	require.NoError(t, err)
	return texts
}

// playheadOf plays a lesson or a history, and rests at its start. A semicolon can end a line, and
// a lesson needs no empty lines between its blocks.
func playheadOf(t *testing.T, text string) player.Playhead {
	t.Helper()
	load := lesson.LoadHistory
	if strings.HasPrefix(text, "lesson") {
		load = lesson.Load
	}
	var source string
	for line := range strings.SplitSeq(strings.ReplaceAll(text, "; ", "\n"), "\n") {
		if strings.HasPrefix(text, "lesson") && !strings.Contains(line, "en: ") {
			source += "\n"
		}
		source += line + "\n"
	}
	l, err := load("test.lesson", []byte(source))
	require.NoError(t, err)
	played, err := l.Play("", nil)
	require.NoError(t, err)
	head := player.NewPlayhead(&player.Figure{})
	head.Run = player.RunOf(played)
	head.Rest(head.Run.StopBeat(0))
	return head
}

func stepsOf(t *testing.T, text string) *Stepper {
	t.Helper()
	return New(briefTexts(t), playheadOf(t, text), &player.Figure{}, "", player.Verdict{})
}

func inputOf(s *Stepper) *view.Input {
	return &view.Input{Theme: theme.Light(), Texts: s.texts, Lang: i18n.EN, Cache: view.NewCache(),
		Overview: s.Head.Run.Overview()}
}

// reader goes through the stories in testdata. Their commands are:
//
//	play            plays the lesson or history under it, and lists the presses
//	each ASPECT…    prints some aspects of every press that has any
//	press ASPECT…   does each line under it, and prints the press and some aspects
type reader struct {
	*Stepper
	t       *testing.T
	subject *subject.Subject // of the picture; nil has all records
}

func TestStories(t *testing.T) {
	datadriven.Walk(t, "testdata", func(t *testing.T, path string) {
		var r reader
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			var out strings.Builder
			switch d.Cmd {
			case "play":
				r = reader{Stepper: stepsOf(t, d.Input), t: t}
				return r.list()
			case "each":
				for i := range r.toldTurns {
					r.GoTo(i)
					if text := r.describe(d.CmdArgs); text != "" {
						fmt.Fprintln(&out, i, text)
					}
				}
			case "press":
				for line := range strings.SplitSeq(d.Input, "\n") {
					if err := r.doAll(line); err != nil {
						fmt.Fprintf(&out, "%s: refused\n", line)
					} else {
						text := fmt.Sprintf("%s: %d %s", line, r.at, r.describe(d.CmdArgs))
						fmt.Fprintln(&out, strings.TrimSpace(text))
					}
				}
			}
			return out.String()
		})
	})
}

// list has the index, the place and the name of each press.
func (r *reader) list() (text string) {
	for i, p := range r.toldTurns[1:] {
		text += fmt.Sprintln(i+1, r.RestingAt(i+1).Place(), p.Name)
	}
	return text
}

func (r *reader) doAll(line string) error {
	for command := range strings.SplitSeq(line, ", ") {
		verb, argument, _ := strings.Cut(command, " ")
		if err := r.do(verb, argument); err != nil {
			return err
		}
	}
	return nil
}

func (r *reader) do(verb, argument string) (err error) {
	n, _ := strconv.Atoi(argument)
	next := r.Stepper
	switch verb {
	case "to":
		r.GoTo(n)
	case "next":
		r.Next(true)
	case "back":
		next = r.Back(true)
	case "why":
		r.Why(n)
	case "fold":
		r.Fold()
	case "unfold":
		r.Unfold()
	case "toggle":
		r.Toggle(stepview.Sheet(argument))
	case "rows":
		r.ShowRows(n)
	case "open":
		err = r.Open(argument)
	case "if":
		next, err = r.WhatIf(n)
	case "link":
		next, err = r.Root().WithFault(argument)
	case "follow":
		next = r.Following(argument)
	case "table":
		next = r.Table()
	case "subject":
		r.subject, err = subject.Parse(strings.Fields(argument))
	case "from":
		r.FromText, r.FromTable = argument == "text", strings.Contains(argument, "table")
		r.FromSandbox = strings.Contains(argument, "sandbox")
	default:
		next = New(r.texts, r.movedHead(verb, argument), &player.Figure{}, "", player.Verdict{})
	}
	r.Stepper = cmp.Or(next, r.Stepper)
	return err
}

// movedHead is the playhead after something that the reader does outside the steps.
func (r *reader) movedHead(verb, argument string) player.Playhead {
	head := r.Root().Head
	switch verb {
	case "stop":
		head.Rest(head.Run.StopBeat(head.Run.FindStop(argument)))
	case "run":
		head.Run = head.Run.Running()
		head.Rest(head.Run.Plan.Total)
	case "type":
		p := trace.NewPlayer(head.Run.Timeline, head.Told())
		require.NoError(r.t, p.Do(argument, trace.StepsMax))
		head.Fork(p.Timeline(), head.Told(), argument)
		head.Rest(head.Run.Plan.Total)
	default:
		r.t.Fatalf("unknown command %q", verb)
	}
	return head
}
