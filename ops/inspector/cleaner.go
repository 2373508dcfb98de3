package inspector

import (
	"errors"
	"fmt"
	"slices"

	"highwater/core/cleaner"
	"highwater/core/log"
	"highwater/core/why"
	"highwater/ops/inspect"
	"highwater/ops/kafkaconfig"
	"highwater/ops/logdir"
	"highwater/ops/survey"
	"highwater/viz/draw"
	"highwater/viz/font"
	"highwater/viz/theme"
	"highwater/viz/ui"
)

// Tab is what the words beside the picture are about.
type Tab uint8

// The tabs: the state of the files, what the cleaner would do to them, why it does not, and
// whether another copy gives readers the same.
const (
	State Tab = iota
	Clean
	Why
	Copies
)

// Care is what is asked of the cleaner, and its answers.
type Care struct {
	Tab  Tab
	Pass survey.Pass
	// Cleaning is nil while nobody has asked, Fault says why there is none.
	Cleaning *survey.Cleaning
	Fault    string
	Checks   []cleaner.Check
	// Saves says that the result can be saved.
	Saves bool
	// asked counts the questions, so that no answer comes to another one.
	asked int
	// pasted is the text of the settings, and resolved what follows from it.
	pasted   string
	resolved *kafkaconfig.Result
	subject  subject
	// reusable says that the pasted text also applies to the next topic that is opened.
	reusable bool
}

// forget drops the answers, since what was asked has changed.
func (c *Care) forget() {
	c.Cleaning, c.Fault, c.Checks = nil, "", nil
	c.asked++
}

// care performs the verbs that concern the cleaner.
func (d *Desk) care(verb, rest string) (known bool, err error) {
	c := &d.scene.Care
	switch verb {
	case "tab":
		c.Tab = map[string]Tab{"clean": Clean, "why": Why, "copies": Copies}[rest]
		d.scene.Look.Words = 0
		return true, nil
	case "save", "save-last":
		d.keep(verb == "save-last")
		return true, nil
	case "later":
		var ms int64
		if _, err = fmt.Sscan(rest, &ms); err == nil {
			c.Pass.Now += ms
		}
	case "roll":
		c.Pass.Roll = !c.Pass.Roll
	case "policy":
		err = d.configure(c.pasted, rest)
	case "settings":
		err = d.configure(rest, "")
	default:
		return false, nil
	}
	c.forget()
	return true, err
}

// keep saves what the pass would leave, or the last of all that follow.
func (d *Desk) keep(last bool) {
	if d.save == nil || d.job != nil {
		return
	}
	pass := d.scene.Care.Pass
	pass.Last = last
	d.begin(func(_ *job, files []inspect.File) {
		err := d.save(pass.Name, func(visit log.FileVisitor) error {
			return survey.Result(files, pass, visit)
		})
		if err != nil {
			d.mu.Lock()
			defer d.mu.Unlock()
			d.scene.Note = plain(err.Error())
		}
	})
}

// refresh reads what has not been read yet, and then answers what is asked of the files.
func (d *Desk) refresh() {
	s := &d.scene
	if d.job != nil {
		return
	}
	if s.overview.visible {
		d.checkNext()
		return
	}
	for _, c := range s.Copies {
		if c.Report == nil && !c.Stopped {
			d.beginWith(func(j *job) { d.survey(j, c) })
			return
		}
	}
	switch {
	case s.Care.Tab == Copies:
		d.compare()
	case s.Report == nil:
	case s.Care.Tab == Why && s.Care.Checks == nil:
		pass := &s.Care.Pass
		l := s.Report.Outline(pass.Config, max(pass.Start, 0), pass.HW, pass.Clean)
		choice := cleaner.Select(l, cleaner.Settings{}, s.Care.Pass.Now)
		known := survey.Known(s.Report, &choice, s.Care.policyGiven(), pass.HW >= 0)
		s.Care.Checks = cleaner.Checklist(l, pass.Settings(), known, s.Care.Pass.Now)
	case s.Care.Tab == Clean && s.Care.Cleaning == nil && s.Care.Fault == "":
		pass, asked, segments := s.Care.Pass, s.Care.asked, s.Map
		d.begin(func(_ *job, files []inspect.File) {
			plan, err := segments.Clean(files, pass)
			d.mu.Lock()
			defer d.mu.Unlock()
			if asked != s.Care.asked {
				return
			}
			s.Care.Cleaning = plan
			switch {
			case errors.Is(err, survey.ErrLarge):
				s.Care.Fault = s.say("files.too-large", "n", survey.CleanMax)
			case err != nil:
				s.Care.Fault = s.say("files.no-plan") + " " + plain(err.Error())
			}
		})
	}
}

