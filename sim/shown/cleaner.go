package shown

import (
	"fmt"

	"highwater/core/broker"
	"highwater/core/cleaner"
	"highwater/core/why"
)

// Cleaner says what the cleaner thinks of a replica: the range, the dirty ratio and its verdict.
func Cleaner(r *broker.Replica, nowMS int64) []Line {
	codes := cleaner.Explain(r.Log, r.Cleaning(), nowMS, r.Uncleanable)
	choice := cleaner.Select(r.Log, r.Cleaning(), nowMS)
	if r.Uncleanable {
		choice.Why = why.MarkedUncleanable
	}
	start := fact("show.dirty-from", "offset", choice.FirstDirty)
	bound := fact("why."+choice.BoundBy.Key(), "a", choice.Bound)
	if choice.BoundBy == why.BoundByMinCompactionLag {
		bound = fact("show.too-young", "offset", choice.Bound)
	}
	ratio := fact("show.ratio", "clean", choice.CleanBytes, "cleanable", choice.CleanableBytes,
		"have", choice.RatioPPM(), "want", r.Log.Config.MinCleanableDirtyPPM)
	return []Line{
		{Codes: codes[0], Facts: []Fact{start, bound}},
		{Codes: codes[1], Facts: []Fact{ratio}},
		{Codes: codes[2], Facts: []Fact{verdict(&choice)}},
	}
}

func verdict(choice *cleaner.Choice) Fact {
	switch choice.Why {
	case why.DirtyRatioReached:
		return fact("show.ratio-reached")
	case why.DirtyRatioTooLow:
		return fact("show.ratio-too-low")
	case why.MaxCompactionLagPassed:
		return fact("show.lag-passed")
	case why.NothingToClean, choice.BoundBy:
		return fact("show.nothing-to-clean")
	}
	return fact("why." + choice.Why.Key())
}

// Check is a line of the cleaner's checklist: the question, its answer, its two numbers, and the
// changes of which one is enough.
func Check(c *cleaner.Check) Line {
	key := fmt.Sprintf("asked.%s-%s", c.Question, c.Answer)
	switch key { // these two texts are about files on a disk
	case "asked.high-watermark-red":
		key = "show.high-watermark"
	case "asked.uncleanable-red":
		key = "why.marked-uncleanable"
	}
	line := Line{
		Codes: fmt.Sprintf("%s %s (%d, %d)", c.Question, c.Answer, c.Have, c.Want),
		Facts: []Fact{fact(key, "have", c.Have, "want", c.Want)},
	}
	if c.Answer == cleaner.Green {
		return line
	}
	for i, change := range c.Changes {
		value := fmt.Sprint(change.Value)
		if change.Kind == cleaner.SetConfig {
			value = change.Setting()
		}
		line.Codes += ", " + change.Kind.String() + " " + value
		if i > 0 {
			line.Facts = append(line.Facts, fact("show.or"))
		}
		line.Facts = append(line.Facts, remedy(&change))
	}
	return line
}

func remedy(change *cleaner.Change) Fact {
	switch change.Kind {
	case cleaner.SetConfig:
		return fact("change.set", "setting", change.Setting())
	case cleaner.WaitMs:
		return fact("change.wait", "ms", change.Value)
	case cleaner.WriteBytes:
		return fact("change.write-bytes", "n", change.Value)
	case cleaner.WriteRecord:
		return fact("change.write-record", "ms", change.Value)
	case cleaner.EndTransaction:
		return fact("change.end-transaction", "pid", change.Value)
	case cleaner.CatchUp:
		return fact("show.catch-up")
	}
	return fact("change.restart")
}
