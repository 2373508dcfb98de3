package desktop

import (
	"slices"
	"strings"

	"highwater/book/lesson"
	"highwater/sim/kafkacli"
	"highwater/sim/trace"
	"highwater/text/i18n"
	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/story"
	"highwater/viz/theme"
)

const (
	maxHistory     = 200 // commands remembered
	maxExchanges   = 50  // commands shown with their output
	maxScriptLines = 100 // commands in one paste
)

// The row of the command field, in points.
const promptPadding, promptHeight = 8, fieldHeight + 2*promptPadding

type console struct {
	input     field
	focused   bool
	exchanges []exchange
	recalled  int    // how far back in the history the input is; 0 for a new command
	draft     string // the new command, while the history is browsed
	completer completer
	cluster   string // the lesson and variant that the exchanges belong to
	traces    bool   // show the simulator's trace instead of sentences
}

// exchange is a command and its result.
type exchange struct {
	command, output string
	trace           string // of a command that changed the cluster
	failed          bool
}

func (a *App) consoleKey(chord string) {
	switch chord {
	case "Enter":
		a.submitCommand()
	case "ArrowUp":
		a.recall(1)
	case "ArrowDown":
		a.recall(-1)
	case "Tab":
		a.completeInput()
	}
}

func (a *App) recall(step int) {
	c, history := &a.console, a.settings.History
	if c.recalled == 0 {
		c.draft = c.input.String()
	}
	c.recalled = min(max(c.recalled+step, 0), len(history))
	if c.recalled == 0 {
		c.input.set(c.draft)
	} else {
		c.input.set(history[len(history)-c.recalled])
	}
}

func (a *App) submitCommand() {
	a.runCommand(a.console.input.String())
	a.console.input.set("")
}

// runCommand runs a command, shows its result and reports whether it succeeded.
func (a *App) runCommand(command string) bool {
	command = strings.TrimSpace(lesson.WithoutSecrets(command))
	if command == "" {
		return true
	}
	c, s := &a.console, &a.settings
	before := a.session.History().Timeline
	result := exchange{command: command, failed: a.session.Do(command) != nil}
	last := a.session.Status().Console
	if result.failed {
		result.output = font.Plain(last.Error)
	} else if last.Line == command || "do "+last.Line == command {
		result.output = last.Output
		tl := a.session.History().Timeline
		if !kafkacli.Is(command) && tl != before && last.Output != "" {
			result.output, result.trace = a.tell(tl), last.Output
		}
	}
	a.followCluster()
	c.exchanges = keepLast(append(c.exchanges, result), maxExchanges)
	s.History = keepLast(slices.Compact(append(s.History, command)), maxHistory)
	c.recalled, c.focused, a.panel.scroller.Offset = 0, true, scrollEnd
	a.replaceSessionPanel()
	return !result.failed
}

// maxSentences is how many steps of one command are told.
const maxSentences = 12

// tell describes the steps that a command added to a timeline, with Kafka's own error messages.
func (a *App) tell(tl *trace.Timeline) string {
	lang, w := i18n.Lang(a.session.Status().Lang), tl.World(tl.Len())
	var lines []string
	for n := tl.Fork() + 1; n <= tl.Len(); n++ {
		if len(lines) >= maxSentences {
			lines = append(lines, "…")
			break
		}
		step := tl.Step(n)
		lines = slices.Compact(append(lines, font.Plain(story.Tell(a.texts, lang, w, step))))
		if step.Words != "" {
			lines = append(lines, step.Words)
		}
	}
	return strings.Join(lines, "\n")
}

// followCluster clears the console when another lesson or variant is opened.
func (a *App) followCluster() {
	status := a.session.Status()
	if cluster := status.Lesson + " " + status.Variant; cluster != a.console.cluster {
		a.console.cluster, a.console.exchanges = cluster, nil
	}
}

// shown is the result of an exchange as the console displays it.
func (c *console) shown(e exchange) string {
	if c.traces && e.trace != "" {
		return e.trace
	}
	return e.output
}

func keepLast[T any](list []T, n int) []T { return list[max(len(list)-n, 0):] }

// runScript runs pasted lines up to the first error.
func (a *App) runScript(script string) {
	commands := lesson.Commands([]byte(script))
	if len(commands) > maxScriptLines {
		a.notify(a.say("desktop.too-many-lines", "n", maxScriptLines))
		return
	}
	for _, command := range commands {
		if !a.runCommand(command.Text) {
			a.notify(a.say("desktop.script-stopped", "n", command.At))
			return
		}
	}
}

func (a *App) drawConsole(b draw.Box) {
	t := a.kit.T
	a.register(b, "console", "", control{click: func() { a.console.focused = true }})
	prompt, b := b.CutBottom(promptHeight, 0)
	run := action{label: a.say("page.run"), run: a.submitCommand, on: true}
	button, input := prompt.Pad(scrollBarWidth, promptPadding).CutRight(a.buttonWidth(run.label), 6)
	a.drawField(input, &a.console.input, a.say("page.line"), t.Data(theme.Body))
	a.button(button, "run", run)
	hints, b := b.CutBottom(min(b.H/3, 2*(buttonHeight+8)+4), 6)
	a.kit.Rect(draw.B(hints.X, hints.Y-3, hints.W, 1), draw.Fill(t.Line))
	a.scroll("completions", &a.console.completer.scroller, hints, func(c *column) {
		c.buttons(a.consoleSuggestions()...)
	})
	a.scroll("panel", &a.panel.scroller, b, func(c *column) {
		c.hint(a.say("desktop.console-about"))
		for _, e := range a.console.exchanges {
			words := t.Data(theme.Small)
			c.verbatim("> "+e.command, words.Bold())
			if e.failed {
				words = words.In(t.Gone.Edge)
			}
			output := a.console.shown(e)
			if kafkacli.Is(e.command) {
				output = fitColumns(output, int((c.width-1)/words.Width("0")))
			}
			if output != "" {
				c.verbatim(output, words)
			}
			c.y += 8
		}
	})
}

// consoleSuggestions are completions or, while the input is empty, commands worth trying.
func (a *App) consoleSuggestions() (list []action) {
	if len(a.console.input.text) > 0 {
		for _, word := range a.completions() {
			list = append(list, action{label: word, run: func() { a.acceptCompletion(word) }})
		}
		return list
	}
	for _, command := range append([]string{"help"}, a.session.Status().Commands...) {
		list = append(list, action{label: command, run: func() { a.runCommand(command) }})
	}
	if len(a.console.exchanges) > 0 {
		list = append(list, action{label: a.say("desktop.copy-output"), run: func() {
			var text strings.Builder
			for _, e := range a.console.exchanges {
				text.WriteString("> " + e.command + "\n" + a.console.shown(e) + "\n")
			}
			a.Copy(text.String())
		}}, action{label: a.say("desktop.trace"), on: a.console.traces,
			run: func() { a.console.traces = !a.console.traces }})
	}
	return list
}
