package try

import (
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/event"
	"highwater/explain/conversation"
	"highwater/explain/fate"
	"highwater/viz/app/replay"
	"highwater/viz/bare"
	"highwater/viz/cluster"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/fates"
	"highwater/viz/words/turns"
)

// tell lays out a try and words its result. name says what the change is.
func (s *Scene) tell(tried *replay.Tried, endings *turns.Endings, name string) *Try {
	t := &Try{Run: s.runOf(tried, name, !endings.HasHarm()), scene: s,
		Title: s.say("try.line", "change", name), Result: s.cards(endings, name)}
	hasOtherFiles := tried.Faulted == 0 && s.addFiles(&t.Result, endings)
	sameStep := func(step int) int { return step }
	asTold := s.Run.Tried(tried.Original, s.keptStops(sameStep, tried.Original.Len()), true)
	var own *turns.Told
	for _, first := range s.firstSteps(tried, t.Result.IsSame) {
		t.Steps = endings.Range(t.Run, tried.StepOf(first-1)+1, tried.Original, s.stage)
		own = turns.Tell(s.Texts, s.Lang, t.Run, t.Steps, nil)
		original := turns.Tell(s.Texts, s.Lang, asTold,
			endings.Range(asTold, first, tried.Original, s.stage), nil)
		t.Result.Parting = s.parting(own, original, tried.Shared)
		if t.Result.Parting.Line != "" {
			break
		}
	}
	t.Start = s.figure.Span(t.Run).First
	if fault := t.Run.FindStop(faultStop); fault >= 0 {
		t.Start = t.Run.StopBeat(fault)
	}
	t.Result.Notes = s.notes(tried, endings)
	switch {
	case !t.Result.IsSame:
	case hasOtherFiles:
		t.Result.Verdict = s.say("try.same-but-files")
	case t.Result.Parting.Line != "":
		t.Result.Verdict = s.say("try.same-in-the-end")
	case tried.Faulted == 0:
		t.Result.Notes = append(t.Result.Notes, s.say("try.same-steps"))
	}
	s.giveLines(t, own)
	return t
}