// cleaning is the plan, if that is what the reader looks at.
func (p *pic) cleaning() *survey.Cleaning {
	if p.Care.Tab != Clean {
		return nil
	}
	return p.Care.Cleaning
}

// tabs are the questions, in as many rows as they need. It returns how high they are.
func (p *pic) tabs(b draw.Box) float32 {
	const high, gap = 26, 4
	x, y := b.X, b.Y
	for i, line := range [...]string{"state", "clean", "why", "copies"} {
		name := p.say("files.tab-" + line)
		w := p.ChipWidth(name)
		if x > b.X && x+w > b.Right() {
			x, y = b.X, y+high+gap
		}
		p.Chip(draw.B(x, y, w, high), name, ui.Say{Line: "tab " + line, Name: name,
			On: Tab(i) == p.Care.Tab})
		x += w + gap
	}
	return y + high - b.Y
}

// aboutPass tells what the cleaner would do.
func (p *pic) aboutPass() []para {
	list := []para{{text: p.say("files.clean"), head: true}}
	c := p.Care.Cleaning
	switch {
	case p.Care.Fault != "":
		return append(list, para{text: p.Care.Fault, pair: p.T.Gone})
	case c == nil:
		return append(list, para{text: p.say("files.planning"), pair: p.T.Flight})
	}
	list = append(list, p.doubts()...)
	s := &c.Plan.Stats
	switch gone := s.RecordsBefore - s.RecordsAfter; {
	case c.Plan.Death != nil:
		list = append(list, para{text: p.say("files.dies", "at", c.Plan.Death.Offset),
			pair: p.T.Gone})
	case s.BytesBefore == s.BytesAfter:
		list = append(list, para{text: p.say("files.saves-nothing"), pair: p.T.Plain})
	case gone == 0:
		list = append(list, para{text: p.say("files.saves-headers", "before", s.BytesBefore,
			"after", s.BytesAfter), pair: p.T.Live})
	default:
		list = append(list, para{text: p.say("files.saves", "before", s.BytesBefore, "after",
			s.BytesAfter, "records", gone), pair: p.T.Live})
	}
	would := p.say("files.would-not")
	if c.Choice.Eligible {
		would = p.say("files.would")
	}
	list = append(list, para{text: would},
		para{text: p.because(c.Choice.Why, c.Choice.A, c.Choice.B)})
	list = append(list, p.passes()...)
	if p.Care.Saves && c.Plan.Death == nil {
		list = append(list, para{chips: []ui.Say{{Line: "save", Name: p.say("files.save")}}})
		if len(c.Steps) > 1 {
			list = append(list, para{chips: []ui.Say{{Line: "save-last",
				Name: p.say("files.save-last")}}})
		}
	}
	return append(append(list, p.unknown()...), p.conditions()...)
}

// passes tells of those that follow, until nothing changes any more.
func (p *pic) passes() []para {
	steps := p.Care.Cleaning.Steps
	if len(steps) < 2 {
		return nil
	}
	list := []para{{text: p.say("files.passes", "n", len(steps)), head: true}}
	for i, s := range steps {
		list = append(list, para{text: p.say("files.pass", "n", i+1, "at", clock(s.Now), "saved",
			s.Before-s.After, "after", s.After), pair: p.T.Live})
	}
	return append(list, para{text: p.say("files.later")})
}

// unknown says so if nobody has told up to where the log is clean: that decides about the ratio.
func (p *pic) unknown() []para {
	if p.Care.Pass.Clean >= 0 {
		return nil
	}
	return []para{{text: p.say("files.no-checkpoint"), pair: p.T.Wait}}
}

// deleteAssumed says why compaction is not expected, and offers to assume it anyway.
func (p *pic) deleteAssumed() []para {
	return []para{
		{text: p.say("files.delete-assumed", "at", p.Care.subject.keyless), pair: p.T.Wait},
		{chips: []ui.Say{{Line: "policy compact", Name: "cleanup.policy=compact"}}},
	}
}

// doubts are what in the files limits an answer about compaction.
func (p *pic) doubts() []para {
	var list []para
	if p.Report != nil && slices.ContainsFunc(p.Report.Findings, logdir.Damage) {
		list = append(list, para{text: p.say("files.has-problems"), pair: p.T.Gone,
			line: "tab state"})
	}
	if p.keyless >= 0 {
		list = append(list, para{text: p.say("files.keyless", "at", p.keyless), pair: p.T.Gone})
	}
	if p.Care.Tab == Clean && p.Care.Pass.HW < 0 {
		list = append(list, para{text: p.say("files.hw-assumed")})
	}
	return list
}

