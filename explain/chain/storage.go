package chain

import (
	"highwater/core/event"
	"highwater/core/why"
)

// storage explains what became of records and files.
func (f *finder) storage(e *event.Event) (Ref, bool) {
	at := func(x *event.Event) bool { return x.Node == e.Node && samePart(x, e) }
	switch e.Why {
	case why.TombstoneWaits, why.TombstoneExpired, why.MarkerWaits, why.MarkerExpired:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.HorizonSet && at(x) && x.From <= e.From && e.From <= x.To
		})
	case why.TombstoneAgreed, why.MarkerAgreed:
		return f.back(func(x *event.Event) bool { return x.Kind == event.LimitsRaised && at(x) })
	case why.TombstoneAboveLimit, why.MarkerAboveLimit:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.LimitHeld && samePart(x, e)
		})
	case why.RecordSuperseded:
		return f.back(func(x *event.Event) bool {
			return x.Kind == event.Appended && at(x) && x.From <= e.A && e.A <= x.To
		})
	case why.BelowLogStart, why.CopyBelowStart:
		return f.back(func(x *event.Event) bool { return x.Kind == event.LogStartMoved && at(x) })
	case why.StoreFails, why.UndeletedCounted:
		return f.back(func(x *event.Event) bool { return x.Kind == event.StoreDown })
	case why.StoreTooSlow:
		return f.back(func(x *event.Event) bool { return x.Kind == event.StoreUp })
	case why.MarkedUncleanable:
		return f.back(func(x *event.Event) bool { return x.Kind == event.CleanFailed && at(x) })
	case why.FileDeleteDelay:
		return f.back(func(x *event.Event) bool {
			return at(x) && (x.Kind == event.SegmentRemoved && x.From == e.From ||
				x.Kind == event.GroupSwapped && x.From <= e.From && e.From <= x.To)
		})
	}
	if e.Kind == event.HorizonSet {
		return f.here(func(x *event.Event) bool {
			return x.Kind == event.RecordKept && at(x) && e.From <= x.From && x.From <= e.To
		})
	}
	return Ref{}, false
}
