package conversation

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"highwater/core/api"
	"highwater/core/decision"
	"highwater/core/why"
)

// Edit is an author's correction of the choice. Of several that match a turn, the last one counts.
type Edit struct {
	Folds bool
	// A turn has one of the Kinds, the Record and the Node, and leads to one of the Stops. Whatever
	// is empty allows all. Nth, unless it is 0, counts such turns from 1, or from -1 backwards.
	Kinds, Stops []string
	Record, Node string
	Nth          int
	// Test is the comparison to show, NoTest, or empty for the usual one.
	Test decision.Rule
	// HasWords gives a fold one press, after the last of its turns.
	HasWords bool
	// OnlyWords leaves the choice as it is, and takes only the turns that have a press already.
	OnlyWords bool
	// Holds, unless it is nil, is a further condition on a turn.
	Holds func(*Turn) bool
	// Matched counts its turns, once it has been read.
	Matched int

	met int // pauses and totals, which are made one by one
}

// Followed, as an Edit's Record, stands for the one that the question is about.
const Followed = "@"

// NoTest leaves a turn's comparison out.
const NoTest decision.Rule = "none"

// HidesNumbers reports whether the author wants neither a comparison nor a message's fields there.
func (t *Turn) HidesNumbers() bool { return t.Edit != nil && t.Edit.Test == NoTest }

// KindNames lists all that an Edit can name before a slash.
func KindNames() []string {
	list := []string{string(Pause), string(Group), string(Opening), string(Ending)}
	for _, row := range kindRows {
		for _, name := range row.names {
			list = append(list, string(name))
		}
	}
	return list
}

// Detail tells a turn from others of its name: a command's verb, or else a reason, or else a case.
func (t *Turn) Detail() string {
	switch {
	case called(Command, Call, Setup, Repair)(t):
		return t.Verb
	case t.Event.Why != why.None:
		return t.Event.Why.Key()
	case t.Case == ClosesSegment: // it depends on what is folded
		return ""
	}
	return string(t.Case)
}

// Nodes are the two ends of a message, or else the node that a turn is about.
func (t *Turn) Nodes() (names []string) {
	for _, id := range []api.NodeID{cmp.Or(t.Event.Node, t.From), t.To} {
		if id != 0 {
			names = append(names, t.World.Name(id))
		}
	}
	return names
}

// Tests are the comparisons that an Edit can show in place of the turn's own.
func (t *Turn) Tests() (rules []string) {
	for _, d := range t.reports {
		if d.Test.Rule != "" && d.Test.Rule != t.Test.Rule {
			rules = append(rules, string(d.Test.Rule))
		}
	}
	return rules
}

// StopOf names the stop that a turn leads to, or is empty. The Scene may be nil.
func (s *Scene) StopOf(t *Turn) string {
	if i := s.stopAfter(t); s != nil && i >= 0 {
		return s.Stops[i].Name
	}
	return ""
}

// CanBeEdited reports whether a turn can have a press of its own.
func (t *Turn) CanBeEdited() bool {
	if t.partOf != nil || t.has(forgotten) || t.Kind == Result {
		return false
	}
	// An author may bring back what the rules have made housekeeping, but not in internal topics.
	isInternalUpkeep := t.IsInternal() && t.role == housekeeping
	isTellable := kinds[t.Name].role > housekeeping || t.Kind == Time || t.Kind == Fold
	return isTellable && !isInternalUpkeep
}

func (e *Edit) fits(t *Turn, q *Question) bool {
	isKind := func(kind string) bool {
		name, detail, hasDetail := strings.Cut(kind, "/")
		return Name(name) == t.Name && (!hasDetail || detail == t.Detail())
	}
	isRecord := func(r Record) bool {
		if e.Record == Followed {
			return q.Record != nil && q.Record.ID == r.ID
		}
		return slices.Contains([]string{r.Key, r.Text(), r.Marker,
			"@" + strconv.FormatInt(r.Offset, 10)}, e.Record)
	}
	isEnding := t.Kind == Result && !e.Folds // it can be reworded, but always has its press

	// Each condition that the edit has can rule the turn out.
	switch {
	case !t.CanBeEdited() && !isEnding,
		e.Kinds != nil && !slices.ContainsFunc(e.Kinds, isKind),
		e.Stops != nil && !slices.Contains(e.Stops, q.Scene.StopOf(t)),
		e.Record != "" && !t.Records.any(isRecord),
		e.Node != "" && !slices.Contains(t.Nodes(), e.Node):
		return false
	}
	return e.Test == "" || e.Test == NoTest || t.report(e.Test) != nil
}

// holdsOf reports whether a turn meets the edit's further condition, if there is one.
func (e *Edit) holdsOf(t *Turn) bool { return e.Holds == nil || e.Holds(t) }

