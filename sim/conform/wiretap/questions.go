package wiretap

import (
	"fmt"
	"math/big"
	"slices"
	"strconv"
	"strings"

	"highwater/core/log"
	"highwater/core/record"
	"highwater/sim/conform/history"
	"highwater/sim/world"
)

// replica is the leader's log of a partition.
func (p *player) replica(name string) (*log.Log, error) {
	topic, part := partition(name)
	index := p.world().TopicIndex(topic)
	if index < 0 || int(part) >= len(p.world().Topics()[index].Parts) {
		return nil, fmt.Errorf("there is no partition %s", name)
	}
	r := p.world().LeaderReplica(index, part)
	if r == nil {
		return nil, fmt.Errorf("%s has no leader", name)
	}
	return r.Log, nil
}

func (p *player) offsets(args []string) error {
	l, err := p.replica(args[0])
	if err != nil {
		return err
	}
	p.compare(p.here().text, fmt.Sprintf("offsets %s earliest=%d latest=%d", args[0], l.LogStart,
		l.HW))
	return nil
}

// isDone tells whether the application has an answer to its last send.
func (p *player) isDone(args []string) error {
	is := "not done"
	if p.client.idle() {
		is = "done"
	}
	p.compare(args[1], is)
	return nil
}

func (p *player) inFlight(args []string) error {
	n := int64(0)
	for _, node := range p.world().Producer(p.client.name).Client.Nodes {
		n += int64(len(node.InFlight))
	}
	return p.number(args[0], n)
}

// metric compares a metric of the client: record-send-total 3.0.
func (p *player) metric(args []string) error {
	c, x := &p.client, &p.world().Producer(p.client.name).Client
	values := map[string]int64{
		"record-send-total": c.sent, "record-retry-total": c.retried,
		"record-error-total": c.failed, "batch-split-total": c.split,
		"buffer-available-bytes": x.Config.BufferMemory - x.BufferUsed,
	}
	n, known := values[args[0]]
	if !known {
		return fmt.Errorf("unknown metric %s", args[0])
	}
	return p.number(args[1], n)
}

// number compares a number that Java prints as a double: 12.0, or 3.3554432E7.
func (p *player) number(want string, got int64) error {
	n, ok := new(big.Rat).SetString(want)
	if !ok {
		return fmt.Errorf("%s is no number", want)
	}
	p.compare(n.RatString(), strconv.FormatInt(got, 10))
	return nil
}

// consumer is what a consumer got that read a partition to its end.
func (p *player) consumer(args []string) error {
	l, err := p.replica(args[0])
	if err != nil {
		return err
	}
	r := world.ReadFrom(l, false, l.LogStart)
	p.compare(p.here().text, fmt.Sprintf("consumer %s read_uncommitted read %d..%d position=%d "+
		"records=%d keys(live)=%d tombstones=%d", args[0], r.From, r.Next, r.Next, r.Records,
		r.Keys-r.Tombstones, r.Tombstones))
	return nil
}

// named is the partition that a line has named last: what follows is about it.
func (p *player) named() string {
	for i := p.at; i >= 0; i-- {
		kind, rest, _ := strings.Cut(p.r.lines[i].text, " ")
		if kind == "consumer" || kind == "state" {
			name, _, _ := strings.Cut(rest, " ")
			return strings.TrimSuffix(name, ":")
		}
	}
	return p.topic() + "-0"
}

// batches are those of a log, as a consumer is given them.
func batches(l *log.Log) []record.Batch {
	var out []record.Batch
	for at := l.LogStart; ; {
		got := l.Fetch(at, log.ReadUncommitted, 1<<20)
		next := got.Next(at)
		if next <= at {
			return out
		}
		out, at = append(out, got.Batches...), next
	}
}

// log compares the lines of records that a consumer has printed.
func (p *player) log([]string) error {
	var got []string
	l, err := p.replica(p.named())
	if err != nil {
		return err
	}
	for _, b := range batches(l) {
		records, err := b.Records()
		if err != nil {
			return err
		}
		for _, r := range records {
			got = append(got, fmt.Sprintf("log %d %s = %s", r.Offset, text(r.Key), text(r.Value)))
		}
	}
	return p.block("log ", got)
}

func text(b []byte) string {
	if b == nil {
		return "∅"
	}
	return string(b)
}

