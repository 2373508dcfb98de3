package ledger

import (
	"slices"

	"highwater/core/api"
	"highwater/core/key"
)

// resultsMax is how many results, and so how many IDs, are remembered.
const resultsMax = 256

// Result is the work that an application does for a record, such as a bill.
type Result struct {
	ID
	Partition int32
	Offset    int64
	// SentAt is the record's timestamp, and At when the result is saved.
	SentAt, At api.Time
	// IsRepeat is set if an earlier result has its ID, and IsReread if one has its offset too.
	IsRepeat, IsReread bool
}

// Results are those of a consumer's application, oldest first. The zero value keeps none.
type Results struct {
	// With HasIDs, a repeat is recognised and has no effect.
	IsKept, HasIDs bool
	// Saved ones survive a crash, unlike those that are InWork.
	Saved, InWork []Result
}

// NextSave is api.Never if nothing is in work.
func (l *Results) NextSave() api.Time {
	if len(l.InWork) == 0 {
		return api.Never
	}
	return l.InWork[0].At
}

// Save finishes the work that is due.
func (l *Results) Save(now api.Time) {
	for ; l.NextSave() <= now; l.InWork = l.InWork[1:] {
		result := l.InWork[0]
		for _, earlier := range l.Saved {
			if earlier.ID == result.ID {
				result.IsRepeat = true
				result.IsReread = result.IsReread ||
					earlier.Partition == result.Partition && earlier.Offset == result.Offset
			}
		}
		l.Saved = append(l.Saved[max(len(l.Saved)+1-resultsMax, 0):], result)
	}
}

// Lacks reports whether a send has no saved result, and is too recent for one to be forgotten.
func (l *Results) Lacks(s *Send) bool {
	return (len(l.Saved) < resultsMax || s.TakenAt > l.Saved[0].At) &&
		!slices.ContainsFunc(l.Saved, func(r Result) bool { return r.ID == s.ID })
}

// Mix adds nothing for the zero value.
func (l *Results) Mix(k *key.Key) {
	if l.IsKept || l.HasIDs {
		k.Two(key.Flag(l.IsKept)<<1|key.Flag(l.HasIDs), int64(len(l.Saved)))
	}
	for _, r := range slices.Concat(l.Saved, l.InWork) {
		k.Text(r.Key)
		k.Text(r.Value)
		k.Two(int64(r.Partition)<<2|key.Flag(r.IsRepeat)<<1|key.Flag(r.IsReread), r.Offset)
		k.Time(int64(r.SentAt))
		k.Time(int64(r.At))
	}
}

// Debt is a send that has no result.
type Debt struct {
	*Send
	// IsMissed is set if it is not going to get one, and IsWritten if a log has it.
	IsMissed, IsWritten bool
}
