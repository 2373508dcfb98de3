package stepper

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/cockroachdb/datadriven"

	"highwater/explain/subject"
	"highwater/sim/network"
	"highwater/text/i18n"
	"highwater/viz/parts/fateview"
	"highwater/viz/parts/logview"
	"highwater/viz/parts/stepview"
	"highwater/viz/theme"
	"highwater/viz/ui"
	"highwater/viz/view"
)

// facts are the things that are true of a press.
type facts []string

func (f *facts) add(isTrue bool, format string, args ...any) {
	if isTrue {
		*f = append(*f, strings.TrimSpace(fmt.Sprintf(format, args...)))
	}
}

func (f facts) String() string { return strings.Join(f, "; ") }

// aspects are what a story can print, by their names.
var aspects = map[string]func(*facts, *reader, *stepview.View){
	"row": rowFacts, "traffic": trafficFacts, "marks": markFacts, "card": cardFacts,
	"moment": momentFacts, "links": linkFacts, "bar": barFacts, "sheet": sheetFacts,
	"pace": paceFacts, "subject": subjectFacts,
	"place": func(f *facts, r *reader, _ *stepview.View) {
		f.add(true, "of %d at %s %s", r.Count(), r.Place(), r.current().Name)
		f.add(r.Parent != nil, "after %s", r.Faults())
	},
	"words": func(f *facts, _ *reader, v *stepview.View) {
		f.add(true, "%s %s", v.Headline, v.Detail)
		f.add(v.Heading != "", "heading %s", v.Heading)
	},
	"left-out": func(f *facts, _ *reader, v *stepview.View) {
		_, records, isLeftOut := strings.Cut(v.Detail, "Without ")
		f.add(isLeftOut, "without %s", records)
	},
	"outcome": func(f *facts, r *reader, _ *stepview.View) {
		for _, owner := range []string{"shop", "b1"} {
			for _, outcome := range r.Outcomes(owner, i18n.EN) {
				f.add(true, "%s: %s", owner, outcome.Text)
			}
		}
	},
	"question": func(f *facts, r *reader, _ *stepview.View) {
		heading, row := r.Question(i18n.EN)
		f.add(heading != "", "%s in row %d", heading, row)
		f.add(r.Followed() != "", "follows %s", r.Followed())
		f.add(r.FollowedPartition() != nil, "partition %v", r.FollowedPartition())
		f.add(r.IsEntered(), "entered")
		f.add(r.IsAtFirstStart(), "first start")
	},
	"pressable": func(f *facts, _ *reader, v *stepview.View) {
		for _, record := range v.Pressable {
			f.add(true, "%s", strings.TrimPrefix(record.Say.Line, "steps follow="))
		}
	},
}

func (r *reader) describe(names []datadriven.CmdArg) string {
	in := inputOf(r.Stepper)
	in.Cue.Subject = r.subject
	var f facts
	v := r.View(in)
	for _, name := range names {
		aspects[name.Key](&f, r, v)
	}
	return f.String()
}

func rowFacts(f *facts, _ *reader, v *stepview.View) {
	row, shapes := v.Rows[v.At], []string{"band", "note", "request", "response"}
	f.add(true, "%s %s %s", shapes[row.Shape], row.From.Name, row.To.Name)
	f.add(row.Departs, "departs")
	f.add(row.Flight != 0, "flight %d", row.Flight)
	f.add(row.Colour.A > 0, "coloured")
	f.add(row.Lost, "lost")
	f.add(row.Rejects, "rejects")
	f.add(row.Press.Line != lineTo(v.At), "%s", row.Press.Line)
}

// trafficOf reads what SetTraffic has set. A view shows that only by drawing it.
func trafficOf(v *stepview.View) *stepview.Traffic {
	field := reflect.ValueOf(v).Elem().FieldByName("traffic")
	return (*stepview.Traffic)(field.Addr().UnsafePointer())
}

func trafficFacts(f *facts, _ *reader, v *stepview.View) {
	traffic, stages := trafficOf(v), []string{"unsent", "travels", "arrived", "lost"}
	unsent := 0
	for _, m := range traffic.Messages {
		if m.Stage == stepview.Unsent && m.Labels == nil {
			unsent++
			continue
		}
		f.add(true, "%s %s>%s %s %s %q", network.MessageName(m.ID), m.From.Name, m.To.Name,
			m.Partition, stages[m.Stage], m.Labels)
		f.add(m.IsError, "error")
		f.add(m.Tint != theme.Pair{}, "tinted")
	}
	f.add(traffic.Carrier != 0, "handles %s", network.MessageName(traffic.Carrier))
	if n := len(traffic.Accepted); n > 0 {
		f.add(true, "accepts %s to %s", traffic.Accepted[0].Name, markText(traffic.Accepted[n-1]))
	}
	f.add(traffic.Source.Name != "", "from %s", traffic.Source.Name)
	f.add(unsent > 0, "%d unsent", unsent)
}