// firstSteps are those from which to look for the parting: the scene's own first one, and for a
// setting that matters an earlier one.
func (s *Scene) firstSteps(tried *replay.Tried, isSame bool) []int {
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

func (s *Scene) words(table *fate.Table) fates.Words {
	return fates.Words{Table: table, Texts: s.Texts, Lang: s.Lang}
}

func (s *Scene) cards(e *turns.Endings, name string) bare.TryResult {
	rows := s.rowsToTell(e)
	changed, original := s.words(e.Changed).Endings(rows)
	result := bare.TryResult{IsSame: len(e.Differing) == 0, Verdict: e.Headline(s.Texts, s.Lang),
		Cards: [2]bare.TryCard{
			{Heading: s.say("try.as-told"), Sentences: original.Sentences,
				Tone: string(original.Tone)},
			{Heading: s.say("try.with-change", "change", name), Sentences: changed.Sentences,
				Tone: string(changed.Tone)}}}
	for i := range result.Cards {
		if card := &result.Cards[i]; card.Sentences == nil {
			card.Sentences = []string{s.say("try.no-records")}
		}
	}
	return result
}

// addFiles describes in each card a partition whose files differ, and reports whether one does.
func (s *Scene) addFiles(result *bare.TryResult, e *turns.Endings) bool {
	at, differs := s.differingFiles(e)
	if !differs {
		return false
	}
	for i, table := range []*fate.Table{e.Original, e.Changed} {
		card := &result.Cards[i]
		card.Sentences = append(card.Sentences, s.words(table).Files(at[i]))
	}
	return true
}

// rowsToTell are those that differ, and then those that are harmed in both runs. Without either,
// they are those that the scene is about. Among each, the scene's own records come first.
func (s *Scene) rowsToTell(e *turns.Endings) []fate.ComparedRow {
	about := s.Run.SceneSubject(s.lastStop(), e.Original.World)
	isOther := func(row fate.ComparedRow) bool { return !about.HasRecord(row.Record.Record) }
	ownFirst := func(rows []fate.ComparedRow) []fate.ComparedRow {
		isOwn := func(row fate.ComparedRow) bool { return !isOther(row) }
		return slices.Concat(slices.DeleteFunc(slices.Clone(rows), isOther),
			slices.DeleteFunc(slices.Clone(rows), isOwn))
	}
	harmed := slices.DeleteFunc(slices.Clone(e.Alike),
		func(row fate.ComparedRow) bool { return row.Harms == nil })
	if rows := slices.Concat(ownFirst(e.Differing), ownFirst(harmed)); len(rows) > 0 {
		return rows
	}
	if own := slices.DeleteFunc(slices.Clone(e.Alike), isOther); len(own) > 0 {
		return own
	}
	return e.Alike
}

// differingFiles finds, in each run, a partition on stage whose leader has another number of
// segments. Another
// size counts too, unless the records themselves explain it.
func (s *Scene) differingFiles(e *turns.Endings) (at [2]fate.Place, differs bool) {
	isOnStage := func(row *fate.Row) bool {
		return s.stage.Topics.Allows(e.Original.TopicName(row.Partition.Topic))
	}
	for _, section := range e.Original.Sections(isOnStage) {
		own, isThere := e.Changed.Counterpart(e.Original, section.Place)
		if !isThere {
			continue
		}
		was, is := e.Original.LeaderLog(section.Place), e.Changed.LeaderLog(own)
		if was != nil && is != nil && (len(was.Segments) != len(is.Segments) ||
			len(e.Differing) == 0 && differsInSize(was.SizeInBytes(), is.SizeInBytes())) {
			return [2]fate.Place{section.Place, own}, true
		}
	}
	return at, false
}

// differsInSize ignores less than a twentieth, such as the bytes of a longer timestamp.
func differsInSize(a, b int64) bool { return max(a, b)-min(a, b) > min(a, b)/20 }

// parting words the first step at which two conversations differ, with the rule behind it.
func (s *Scene) parting(own, original *turns.Told, shared int) bare.Change {
	said := func(told *turns.Told, t *conversation.Turn) string {
		words := told.Words(t)
		return strings.TrimSpace(words.Headline + " " + words.Explanation)
	}
	p := own.PartFrom(original.Conversation, shared,
		func(t, o *conversation.Turn) bool { return said(own, t) == said(original, o) })
	if p == nil || len(own.Turns) == 0 {
		return bare.Change{}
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
		text = s.say("try.parting-time", "step", said(own, p.Turn), "is", fates.RoughMS(p.After),
			"was", fates.RoughMS(p.OriginalAfter))
		index = own.Find(p.Turn.Address)
	}
	return bare.Change{Label: text, Line: "steps to=" + strconv.Itoa(index+1)}
}

// newDelay tells of the first client that has to wait only in the changed run, if there is one. No
// record's fate shows an outage that has ended.
func (s *Scene) newDelay(e *turns.Endings) []string {
	known := s.words(e.Original).Delays()
	for _, delay := range s.words(e.Changed).Delays() {
		if !slices.ContainsFunc(known, func(n fateview.Note) bool { return n.Text == delay.Text }) {
			return []string{strings.TrimSpace(delay.Text + " " + delay.Detail)}
		}
	}
	return nil
}

func (s *Scene) notes(tried *replay.Tried, e *turns.Endings) (notes []string) {
	const skippedMax, noticedFrom = 2, 5 * api.Second // less only lets messages arrive
	if later := tried.LaterFaults(); later != nil {
		notes = append(notes,
			s.say("try.later-faults", "commands", code(strings.Join(later, "; "))))
	}
	notes = append(notes, s.newDelay(e)...)
	skipped := s.skippedIn(tried)
	for _, move := range skipped[:min(len(skipped), skippedMax)] {
		notes = append(notes, s.skippedNote(move))
	}
	if len(skipped) > skippedMax {
		notes = append(notes, s.say("try.skipped-more", "n", len(skipped)-skippedMax))
	}
	var known []string
	for _, note := range s.words(e.Original).Differences() {
		known = append(known, note.Text)
	}
	for _, note := range s.words(e.Changed).Differences() {
		if !slices.Contains(known, note.Text) {
			notes = append(notes, note.Text)
		}
	}
	if scale := e.Changed.World.Link.Real(1); scale > 1 {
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
