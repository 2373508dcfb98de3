package stepper

import (
	"slices"

	"highwater/core/event"
	"highwater/explain/conversation"
	"highwater/explain/subject"
	"highwater/text/i18n"
	"highwater/viz/app/player"
	"highwater/viz/parts/stepview"
	"highwater/viz/words/turns"
)

// Stepper is the reader's place in "Step by step". For example, after three presses of "Next step"
// in a write with acks=all, it may stand at the follower's Fetch, and know the way back.
//
// The playhead stays at the moment at which the steps were opened, so its link and Place together
// name a turn. Told turn 0 is the world before the first turn.
type Stepper struct {
	// FromText says that a link in the text opened the steps, so leaving them leads back to the
	// text.
	FromText bool
	// FromSandbox says that leaving the steps leads back to a running picture.
	FromSandbox bool
	// FromTable says that a row of the table opened the steps, so leaving them leads back to the
	// table.
	FromTable bool
	// Account, unless it is nil, gives a game's line and its reason, with which the steps end.
	Account func(i18n.Lang) (line, because string)
	// Parent is the conversation in which the reader has asked "What if", or nil.
	Parent *Stepper
	// Head is the playhead at which the stepper was opened.
	Head player.Playhead

	texts     *i18n.Texts
	steps     turns.Range
	told      *turns.Told // nil while it is being read
	reading   *reading
	fault     addedFault // zero outside a general branch
	question  string     // empty outside a try
	toldTurns []*toldTurn
	written   []conversation.Record
	at        int
	// asked are the told turns that the reader has left by "Why?", the latest last.
	asked []*toldTurn
	sheet stepview.Sheet
	// firstRow is the first row shown of the table of fates. isTable says that the stepper has only
	// that table, and no told turns.
	firstRow int
	isTable  bool
	motion
	// isBeforeArrival marks the Middle of a Way.
	isBeforeArrival bool
	scripts         map[i18n.Lang]*stepview.Script
	// decided has the DecidedParts of each arrangement that has been asked for.
	decided [subject.Requests + 1][]string
}

// toldTurn is a turn, with what has been worked out for it.
type toldTurn struct {
	*conversation.Turn
	// outer is the told turn whose opened fold contains this one, or nil.
	outer *toldTurn
	// isOpen says that the told turn's fold is open, so its folded turns are the told turns before
	// it.
	isOpen bool

	state *player.State
	words turns.Words
	lang  i18n.Lang // of words
}

// New opens the conversation around a playhead, at its start. follow names a record, or is empty.
// verdict is that of a game, or zero.
func New(texts *i18n.Texts, head player.Playhead, figure *player.Figure, follow string,
	verdict player.Verdict) *Stepper {
	steps := turns.RangeAt(head.Run, figure, head.Beat)
	steps.Verdict = verdict
	steps.Follow = follow
	if head.Run.Forked && !head.Run.Live() && head.AtEnd() {
		head.EnterScene(head.Run.Home().SceneAround(head.Run.ForkStep))
	}
	return open(texts, head, steps)
}

func open(texts *i18n.Texts, head player.Playhead, steps turns.Range) *Stepper {
	s := unread(texts, head, steps)
	s.read()
	return s
}

// unread returns a stepper that has only its start. Until the turns have been read, that shows
// the last world of the range.
func unread(texts *i18n.Texts, head player.Playhead, steps turns.Range) *Stepper {
	w := head.Run.World(steps.Last)
	start := &conversation.Turn{Address: conversation.Address{Step: steps.Last}, After: w, World: w,
		Event: event.Event{Topic: -1}}
	return &Stepper{Head: head, texts: texts, steps: steps, toldTurns: []*toldTurn{{Turn: start}},
		motion: motion{progress: 1}, scripts: map[i18n.Lang]*stepview.Script{}}
}

// Range returns the part of the run that the stepper tells.
func (s *Stepper) Range() turns.Range { return s.steps }

// DecidedParts show the decisions that the turns tell. They are the same at every press, so that
// the picture holds still.
func (s *Stepper) DecidedParts(in subject.Arrangement) []string {
	if s.decided[in] == nil {
		s.decided[in] = append([]string{},
			s.Head.Run.DecidedParts(in, s.steps.First, s.steps.Last)...)
	}
	return s.decided[in]
}

