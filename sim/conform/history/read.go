package history

import (
	"bytes"
	"fmt"
	"math"

	"highwater/core/api"
	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/world"
)

// readAll lets a consumer read everything from the leader; what it got is the result.
func (p *player) readAll([]string) (string, error) { return "", nil }

// read is what a consumer got that read everything from the leader.
func (p *player) read(args []string) (string, error) {
	iso := log.ReadUncommitted
	if args[1] == "read_committed" {
		iso = log.ReadCommitted
	}
	leader, l, err := p.leading()
	if err != nil {
		return "", err
	}
	end := l.HW
	if iso == log.ReadCommitted {
		end = l.LastStableOffset()
	}
	return fmt.Sprintf("leader %s %s hw=%d lso=%d position=%d", nameOf(leader), args[1], l.HW,
		l.LastStableOffset(), end) + sees(l, iso), nil
}

// leading is the leader of the first topic and its log.
func (p *player) leading() (api.NodeID, *log.Log, error) {
	topic, err := p.first()
	if err != nil {
		return 0, nil, err
	}
	leader := p.partition(topic).Leader
	if leader == 0 {
		return 0, nil, fmt.Errorf("%s has no leader", topic)
	}
	return leader, p.log(leader, topic), nil
}

// readOne lets a slow consumer read one record, readOn all that is left for it.
func (p *player) readOne([]string) (string, error) { return p.readSlowly(1) }

func (p *player) readOn([]string) (string, error) { return p.readSlowly(math.MaxInt) }

func (p *player) readSlowly(most int) (string, error) {
	_, l, err := p.leading()
	if err != nil {
		return "", err
	}
	got := "got"
	records, _ := readFrom(l, log.ReadUncommitted, p.position)
	for _, r := range records[:min(most, len(records))] {
		got += " " + printed(&r)
		p.position = r.Offset + 1
	}
	return got, nil
}

// fetchBytes is max.partition.fetch.bytes.
const fetchBytes = 1 << 20

// sees is what a consumer makes of fetches from the log start on.
func sees(l *log.Log, iso log.Isolation) string {
	out := ""
	records, _ := readFrom(l, iso, l.LogStart)
	for i := range records {
		out += " " + printed(&records[i])
	}
	return out
}

// printed is a record as a consumer shows it: 0:key=value.
func printed(r *record.Record) string {
	return fmt.Sprintf("%d:%s=%s", r.Offset, text(r.Key), text(r.Value))
}

// readFrom is what a consumer gets of a log from an offset to its end, and where it would read on.
func readFrom(l *log.Log, iso log.Isolation, at int64) (out []record.Record, end int64) {
	end = world.Poll(l, iso == log.ReadCommitted, at, func(r *record.Record) bool {
		out = append(out, record.Record{Offset: r.Offset, Timestamp: r.Timestamp,
			Key: bytes.Clone(r.Key), Value: bytes.Clone(r.Value)})
		return true
	})
	return out, end
}

func text(b []byte) string {
	if b == nil {
		return "null"
	}
	return string(b)
}
