package group

import (
	"encoding/binary"
	"encoding/json"
	"slices"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
)

// groupKeyVersion is that of a GroupMetadataKey.
const groupKeyVersion = 2

// Record holds a group's members, or is the tombstone of a group that is gone. Its key is Kafka's.
// Its value is not: it stands for all the records of both protocols.
func (g *Group) Record(nowMS int64, isGone bool) record.Record {
	key := binary.BigEndian.AppendUint16(nil, groupKeyVersion)
	key = binary.BigEndian.AppendUint16(key, uint16(len(g.Name)))
	r := record.Record{Timestamp: nowMS, Key: append(key, g.Name...)}
	if !isGone {
		r.Value, _ = json.Marshal(g) // it has only numbers and strings
	}
	return r
}

// Load reads the groups in a partition of __consumer_offsets. Each is as it was last stored, and
// its members get a full session (GroupMetadataManager.onLoaded).
func Load(l *log.Log, now api.Time) (groups []*Group) {
	var scratch record.Scratch
	for i := range l.Segments {
		for _, b := range l.Segments[i].Batches {
			// What cannot be read is no group.
			_ = b.Walk(&scratch, func(r *record.Record) error {
				if b.Control() || len(r.Key) < 4 ||
					binary.BigEndian.Uint16(r.Key) != groupKeyVersion {
					return nil
				}
				g := &Group{Name: string(r.Key[4:])}
				groups = slices.DeleteFunc(groups, func(x *Group) bool { return x.Name == g.Name })
				if json.Unmarshal(r.Value, g) == nil {
					groups = append(groups, g)
				}
				return nil
			})
		}
	}
	for _, g := range groups {
		if g.Classic.On {
			g.takeTargets()
		}
		for i := range g.Sessions {
			s := &g.Sessions[i]
			s.Hear(now)
			if s.Revoking != 0 && !g.Classic.On {
				s.RevokeBy = now.Add(s.RebalanceTimeout)
			}
		}
	}
	return groups
}