// candidates lists the turns that fit an edit and meet its condition. It also counts those that
// only fit. They count as Matched too, since they may meet the condition in another run.
func (ch *chooser) candidates(e *Edit) (turns []*Turn, onlyFitting int) {
	for _, t := range ch.turns {
		isUntold := e.OnlyWords && !ch.told[t]
		goesWrongInBranch := ch.Branch != nil && t.role >= mishap
		switch {
		case isUntold, !e.fits(t, ch.Question):
		case !e.holdsOf(t):
			onlyFitting++
		case !goesWrongInBranch:
			turns = append(turns, t)
		}
	}
	return turns, onlyFitting
}

// pickNth narrows an edit's candidates to the one that its Nth names, or to none if there are too
// few. Without an Nth it keeps them all.
func (e *Edit) pickNth(turns []*Turn) []*Turn {
	if e.Nth == 0 {
		return turns
	}
	i := e.Nth - 1
	if e.Nth < 0 {
		i = len(turns) + e.Nth
	}
	if i < 0 || i >= len(turns) {
		return nil
	}
	return turns[i : i+1]
}

// applyEdits lets the author's edits overrule the choice of turns. In a general "What if", they
// leave the moves and the mishaps alone.
func (ch *chooser) applyEdits() {
	for _, e := range ch.Edits {
		candidates, onlyFitting := ch.candidates(e)
		matched := e.pickNth(candidates)
		for _, t := range matched {
			t.Edit, ch.told[t] = e, !e.Folds
			if t.departure != nil {
				t.departure.Edit = e
			}
		}
		e.Matched += len(matched) + onlyFitting
	}
	for _, t := range ch.turns {
		if t.Edit != nil && t.Edit.Test != "" {
			t.showTest(t.Edit.Test)
		}
		if t.Edit != nil && t.Edit.tellsAnExample() {
			ch.lightAlike(t)
		}
	}
}

// tellsAnExample reports whether an edit has words for one of several turns, and picks it by its
// place rather than by its record. Such words hold of the others too.
func (e *Edit) tellsAnExample() bool {
	picksByPlace := e.Nth != 0 && e.Record == ""
	return e.HasWords && !e.Folds && picksByPlace
}

// lightAlike lets a turn stand for those like it that the same happening has, and that are folded.
func (ch *chooser) lightAlike(t *Turn) {
	for _, o := range ch.turns {
		if o.isFoldedByAuthor() && o.Name == t.Name && o.Event.Why == t.Event.Why &&
			o.Address.SharesHappening(t.Address) {
			for _, lit := range o.Lit {
				if !slices.Contains(t.Lit, lit) {
					t.Lit = append(slices.Clip(t.Lit), lit)
				}
			}
		}
	}
}

// isFoldedByAuthor reports whether an edit folds a turn, or the turn that it is a part of.
func (t *Turn) isFoldedByAuthor() bool { return t.whole().Edit != nil && t.whole().Edit.Folds }

// applyEditsTo applies the edits to a pause, a total of folded turns or a result. These turns are
// not among those that applyEdits goes through.
func (ch *chooser) applyEditsTo(t *Turn) {
	for _, e := range ch.Edits {
		countsOtherTurns := e.Nth != 0 && e.Kinds == nil // applyEdits has found its nth already
		isUntold := e.OnlyWords && t.isFoldedByAuthor()
		switch {
		case !e.fits(t, ch.Question):
		case !e.holdsOf(t):
			e.Matched++ // it may hold in another run
		case !countsOtherTurns && !isUntold:
			e.met++
			if e.Nth == 0 || e.Nth == e.met {
				t.Edit = e
				e.Matched++
			}
		}
	}
	if t.Edit != nil && t.Edit.Test == NoTest {
		t.showTest(NoTest)
		if t.Stay != nil { // it lights the records of that test
			t.Lit = nil
		}
	}
}

// sumUp gives a press to each fold for which the author has written words, if the last turn of that
// fold is among the untold ones. It returns the untold turns after the last such press.
func (f *folder) sumUp(untold []*Turn) []*Turn {
	start := 0
	for i, t := range untold {
		if !f.endsWordedFold(t) {
			continue
		}
		sum := foldOf(untold[start : i+1])
		sum.Edit, sum.Lit = t.Edit, t.Lit
		if !slices.ContainsFunc(f.happeningOf(t), func(o *Turn) bool { return f.told[o] }) {
			sum.After = t.World // no other press will show the rest of this happening
		}
		f.tell(sum)
		start = i + 1
	}
	return untold[start:]
}

// endsWordedFold reports whether a turn is the last of those that an edit with words folds.
func (ch *chooser) endsWordedFold(t *Turn) bool {
	e := t.Edit
	isInWordedFold := e != nil && e.Folds && e.HasWords
	return isInWordedFold && t == latest(ch.turns, func(o *Turn) bool { return o.Edit == e })
}