func (s *Stepper) current() *toldTurn { return s.toldTurns[s.at] }

func (s *Stepper) isAtEnd() bool { return s.at == len(s.toldTurns)-1 }

// GoTo jumps to a told turn, or to the nearest one if the index is out of range. It closes the open
// sheet, unless that is the list or the stepper has only a table.
func (s *Stepper) GoTo(index int) {
	s.at, s.progress = min(max(index, 0), len(s.toldTurns)-1), 1
	for len(s.asked) > 0 && s.wayBack() <= s.at {
		s.asked = s.asked[:len(s.asked)-1]
	}
	if s.sheet != stepview.List && !s.isTable {
		s.sheet = stepview.NoSheet
	}
}

// Toggle opens or closes a sheet, if the turn has anything for it.
func (s *Stepper) Toggle(sheet stepview.Sheet) {
	t := s.current()
	if sheet == s.sheet || s.isEmpty(sheet, t) {
		sheet = stepview.NoSheet
	}
	s.sheet, s.progress = sheet, 1
	if sheet == stepview.Records {
		s.readFates()
	}
}

// isEmpty reports whether a sheet would have nothing to show for a turn.
func (s *Stepper) isEmpty(sheet stepview.Sheet, t *toldTurn) bool {
	switch sheet {
	case stepview.Fields:
		return t.Message == nil
	case stepview.Faults:
		return s.offers(i18n.EN) == nil
	case stepview.Records:
		return s.Parent != nil || s.told == nil && !s.isTable
	}
	return false
}

func (p *toldTurn) hasFold() bool { return len(p.Folded) > 0 && !p.isOpen }

// Unfold gives told turns to the turn's folded ones, or to groups of them, and goes to the first.
func (s *Stepper) Unfold() {
	p := s.current()
	if !p.hasFold() {
		return
	}
	var opened []*toldTurn
	for _, t := range p.Opened() {
		opened = append(opened, &toldTurn{Turn: t, outer: p})
	}
	p.isOpen = true
	if p.Kind != conversation.Fold {
		opened = append(opened, p)
	}
	s.toldTurns = slices.Concat(s.toldTurns[:s.at], opened, s.toldTurns[s.at+1:])
	s.GoTo(s.at)
}

// openFold is the told turn whose fold the present one can close, or nil.
func (s *Stepper) openFold() *toldTurn {
	if p := s.current(); p.isOpen {
		return p
	}
	return s.current().outer
}

func (p *toldTurn) isWithin(outer *toldTurn) bool {
	return p != nil && (p == outer || p.outer.isWithin(outer))
}

// Fold closes the fold that the present told turn belongs to, and goes to that fold.
func (s *Stepper) Fold() {
	outer := s.openFold()
	if outer == nil {
		return
	}
	isInside := func(p *toldTurn) bool { return p.isWithin(outer) }
	at := slices.IndexFunc(s.toldTurns, isInside)
	s.toldTurns = slices.Insert(slices.DeleteFunc(slices.Clone(s.toldTurns), isInside), at, outer)
	outer.isOpen = false
	s.GoTo(at)
}

// indexOf is the told turn of a turn that is told, or 0.
func (s *Stepper) indexOf(a conversation.Address) int {
	return max(slices.IndexFunc(s.toldTurns, func(p *toldTurn) bool { return p.Address == a }), 0)
}

// Why goes to one of the told turns that explain this one, counted from 1, if there is such a told
// turn.
func (s *Stepper) Why(n int) {
	if p := s.current(); 1 <= n && n <= len(p.Causes) {
		s.asked = append(slices.Clip(s.asked), p)
		s.GoTo(s.indexOf(p.Causes[n-1]))
	}
}

// GoToCause goes to the first told turn that explains this one, or else to the start, which has the
// question and the whole exchange.
func (s *Stepper) GoToCause() {
	if causes := s.current().Causes; len(causes) > 0 {
		s.GoTo(s.indexOf(causes[0]))
	} else {
		s.GoTo(0)
	}
}

// wayBack is the told turn at which the reader has last asked "Why?", or -1.
func (s *Stepper) wayBack() int {
	if len(s.asked) == 0 {
		return -1
	}
	return slices.Index(s.toldTurns, s.asked[len(s.asked)-1])
}
