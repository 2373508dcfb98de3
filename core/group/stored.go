package group

import (
	"bytes"
	"cmp"
	"encoding/binary"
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
		r.Value = appendFields(nil, &g.Epoch, &g.Classic.On, &g.Classic.Leader)
		for i := range g.Sessions {
			r.Value = appendFields(r.Value, g.Sessions[i].storedFields()...)
		}
	}
	return r
}

func (s *Session) storedFields() []any {
	return []any{&s.MemberID, &s.InstanceID, &s.Name, &s.Topic, &s.Owned, &s.OwnedIn, &s.Strategy,
		&s.SessionTimeout, &s.RebalanceTimeout, &s.Assigned, &s.Partitions, &s.Epoch,
		&s.PreviousEpoch, &s.Target, &s.Revoking, &s.Synced, &s.Away}
}

// appendFields writes what some pointers lead to: strings, and values of a fixed size.
func appendFields(p []byte, fields ...any) []byte {
	for _, field := range fields {
		if text, isText := field.(*string); isText {
			p = append(binary.BigEndian.AppendUint16(p, uint16(len(*text))), *text...)
		} else {
			p, _ = binary.Append(p, binary.BigEndian, field) // it fails only for other types
		}
	}
	return p
}

func readFields(from *bytes.Buffer, fields ...any) (err error) {
	for _, field := range fields {
		if text, isText := field.(*string); isText {
			var size uint16
			err = cmp.Or(err, binary.Read(from, binary.BigEndian, &size))
			*text = string(from.Next(int(size)))
		} else {
			err = cmp.Or(err, binary.Read(from, binary.BigEndian, field))
		}
	}
	return err
}

// read takes the value of a Record. It fails for a tombstone.
func (g *Group) read(value []byte) error {
	from := bytes.NewBuffer(value)
	err := readFields(from, &g.Epoch, &g.Classic.On, &g.Classic.Leader)
	for err == nil && from.Len() > 0 {
		var s Session
		err = readFields(from, s.storedFields()...)
		g.Sessions = append(g.Sessions, s)
	}
	return err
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
				if g.read(r.Value) == nil {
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
