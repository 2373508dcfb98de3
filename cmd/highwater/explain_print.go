package main

import (
	"fmt"
	"io"
	"strings"

	"highwater/core/event"
	"highwater/core/inspect"
	"highwater/core/lesson"
	"highwater/core/pasted"
)

// print lists the kinds if there are several, and explains the first.
func (e *explaining) print(out io.Writer) {
	first := e.kinds[0]
	if len(e.kinds) > 1 || first.count > 1 {
		known := 0
		for _, c := range e.kinds {
			known += c.count
			fmt.Fprintf(out, "%7d × %-24s %s\n", c.count, c.Key, e.say("weight-"+c.Weight.String()))
		}
		fmt.Fprintf(out, "%s.\n\n", e.say("counted", "n", known, "rest", e.lines-known))
		fmt.Fprintf(out, "%s:\n%s\n\n", e.say("first", "line", first.line),
			inspect.Visible(first.text))
	}
	e.explain(out, &first.Found)
}

// explain tells all about one line.
func (e *explaining) explain(out io.Writer, f *pasted.Found) {
	paragraph := func(indent, text string) {
		for _, line := range inspect.Fold(indent, text) {
			fmt.Fprintln(out, line)
		}
	}
	paragraph("", e.say("kind-"+f.Key))
	var numbers []string
	for _, n := range f.Numbers {
		numbers = append(numbers, e.say("value-"+n.Name)+" "+inspect.Visible(n.Value))
	}
	if len(numbers) > 0 {
		fmt.Fprintf(out, "\n%s:\n", e.say("numbers"))
		paragraph("  ", strings.Join(numbers, " · "))
	}
	fmt.Fprintf(out, "\n%s:\n", e.say("causes"))
	for i, c := range f.Causes {
		lines := inspect.Fold("     ", e.say("cause-"+c))
		lines[0] = fmt.Sprintf("  %d. ", i+1) + strings.TrimSpace(lines[0])
		fmt.Fprintln(out, strings.Join(lines, "\n"))
	}
	fmt.Fprintf(out, "\n%s:\n  %s\n", e.say("look"), inspect.Visible(nextCommand(f)))
	if s := sceneOf(f); s != nil {
		fmt.Fprintf(out, "\n%s:\n", e.say("scene"))
		for line := range strings.SplitSeq(s.lines, "\n") {
			fmt.Fprintln(out, "  > "+line)
		}
		fmt.Fprintln(out, "  "+s.answer)
	}
	if f.Lesson != "" {
		fmt.Fprintf(out, "\n%s.\n", e.say("lesson", "lesson", f.Lesson, "stop", f.Stop))
	}
}

// scene is what makes a simulated cluster say what a line says.
type scene struct{ lines, answer string }

// sceneOf plays the scene of a message with the numbers of the line. Where the simulation does not
// take them, as a record of a gigabyte, it plays with its own. It is nil if there is no scene.
func sceneOf(f *pasted.Found) *scene {
	if f.Scene == "" {
		return nil
	}
	for _, numbers := range []*pasted.Found{f, {Kind: f.Kind}} {
		l, err := lesson.ParseLines(f.Key, []byte(numbers.Fill(f.Scene)))
		if err != nil {
			continue
		}
		s := scene{lines: strings.Join(l.Lines(), "\n")}
		r, err := l.Play("", nil)
		if err != nil {
			continue
		}
		for n := r.Timeline.Len(); n > 0; n-- {
			for _, ev := range r.Timeline.Step(n).Events {
				if f.Shows(&ev) {
					w := r.Timeline.World(n)
					s.answer = strings.Join(w.Lines([]event.Event{ev}), "\n  ")
					return &s
				}
			}
		}
	}
	return nil
}

type jsonNumber struct {
	Name  string `json:"name"`
	Value string `json:"value"`
}

type jsonExplained struct {
	Kind    string       `json:"kind"`
	Weight  string       `json:"weight"`
	Count   int          `json:"count"`
	Line    int          `json:"line"`
	Numbers []jsonNumber `json:"numbers"`
	Says    string       `json:"says"`
	Causes  []string     `json:"causes"`
	Look    string       `json:"look"`
	Lesson  string       `json:"lesson"`
	Stop    string       `json:"stop"`
	Scene   string       `json:"scene"`
}

type jsonExplain struct {
	Schema int             `json:"schema"`
	Lines  int             `json:"lines"`
	Kinds  []jsonExplained `json:"kinds"`
}

// object is the answer for -json.
func (e *explaining) object() any {
	out := jsonExplain{Schema: jsonSchema, Lines: e.lines, Kinds: []jsonExplained{}}
	for _, c := range e.kinds {
		x := jsonExplained{Kind: c.Key, Weight: c.Weight.String(), Count: c.count, Line: c.line,
			Numbers: []jsonNumber{}, Says: e.say("kind-" + c.Key), Look: nextCommand(&c.Found),
			Lesson: c.Lesson, Stop: c.Stop, Scene: c.Fill(c.Scene)}
		for _, n := range c.Numbers {
			x.Numbers = append(x.Numbers, jsonNumber(n))
		}
		for _, cause := range c.Causes {
			x.Causes = append(x.Causes, e.say("cause-"+cause))
		}
		out.Kinds = append(out.Kinds, x)
	}
	return out
}
