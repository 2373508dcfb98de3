package lesson

import (
	"highwater/core/api"
	"highwater/sim/world"
)

// ledgerFact tells what a member with keep= has made of its records, if there is such a fact.
func ledgerFact(w *world.World, m *world.Member, what string) (value, bool) {
	if m == nil || !m.Results.IsKept {
		return value{}, false
	}
	switch what {
	case "missed", "missed-last", "missed-cause", "delay":
		return debtFact(w, m, what), true
	case "saved", "doubled", "known", "ids", "repeat-last", "repeat-cause":
		return resultFact(m, what), true
	case "working":
		var values []string
		for _, r := range m.Results.InWork {
			values = append(values, recordValue([]byte(r.Value)).String())
		}
		return valuesFact(values), true
	case "committing":
		return value{n: oneIf(m.Busy() && len(m.Results.InWork) == 0)}, true
	}
	return value{}, false
}

func debtFact(w *world.World, m *world.Member, what string) value {
	var missed int64
	var delay api.Span
	last, cause := valuesFact(nil), "no-damage"
	for _, debt := range w.Debts(m) {
		switch {
		case !debt.IsMissed:
			delay = max(delay, api.Span(w.Now-debt.TakenAt))
			continue
		case debt.IsWritten:
			cause = "passed"
		case debt.Failed:
			cause = "failed"
		case debt.Forgotten:
			cause = "forgotten"
		default:
			cause = "removed"
		}
		missed++
		last = recordValue(debt.Record().Value)
	}
	switch what {
	case "missed":
		return value{n: missed}
	case "missed-last":
		return last
	case "missed-cause":
		return value{name: cause}
	}
	return roundedTime(delay)
}

func resultFact(m *world.Member, what string) value {
	var repeats int64
	last, cause := valuesFact(nil), "no-damage"
	for _, r := range m.Results.Saved {
		if r.IsRepeat {
			repeats++
			last, cause = recordValue([]byte(r.Value)), "copy"
		}
		if r.IsReread {
			cause = "reread"
		}
	}
	known := repeats * oneIf(m.Results.HasIDs)
	switch what {
	case "saved":
		return value{n: int64(len(m.Results.Saved)) - known}
	case "ids":
		return value{n: (int64(len(m.Results.Saved)) - repeats) * oneIf(m.Results.HasIDs)}
	case "doubled":
		return value{n: repeats - known}
	case "known":
		return value{n: known}
	case "repeat-last":
		return last
	}
	return value{name: cause}
}
