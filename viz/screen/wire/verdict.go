package wire

import (
	"fmt"

	"highwater/core/event"
	"highwater/core/eventview"
	"highwater/core/why"
	"highwater/viz/story"
	"highwater/viz/theme"
)

// verdict is a decision in words.
type verdict struct {
	seq         string // of the batch, empty without one
	text, short string
	long        string // why
	pair        theme.Pair
}

// verdict puts a broker's decision into words.
func (s *scene) verdict(e *event.Event) verdict {
	args := story.LocalArgs(s.in.Texts, s.in.Lang, s.in.After, *e)
	v := verdict{pair: s.T.Gone, text: e.Code.String(), short: e.Code.String()}
	if key := "why." + e.Why.Key(); s.in.Texts.Has(key) {
		v.long, _ = story.Sourced(s.in.Say(key, args...))
	}
	if e.Kind == event.Duplicate {
		known := eventview.Duplicate(e)
		v.pair, v.seq = s.T.Wait, seqs(known.BaseSequence, known.LastSequence)
		v.text, v.short = s.in.Say("net.ruled-known", "n", e.From),
			s.in.Say("net.ruled-known-short", "n", e.From)
		return v
	}
	switch e.Why {
	case why.SequenceBehind:
		v.seq = seqs(e.From, e.To)
		v.text, v.short = s.in.Say("net.ruled-old"), s.in.Say("net.ruled-old-short")
	case why.SequenceGap, why.SequenceNotZero, why.SequenceUnknownNotZero:
		v.seq = seqs(e.From, e.To)
		wanted := eventview.Refused(e).Wanted
		v.text, v.short = s.in.Say("net.ruled-order", "n", wanted),
			s.in.Say("net.ruled-order-short", "n", wanted)
	case why.TooFewInSync:
		few := eventview.TooFewReplicas(e)
		v.text, v.short = s.in.Say("net.ruled-few", "n", few.InSync, "min", few.MinISR),
			s.in.Say("net.ruled-few-short", "n", few.InSync, "min", few.MinISR)
	}
	return v
}

// seqs are the sequences of a batch.
func seqs(from, to int64) string {
	if to > from {
		return fmt.Sprintf("%d–%d", from, to)
	}
	return fmt.Sprint(from)
}
