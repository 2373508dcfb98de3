package try

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/conversation"
	"highwater/sim/rerun"
	"highwater/viz/app/replay"
	"highwater/viz/bare"
	"highwater/viz/cluster"
	"highwater/viz/words/answer"
	"highwater/viz/words/fates"
	"highwater/viz/words/turns"
)

// tell lays out a try and words its result. change is zero for a fault, and name says what it is.
func (s *Scene) tell(c *comparison, change replay.Change, name string) *Try {
	tried := c.Tried
	t := &Try{Run: s.runOf(tried, name, !c.HasHarm()), scene: s,
		Title: s.say("try.line", "change", name), Result: s.cards(c, change, name)}
	asTold := s.Run.Tried(tried.Original, s.keptStops(sameStep, tried.Original.Len()), true)
	decision := c.changed.decision(change, change.Value)
	var own *turns.Told
	for _, first := range s.firstSteps(tried, t.Result.IsSame) {
		t.Steps = c.Range(t.Run, tried.StepOf(first-1)+1, tried.Original, s.stage)
		own = turns.Tell(s.Texts, s.Lang, t.Run, t.Steps, nil)
		original := turns.Tell(s.Texts, s.Lang, asTold,
			c.Range(asTold, first, tried.Original, s.stage), nil)
		var isShift bool
		t.Result.Parting, isShift = s.parting(own, original, tried.Shared, decision)
		isIdle := t.Result.IsSame && change.Setting != nil &&
			decision.Reason+c.told.decision(change, "").Reason == ""
		if isIdle && t.Result.Parting.Line != "" && !isShift { // so it has decided something
			t.Result.Verdict = strings.TrimSpace(s.say("try.same-records") + " " + decision.Rule)
		}
		if t.Result.Parting.Line != "" {
			break
		}
	}
	t.Start = s.figure.Span(t.Run).First
	if fault := t.Run.FindStop(faultStop); fault >= 0 {
		t.Start = t.Run.StopBeat(fault)
	}
	t.Result.Notes = s.notes(c, change)
	s.giveLines(t, own)
	return t
}

// firstSteps are those from which to look for the parting: the scene's own first one, and for a
// setting that matters an earlier one.
func (s *Scene) firstSteps(tried *rerun.Tried, isSame bool) []int {
	first, end := s.steps.First, s.script.End()
	isSend := func(e event.Event) bool {
		return e.Kind == event.ClientAppended && e.Topic >= 0 &&
			s.stage.Topics.Allows(cluster.TopicName(end, e.Topic))
	}
	firstSend := func(from int) int {
		for from < first && !slices.ContainsFunc(s.Run.Timeline.Step(from).Events, isSend) {
			from++
		}
		return min(from, first)
	}
	own := firstSend(s.declared().From + 1)
	switch {
	case tried.Faulted > 0:
	case len(s.skippedIn(tried)) > 0: // the cause precedes that command
		return []int{1}
	case !isSame:
		return slices.Compact([]int{own, firstSend(1), 1})
	}
	return []int{own}
}