// state compares what Admin.describeProducers tells of a partition; it has no order.
func (p *player) state(args []string) error {
	l, err := p.replica(args[0])
	if err != nil {
		return err
	}
	head := "state " + args[0] + ": "
	for i := p.at; i < len(p.r.lines) && strings.HasPrefix(p.r.lines[i].text, head); i++ {
		p.meet(strings.TrimPrefix(p.r.lines[i].text, head), l)
	}
	var got []string
	for i := range l.Producers.Entries {
		e := &l.Producers.Entries[i]
		got = append(got, fmt.Sprintf("%s%s epoch=%d last sequence=%d", head,
			p.names.of("pid=", e.ID), e.Epoch, e.LastSequence()))
	}
	if len(got) == 0 {
		got = []string{head + "nothing"}
	}
	return p.block(head, got)
}

// meet takes note of a producer id of which the recording has not told whose it is: it belongs to
// the one here that nothing stands for yet.
func (p *player) meet(text string, l *log.Log) {
	recorded, _, _ := strings.Cut(text, " ")
	if _, known := p.names.number(recorded); known || !strings.HasPrefix(recorded, "pid=") {
		return
	}
	for _, b := range batches(l) {
		if b.ProducerID >= 0 && strings.Contains(p.names.of("pid=", b.ProducerID), "?") {
			p.names.meet(recorded, b.ProducerID)
			return
		}
	}
}

const dumpForm = "dump baseOffset: {} lastOffset: {} count: {} baseSequence: {} lastSequence: {} " +
	"producerId: {} producerEpoch: {} CreateTime: {} size: {} compresscodec: {} crc: {} isvalid: {}"

// dump compares the lines that kafka-dump-log printed. Times and checksums are taken from the
// recording.
func (p *player) dump([]string) error {
	l, err := p.replica(p.named())
	if err != nil {
		return err
	}
	var got []string
	for i, b := range batches(l) {
		line := "dump "
		if p.at+i < len(p.r.lines) {
			line = p.r.lines[p.at+i].text
		}
		a, ok := history.Match(dumpForm, line)
		if !ok {
			a = make([]string, 12)
		}
		id := strconv.FormatInt(b.ProducerID, 10)
		if b.ProducerID >= 0 {
			id = strings.TrimPrefix(p.names.of("pid=", b.ProducerID), "pid=")
		}
		got = append(got, fill(dumpForm, b.BaseOffset, b.LastOffset(), b.Count, b.BaseSequence,
			b.LastSequence(), id, b.ProducerEpoch, a[7], p.size(&b, a[8]), b.Codec(), a[10],
			b.CheckCRC() == nil))
	}
	p.report.Masked += len(got)
	return p.block("dump ", got)
}

// fill puts values into a form.
func fill(form string, values ...any) string {
	return fmt.Sprintf(strings.ReplaceAll(form, "{}", "%v"), values...)
}

// block compares lines that follow each other with all that there are here, in any order if they
// are about producers.
func (p *player) block(head string, got []string) error {
	var want []string
	first := p.at
	for i := p.at; i < len(p.r.lines) && strings.HasPrefix(p.r.lines[i].text, head); i++ {
		want = append(want, p.r.lines[i].text)
	}
	if strings.HasPrefix(head, "state ") {
		slices.Sort(want)
		slices.Sort(got)
	}
	for i := range max(len(want), len(got)) {
		p.at = first + min(i, len(want)-1)
		p.compare(at(want, i), at(got, i))
	}
	p.at = first + len(want) - 1
	return nil
}

func at(lines []string, i int) string {
	if i < len(lines) {
		return lines[i]
	}
	return ""
}

// contents is what a request holds: pid=7 epoch=0 seq=1..3 records=3 109 B #42=paid.
func (p *player) contents(b *record.Batch, recorded string) string {
	out := ""
	if b.ProducerID >= 0 {
		seq := strconv.Itoa(int(b.BaseSequence))
		if b.Count > 1 {
			seq += ".." + strconv.Itoa(int(b.LastSequence()))
		}
		out = fmt.Sprintf("%s epoch=%d seq=%s ", p.names.of("pid=", b.ProducerID),
			b.ProducerEpoch, seq)
	}
	size := ""
	if a, ok := history.Match("{} records={} {} B {}", recorded); ok {
		size = a[2]
	}
	return out + fmt.Sprintf("records=%d %s B %s", b.Count, p.size(b, size), first(b))
}

// first is the first record of a batch: #42=paid.
func first(b *record.Batch) string {
	records, err := b.Records()
	if err != nil || len(records) == 0 {
		return ""
	}
	return text(records[0].Key) + "=" + text(records[0].Value)
}

// size is the size of a batch; the recorded one where it depends on chance.
func (p *player) size(b *record.Batch, recorded string) string {
	if b.Count > 1 && slices.Contains(p.firsts, first(b)) {
		return recorded
	}
	return strconv.Itoa(b.Size())
}
