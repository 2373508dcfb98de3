package logrow

import (
	"highwater/core/log"
	"highwater/viz/parts/machine"
	"highwater/viz/view"
)

// Saved lists the offsets at which a log has the records that a change has saved.
func Saved(in *view.Input, by machine.Saved, l *log.Log) (offsets []int64) {
	if l == nil {
		return nil
	}
	for _, saved := range by.Records {
		for offset := l.EndOffset - 1; offset >= l.LogStart; offset-- {
			r := RecordAt(in, l, offset)
			hasKey := r != nil && r.Kind <= view.KindTombstone && r.Key == saved.Key
			if hasKey && (saved.Value == "" || r.HasValue(saved.Value)) {
				offsets = append(offsets, offset)
				break
			}
		}
	}
	return offsets
}