// parting words the step in which a changed setting has decided otherwise, or else the first at
// which two conversations differ. isShift says that this step only comes at another time.
func (s *Scene) parting(own, original *turns.Told, shared int,
	decision answer.Finding) (step bare.Change, isShift bool) {
	said := func(told *turns.Told, t *conversation.Turn) string { return told.Words(t).Headline }
	decides := func(t *conversation.Turn) bool {
		return !decision.IsRoutine && t.Event.Why.Key() == decision.Reason
	}
	if i := slices.IndexFunc(own.Turns, decides); i >= 0 &&
		!slices.ContainsFunc(original.Turns, decides) {
		return bare.Change{Label: s.say("try.parting-decides", "step", said(own, own.Turns[i])),
			Line: "steps to=" + strconv.Itoa(i+1)}, false
	}
	p := own.PartFrom(original.Conversation, shared,
		func(t, o *conversation.Turn) bool {
			mine, other := own.Words(t), original.Words(o)
			return mine.Headline == other.Headline && mine.Explanation == other.Explanation
		})
	if p == nil || len(own.Turns) == 0 {
		return bare.Change{}, false
	}
	readsLike := func(told *turns.Told, headline string) int {
		return slices.IndexFunc(told.Turns,
			func(t *conversation.Turn) bool { return said(told, t) == headline })
	}
	var text string
	var index int
	switch {
	case p.Turn == nil:
		text = s.say("try.parting-told", "step", said(original, p.Original))
		at := own.Start.Now.Add(p.OriginalAfter)
		index = slices.IndexFunc(own.Turns, func(t *conversation.Turn) bool {
			return t.At >= at || t.Kind == conversation.Result
		})
	case p.Replaces && said(own, p.Turn) == said(original, p.Original),
		p.Original == nil && shared == 0 && readsLike(original, said(own, p.Turn)) >= 0:
		text = s.say("try.parting-decides", "step",
			said(own, p.Turn)+" "+own.Words(p.Turn).Explanation)
		index = own.Find(p.Turn.Address)
	case p.Replaces:
		text = s.say("try.parting-instead", "told", said(original, p.Original), "step",
			said(own, p.Turn))
		index = own.Find(p.Turn.Address)
	case p.Original == nil && shared > 0:
		text = s.say("try.parting-fault", "step", said(own, p.Turn))
		index = own.Find(p.Turn.Address)
	case p.Original == nil:
		text = s.say("try.parting-tried", "step", said(own, p.Turn))
		index = own.Find(p.Turn.Address)
	default:
		key, shift := "try.parting-later", p.After-p.OriginalAfter
		if shift < 0 {
			key, shift = "try.parting-earlier", -shift
		}
		text, isShift = s.say(key, "step", said(own, p.Turn), "ms", fates.RoughMS(shift)), true
		index = own.Find(p.Turn.Address)
	}
	return bare.Change{Label: text, Line: "steps to=" + strconv.Itoa(index+1)}, isShift
}

// laterFaults are the scene's own that still happen after the reader's.
func (s *Scene) laterFaults(tried *rerun.Tried) (commands []string) {
	for n := tried.Faulted + 1; tried.Faulted > 0 && n <= tried.Timeline.Len(); n++ {
		if step := tried.Timeline.Step(n); answer.IsFault(step) {
			commands = append(commands, step.Cause.Line)
		}
	}
	return slices.Compact(commands)
}

// notes say what else differs from the scene, and what the result rests on.
func (s *Scene) notes(c *comparison, change replay.Change) (notes []string) {
	const skippedMax, noticedFrom = 2, 5 * api.Second // less only lets messages arrive
	tried := c.Tried
	if implied := change.Implied(c.told.World, c.changed.World); implied != nil {
		notes = append(notes, s.say("try.implied", "others", code(strings.Join(implied, ", "))))
	}
	if change.Setting != nil && !s.hasAlready(change) {
		key := "try.with-" + strings.NewReplacer(".", "-", "=", "-").Replace(textOf(change))
		if s.Texts.Has(key) {
			notes = append(notes, s.say(key))
		}
	}
	if later := s.laterFaults(tried); later != nil {
		notes = append(notes,
			s.say("try.later-faults", "commands", code(strings.Join(later, "; "))))
	}
	skipped := s.skippedIn(tried)
	for _, move := range skipped[:min(len(skipped), skippedMax)] {
		notes = append(notes, s.skippedNote(move))
	}
	if len(skipped) > skippedMax {
		notes = append(notes, s.say("try.skipped-more", "n", len(skipped)-skippedMax))
	}
	var known []string
	for _, note := range c.told.Differences() {
		known = append(known, note.Text)
	}
	for _, note := range c.changed.Differences() {
		if !slices.Contains(known, note.Text) {
			notes = append(notes, note.Text)
		}
	}
	if scale := c.changed.World.Link.Real(1); scale > 1 {
		notes = append(notes, s.say("try.scale", "n", scale))
	}
	if tried.IsUnmet {
		notes = append(notes, s.say("try.unmet"))
	}
	if tried.HasJumped {
		notes = append(notes, s.say("try.jumped"))
	}
	if tried.RanOn >= noticedFrom {
		notes = append(notes, s.say("try.ran-on", "ms", tried.RanOn.MS()))
	}
	return notes
}
