package answer

import (
	"slices"

	"highwater/explain/fate"
	"highwater/text/markup"
	"highwater/viz/parts/fateview"
	"highwater/viz/words/fates"
)

// dirtyReads names the aborted records that a consumer has got.
func (r Run) dirtyReads(sections []fate.Section) (list []Finding) {
	for i, s := range sections {
		for _, by := range s.Readers {
			rows := rowsOf(sections[i:i+1],
				func(row *fate.Row) bool { return by.Times(row) > 0 && s.IsAborted(row, by.Place) })
			if rows != nil && !by.ReadsCommitted {
				client := r.World.Name(by.Client)
				f := r.about(rows, "answer.dirty", "client", client, "part", r.place(by.Place))
				f.client, f.Config = client, "isolation.level"
				list = append(list, f.as("", fateview.Warn, r.say("answer.dirty-rule")))
			}
		}
	}
	return list
}

// staleTables tells of each consumer whose own table keeps a deleted key. The audit counts no harm
// for that, since no log has the value any more.
func (r Run) staleTables() (list []Finding) {
	for i := range r.World.Members {
		m := &r.World.Members[i]
		if kept := r.World.RevivedIn(m); len(kept) > 0 {
			list = append(list, r.staleTable(m.Name, kept[0].Key, kept[0].Value, len(kept)))
		}
	}
	return list
}

// missedDeletes does the same for a consumer that reads now and then.
func (r Run) missedDeletes(sections []fate.Section) (list []Finding) {
	for i, s := range sections {
		for _, by := range s.Readers {
			last := map[string]*fate.Row{} // of each key, what it has got
			for _, row := range slices.Concat(s.Lines...) {
				if by.Times(row) > 0 {
					last[row.Key] = row
				}
			}
			missed := rowsOf(sections[i:i+1], func(row *fate.Row) bool {
				got := last[row.Key]
				return row.Tombstone && got != nil && !got.Tombstone && got.Offset < row.Offset &&
					s.Missed(&by, row).Bar == fate.WasRemoved
			})
			if missed != nil && r.World.MemberByID(by.Client) == nil {
				kept := last[missed[0].Key]
				list = append(list, r.staleTable(r.World.Name(by.Client), kept.Key, kept.Value,
					len(missed)))
			}
		}
	}
	return list
}

func (r Run) staleTable(client, key, value string, count int) Finding {
	records := markup.Code(fates.Label(key) + "=" + fates.Label(value))
	if count > 1 {
		records = r.say("turn.records-more", "list", records, "n", count-1)
	}
	args := []any{"client", client, "records", records}
	return Finding{Tone: fateview.Bad, client: client, Config: "delete.retention.ms",
		Text: r.say("fate.stale-table", args...), Short: r.say("fate.stale-table-short", args...),
		Without: r.say("fate.stale-table-without", args...)}
}