func markText(m stepview.Mark) string {
	text := strings.Join(strings.Fields(m.Node.Name+" "+m.Partition+" "+m.Name), "/")
	return strings.TrimSpace(text + " " + m.End)
}

func wordsOfCells(cells []logview.Cell) (words []string) {
	for _, cell := range cells {
		words = append(words, cell.Words())
	}
	return words
}

func markFacts(f *facts, r *reader, v *stepview.View) {
	for _, m := range v.Marks {
		f.add(true, "%s", markText(m))
	}
	for _, dropped := range r.Dropped() {
		f.add(true, "%s has dropped %d", dropped.Node, dropped.ID)
	}
	f.add(v.Tested != nil, "tested %q", wordsOfCells(v.Tested))
	f.add(v.Mapped != nil, "mapped")
	f.add(v.Sought != nil, "sought")
	f.add(v.Overflow != nil, "overflow")
	f.add(v.Commit != nil, "commit")
}

func cardFacts(f *facts, _ *reader, v *stepview.View) {
	if c := v.Card; c != nil {
		for _, field := range c.Deciding {
			f.add(true, "%s %s", field.Name, field.Value)
		}
		f.add(c.RecordCount > 0, "%q of %d", wordsOfCells(c.Records), c.RecordCount)
	}
}

// momentFacts names a beat by its stop, or else by its step.
func momentFacts(f *facts, r *reader, v *stepview.View) {
	run := r.Head.Run
	name := func(beat float32) string {
		for i, stop := range run.Stops {
			if run.StopBeat(i) == beat {
				return stop.ID
			}
		}
		return fmt.Sprint("step ", run.Complete(beat))
	}
	f.add(true, "told %d; source %d; picture %s; exit %s", r.State().Step, r.Source(),
		name(r.Beat()), name(r.Exit()))
	f.add(v.Ahead != nil, "%d ahead", len(v.Ahead))
	f.add(r.AwaitsResult(), "awaits the result")
}

func buttonText(s ui.Say) string {
	text := s.Name + " (" + strings.TrimPrefix(s.Line, "steps ") + ")"
	if s.Off {
		return text + " off"
	}
	return text
}

func linkFacts(f *facts, _ *reader, v *stepview.View) {
	for _, link := range slices.Concat(v.Why, []ui.Say{v.Return, v.Unfold, v.Fold}, v.WhatIf) {
		f.add(link.Line != "", "%s", buttonText(link))
	}
}

func barFacts(f *facts, _ *reader, v *stepview.View) {
	f.add(v.Position != "", "%s", v.Position)
	f.add(v.Back.Off, "no way back")
	f.add(true, "%s; %s", buttonText(v.Next), buttonText(v.Leave))
}

func sheetFacts(f *facts, r *reader, v *stepview.View) {
	f.add(v.Sheet != stepview.NoSheet, "sheet %s", v.Sheet)
	if table, isOpen := v.Report().Fates.(*fateview.Table); isOpen {
		f.add(true, "%d rows", table.Count())
	}
	f.add(r.IsTable(), "only the table")
	f.add(v.Follow == nil, "no table on offer")
	f.add(len(v.Follow) > 0, "a way to unfollow")
}

// paceFacts has the phases of the motion that leads to the press, and its middle picture.
func paceFacts(f *facts, r *reader, _ *stepview.View) {
	if r.at == 0 {
		return
	}
	s := r.RestingAt(r.at - 1)
	s.Next(false)
	way := s.Way()
	for i, phase := range []string{"approach", "prelude", "passage", "effect", "departure"} {
		f.add(way.Pace[i] > 0, "%s %v", phase, way.Pace[i])
	}
	f.add(way.Middle == way.To, "through its end")
	if way.Middle != way.From && way.Middle != way.To {
		var travelling []string
		for _, m := range trafficOf(way.Middle.View(inputOf(s))).Messages {
			if m.Stage == stepview.Travelling {
				travelling = append(travelling, network.MessageName(m.ID))
			}
		}
		f.add(true, "through step %d with %v under way", way.Middle.State().Step, travelling)
	}
}

// subjectFacts has the offsets that the steps add to the picture's subject, or single out of it.
func subjectFacts(f *facts, r *reader, _ *stepview.View) {
	cue := view.Cue{Subject: r.subject, Spotlight: new(subject.Subject)}
	r.Widen(&cue)
	for _, offsets := range cue.Spotlight.Offsets {
		f.add(offsets.First == offsets.Last, "offset %d", offsets.First)
	}
}