// conditions are the settings and the clock, with what changes them.
func (p *pic) conditions() []para {
	return append([]para{
		{text: p.say("files.clock", "at", clock(p.Care.Pass.Now))},
		{chips: []ui.Say{{Line: "later 86400000", Name: p.say("files.day")},
			{Line: "roll", Name: p.say("files.roll"), On: p.Care.Pass.Roll}}}},
		p.settings(kafkaconfig.Compaction|kafkaconfig.Rewriting)...)
}

// aboutChecks goes through what can keep a log from being compacted.
func (p *pic) aboutChecks() []para {
	list := []para{{text: p.say("files.why"), head: true}}
	if p.Report == nil {
		return append(list, para{text: p.say("files.reading"), pair: p.T.Flight})
	}
	if p.Care.guessedDelete() {
		return append(list, p.deleteAssumed()...)
	}
	list = append(append(list, p.doubts()...), p.unknown()...)
	colours := [...]theme.Pair{p.T.Live, p.T.Gone, p.T.Wait}
	for i := range p.Care.Checks {
		c := &p.Care.Checks[i]
		key := "asked." + c.Question.String() + "-" + c.Answer.String()
		text := p.say(key, "have", c.Have, "want", c.Want)
		for j := range c.Changes {
			if c.Answer != cleaner.Green {
				text += " " + p.change(&c.Changes[j])
			}
		}
		list = append(list, para{text: text, pair: colours[c.Answer]})
	}
	return append(list, p.settings(kafkaconfig.Compaction|kafkaconfig.Rolling)...)
}

// change says what would turn a line of the checklist.
func (p *pic) change(c *cleaner.Change) string {
	switch c.Kind {
	case cleaner.SetConfig:
		return p.say("change.set", "setting", c.Setting())
	case cleaner.WaitMs:
		return p.say("change.wait", "ms", c.Value)
	case cleaner.WriteBytes:
		return p.say("change.write-bytes", "n", c.Value)
	case cleaner.WriteRecord:
		return p.say("change.write-record", "ms", c.Value)
	case cleaner.EndTransaction:
		return p.say("change.end-transaction", "pid", c.Value)
	case cleaner.CatchUp:
		return p.say("change.catch-up")
	}
	return p.say("change.restart")
}

// because puts a reason into words. A delete horizon is told by the calendar: the texts of the
// lessons count from the beginning of a story, which a real log does not have.
func (p *pic) because(w why.Why, a, b int64) string {
	switch w {
	case why.None:
		return ""
	case why.TombstoneGetsHorizon, why.MarkerGetsHorizon, why.BatchGetsHorizon:
		return p.say("files.gets-horizon", "at", clock(a))
	case why.TombstoneWaits, why.MarkerWaits:
		return p.say("files.waits", "at", clock(a))
	case why.TombstoneExpired, why.MarkerExpired:
		return p.say("files.expired", "at", clock(a))
	}
	return p.say("why."+w.Key(), "a", a, "b", b)
}

// fate is what becomes of a batch, in a table.
func (p *pic) fate(e *inspect.Entry) (string, draw.RGBA) {
	v := p.cleaning().Of(p.Map.Segments[p.Look.Segment].Base, e.BaseOffset)
	switch {
	case v == nil && !p.cleaning().Told():
		return "—", p.T.Mute
	case v == nil:
		return p.say("files.untouched"), p.T.Mute
	case v.Action == cleaner.Drop:
		return p.say("files.gone") + " · " + font.Plain(p.because(v.Why, v.A, v.B)), p.T.Gone.Edge
	}
	return p.say("files.kept") + " · " + font.Plain(p.because(v.Why, v.A, v.B)), p.T.Live.Edge
}

// verdict is what becomes of a record of the open batch, with the full reason.
func (p *pic) verdict(i int) (keep bool, text string) {
	v := p.cleaning().Of(p.Map.Segments[p.Look.Segment].Base, p.Batch.BaseOffset)
	switch {
	case v == nil && !p.cleaning().Told():
		return true, "—"
	case v == nil:
		return true, p.say("files.untouched")
	case i >= 0 && i < len(v.Records):
		r := &v.Records[i]
		return r.Keep, p.because(r.Why, r.A, r.B)
	}
	return v.Action != cleaner.Drop, p.because(v.Why, v.A, v.B)
}
